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

/** The services that lend the connections of the two pools. */
@Module({ providers, exports: providers })
export class DatabaseModule {
  constructor(@Inject(CONFIG) config: Config, metrics: Metrics, main: Database, urgent: UrgentDatabase) {
    registerPoolMetrics(metrics, {
      main: { pool: main.pool, size: config.databasePoolSize },
      urgent: { pool: urgent.pool, size: urgentPoolSize },
    });
  }
}
