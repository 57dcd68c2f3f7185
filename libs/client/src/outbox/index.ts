export {
  mysql2Driver,
  pgDriver,
  prismaDriver,
  typeOrmDriver,
  type Dialect,
  type OutboxDriver,
} from './drivers.js';
export { Outbox, type OutboxOptions } from './outbox.js';
export type { OutboxRelay, RelayActivity, RelayOptions } from './relay.js';
export type { BlockedThread, BlockedThreads, OutboxStatus, RefusedTask } from './table.js';
