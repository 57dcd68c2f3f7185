import { Module, type Provider } from '@nestjs/common';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../../config/config.js';
import { CoreModule } from '../../core/core.module.js';
import { CommitWatch } from '../../database/commit-watch.js';
import { serverOf, serverTypeOf } from '../../database/data-source.js';
import { Database } from '../../database/database.js';
import { LOGGER } from '../../telemetry/logger.js';
import { FollowPrimary } from './follow-primary.job.js';
import { PrimaryServer } from './primary-server.js';

const primaryServer: Provider = {
  provide: PrimaryServer,
  inject: [Database, CommitWatch, CONFIG, LOGGER],
  useFactory: ({ dataSource }: Database, commits: CommitWatch, config: Config, logger: Logger) =>
    new PrimaryServer({
      server: serverOf(dataSource),
      type: serverTypeOf(dataSource),
      raisesIds: config.raisesIds,
      isPrivate: config.hasPrivateDatabase,
      commits,
      logger,
    }),
};

export const failoverJobs = [FollowPrimary];

/**
 * Follows the database to its new primary server after a failover.
 *
 * `features/failover/primary-server.ts` tracks the server that this replica writes to, and the pools allow writes only
 * on connections to that server. While the database's address leads to another server, writes pause
 * (`write-refusals.ts`), and the engine's `failover.ts` decides when to switch. The switch is one transaction, which
 * raises every id counter and records the server in `primary_server` (ADR 54). The prover runs real workers through
 * failovers on a pair of MySQL servers (`libs/test-bed/src/mysql-pair.ts`).
 */
@Module({
  imports: [CoreModule],
  providers: [primaryServer, ...failoverJobs],
  exports: failoverJobs,
})
export class FailoverModule {}
