export {
  mysql2Driver,
  pgDriver,
  prismaDriver,
  typeOrmDriver,
  type Dialect,
  type OutboxDriver,
} from './drivers.js';
export { Outbox, type OutboxOptions, type OutboxRelay, type RelayOptions } from './outbox.js';
export type { OutboxStatus, RefusedTask } from './table.js';
