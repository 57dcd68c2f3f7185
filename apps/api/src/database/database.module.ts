import { Inject, Module, type Provider } from '@nestjs/common';
import { getDataSourceToken } from '@nestjs/typeorm';
import type { Logger } from 'pino';
import type { DataSource } from 'typeorm';
import { type Config, CONFIG } from '../config/config.js';
import { LOGGER } from '../telemetry/logger.js';
import { Metrics } from '../telemetry/metrics.js';
import { type Tracing, TRACING } from '../telemetry/tracing.js';
import { commitProbeOf } from './commit-probe.js';
import { CommitWatch } from './commit-watch.js';
import { registerPoolMetrics } from './connection-pool.js';
import { databaseServerOf } from './data-source.js';
import { Database, UrgentDatabase, urgentPoolSize } from './database.js';
import { LivenessProbe } from './liveness.js';
import { LongReads } from './long-reads.js';

type Watchers = [DataSource, LivenessProbe, CommitWatch, Metrics, Tracing, Logger];
const watchers = [LivenessProbe, CommitWatch, Metrics, TRACING, LOGGER];

const providers: Provider[] = [
  {
    provide: LivenessProbe,
    inject: [CONFIG],
    useFactory: (config: Config) => new LivenessProbe(databaseServerOf(config)),
  },
  {
    provide: CommitWatch,
    inject: [getDataSourceToken(), LivenessProbe, Metrics, LOGGER],
    useFactory: (dataSource: DataSource, liveness: LivenessProbe, metrics: Metrics, logger: Logger) =>
      new CommitWatch(commitProbeOf(dataSource, liveness), logger).reportTo(metrics),
  },
  {
    provide: Database,
    inject: [UrgentDatabase, getDataSourceToken(), ...watchers],
    useFactory: (
      urgent: UrgentDatabase,
      ...[dataSource, liveness, commits, metrics, tracing, logger]: Watchers
    ) =>
      new Database(dataSource, metrics, liveness, tracing)
        .logTo(logger)
        .watchFrom(urgent)
        .watchCommits(commits),
  },
  {
    provide: UrgentDatabase,
    inject: [getDataSourceToken('urgent'), ...watchers],
    useFactory: (...[dataSource, liveness, commits, metrics, tracing, logger]: Watchers) =>
      new UrgentDatabase(dataSource, metrics, liveness, tracing).logTo(logger).watchCommits(commits),
  },
  LongReads,
];

/**
 * The services that lend the connections of the two pools.
 *
 * ## TypeORM
 *
 * Every transaction runs through TypeORM's `manager.transaction`, so subscribers see its start, commit and
 * rollback. The query runner is `PipelinedSession`, which can send several statements in one network packet.
 * TypeORM also owns the pool and the migrations. Tables with plain reads and writes, such as queues, keys,
 * operators, saved views and silences, have entities and use the transaction's manager. Tasks, threads,
 * leases and counters use named SQL, because they need forced indexes, `SKIP LOCKED` and one statement for
 * a whole batch. One transaction can use both entities and named SQL.
 *
 * ## Database failures
 *
 * `database/database.ts` repeats a transaction after a deadlock, a lock timeout or a lost connection. If the
 * transaction cannot succeed, the call gets a 503. Each writing transaction inserts a marker row, which shows
 * whether the transaction committed if the response to COMMIT is lost (ADR 6). Each new connection takes its
 * user and password from `config/credential-files.ts`, which keeps the last usable value.
 *
 * A transaction of batched calls that sends no statement for two seconds is rolled back, and the replica logs
 * an error (`database/idle-watch.ts`). A fault in such a transaction therefore cannot stop a batcher.
 *
 * `database/commit-watch.ts` notices commits that hang. A probe on its own connection tells such a stall from
 * a wait for a row, and writes get 503 until the probe commits. `core/lease-grace.ts` treats a gap between a
 * replica's commits as an outage, and then keeps expired leases for a while (R7).
 *
 * While a session waits for a table lock, MySQL does not notice that its client has gone. So when a connection is
 * abandoned or cut, Spool also kills its session, using `database/side-connection.ts`.
 *
 * ## Long reads
 *
 * A handler whose work grows with the stored data reads through `call.reads` (`database/long-reads.ts`). Such
 * reads share half of the pool, and a queue has one long read at a time. A long read is interrupted if it
 * exceeds these limits, or if its caller leaves. A new bulk restart or bulk deletion selects its tasks
 * without a lock, and starts over if another operation has taken some of them
 * (`store/operations/rival-operations.ts`).
 *
 * ## Old snapshots
 *
 * While a backup or another long transaction is open, the indexes keep the entries of all tasks that have
 * ended. To skip those entries, a replica starts reading a queue at a saved position, called a bookmark
 * (`store/bookmarks/bookmarks.ts`). For a thread, the saved position is `threads.line_start`. ADR 49 says why
 * that is safe.
 *
 * ## Migrations
 *
 * `database/run-migrations.ts` sends every statement of a migration through `server/online-statements.ts`.
 * That module chooses the algorithm that blocks the least, and tries again later if the table is in use.
 * `server/migration-obstacles.ts` finds what blocks a migration: an open transaction, or a statement that a
 * killed migration has left running.
 *
 * ## Kinds of server
 *
 * `database/server/kinds.ts` describes the differences between MariaDB, MySQL and OceanBase. The store has
 * one text for each statement, and `oceanbase-dialect.ts` translates that text for OceanBase. On an empty
 * OceanBase database, Spool creates a partitioned schema directly. That schema replaces the migrations up to
 * `KeepSketchesOfDurations`.
 */
@Module({ providers, exports: providers })
export class DatabaseModule {
  constructor(@Inject(CONFIG) config: Config, metrics: Metrics, main: Database, urgent: UrgentDatabase) {
    main.pool.yieldTo(urgent.pool);
    registerPoolMetrics(metrics, {
      main: { pool: main.pool, size: config.databasePoolSize },
      urgent: { pool: urgent.pool, size: urgentPoolSize },
    });
  }
}
