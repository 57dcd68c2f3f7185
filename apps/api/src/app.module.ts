import { type DynamicModule, Inject, Module, type Provider } from '@nestjs/common';
import { ScheduleModule } from '@nestjs/schedule';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import type { Logger } from 'pino';
import { ApiKeysController } from './api-keys/api-keys.controller.js';
import { ApiKeysService } from './api-keys/api-keys.service.js';
import { AuditController } from './audit/audit.controller.js';
import { AuditService } from './audit/audit.service.js';
import { AccessControl, ApiKeyAccess, StoredApiKeys, StreamCallers } from './auth/access-control.js';
import { FirstCredentialsFile } from './auth/first-credentials.js';
import { type Config, CONFIG } from './config/config.js';
import { ErrorGroupFolding } from './core/error-groups.js';
import { LongPollQueues } from './core/long-poll-queue.js';
import { Notifier } from './core/notifier.js';
import { RefusedLeases } from './core/repair.js';
import { QueueStatsRecorder, TaskTransactions } from './core/task-transactions.js';
import { registerPoolMetrics } from './database/connection-pool.js';
import { databaseServerOf, readDataSourceOptions } from './database/data-source.js';
import { Database, UrgentDatabase, urgentPoolSize } from './database/database.js';
import { LivenessProbe } from './database/liveness.js';
import { DeadTasksController } from './dead-tasks/dead-tasks.controller.js';
import { DeadTasksService } from './dead-tasks/dead-tasks.service.js';
import { ErrorGroupsService } from './dead-tasks/error-groups.service.js';
import { ChangeFeed } from './events/change-feed.js';
import { EventsController } from './events/events.controller.js';
import { EventsService } from './events/events.service.js';
import { ForecastsController } from './forecasts/forecasts.controller.js';
import { ForecastsService } from './forecasts/forecasts.service.js';
import { LoadShedder, RateLimits } from './http/admission.js';
import { Cursors } from './http/cursor.js';
import { OpenApiController } from './http/openapi.js';
import { Redaction } from './http/redaction.js';
import { UnknownRoutes } from './http/unknown-routes.js';
import { ExpireLeases } from './jobs/expire-leases.js';
import { GroupDeadTasks } from './jobs/group-dead-tasks.js';
import { type Job, JOBS, JobScheduler } from './jobs/job-scheduler.js';
import { PruneFinished, PruneHousekeeping } from './jobs/prune.js';
import { ReconcileThreads } from './jobs/reconcile-threads.js';
import { RunSchedules } from './jobs/run-schedules.js';
import { OperationStepper, StepOperations } from './jobs/step-operations.js';
import { DequeueService, ExchangeService } from './leases/dequeue.service.js';
import { KeepaliveService, LeaseCheckService } from './leases/keepalive.service.js';
import { ClaimController, LeasesController } from './leases/leases.controller.js';
import { SettleService, TakeBackService } from './leases/settle.service.js';
import { HealthController, Readiness } from './monitoring/health.controller.js';
import { LOGGER } from './monitoring/logger.js';
import { InstallationCache, MetricsController } from './monitoring/metrics.controller.js';
import { Metrics } from './monitoring/metrics.js';
import type { Tracing } from './monitoring/tracing.js';
import { OperationPreviewService } from './operations/operation-preview.service.js';
import { OperationsController } from './operations/operations.controller.js';
import { OperationsService } from './operations/operations.service.js';
import { OperatorsController } from './operators/operators.controller.js';
import { OperatorsService } from './operators/operators.service.js';
import { ProblemsController } from './problems/problems.controller.js';
import { ProblemFactsCache, ProblemsService } from './problems/problems.service.js';
import { QueuesController } from './queues/queues.controller.js';
import { QueueCountsService, QueuesService } from './queues/queues.service.js';
import { ScheduleRunsService } from './schedules/schedule-runs.service.js';
import { SchedulesController } from './schedules/schedules.controller.js';
import { SchedulesService } from './schedules/schedules.service.js';
import { SavedViewsService } from './search/saved-views.service.js';
import { SearchController } from './search/search.controller.js';
import { SearchService } from './search/search.service.js';
import { IdentityProvider } from './sessions/identity-provider.js';
import { ProviderSignInService } from './sessions/provider-sign-in.service.js';
import { ProviderSignInController, SessionsController } from './sessions/sessions.controller.js';
import { SessionsService } from './sessions/sessions.service.js';
import { SignInThrottle } from './sessions/sign-in-throttle.js';
import { Shutdown } from './shutdown.js';
import { StatisticsController } from './statistics/statistics.controller.js';
import { StatisticsService } from './statistics/statistics.service.js';
import { readCursorKey } from './store/schema.js';
import { WorkersSeen } from './store/workers.js';
import { TaskLogsController } from './task-logs/task-logs.controller.js';
import { TaskLogsService } from './task-logs/task-logs.service.js';
import { EnqueueService } from './tasks/enqueue.service.js';
import { EndWaiters, TaskWaitService } from './tasks/task-wait.service.js';
import { TasksController } from './tasks/tasks.controller.js';
import { TasksService } from './tasks/tasks.service.js';
import { ThreadHoldsService } from './threads/thread-holds.service.js';
import { ThreadsController } from './threads/threads.controller.js';
import { ThreadsService } from './threads/threads.service.js';
import { WorkersController } from './workers/workers.controller.js';
import { WorkersService } from './workers/workers.service.js';

const controllers = [
  QueuesController,
  TasksController,
  ClaimController,
  LeasesController,
  TaskLogsController,
  ThreadsController,
  ForecastsController,
  DeadTasksController,
  OperationsController,
  SchedulesController,
  SearchController,
  WorkersController,
  EventsController,
  StatisticsController,
  ProblemsController,
  MetricsController,
  ApiKeysController,
  OperatorsController,
  SessionsController,
  ProviderSignInController,
  AuditController,
  HealthController,
  OpenApiController,
];

const services: Provider[] = [
  AccessControl,
  ApiKeyAccess,
  ApiKeysService,
  AuditService,
  ChangeFeed,
  DeadTasksService,
  DequeueService,
  EndWaiters,
  EnqueueService,
  ErrorGroupFolding,
  ErrorGroupsService,
  EventsService,
  ExchangeService,
  FirstCredentialsFile,
  ForecastsService,
  IdentityProvider,
  InstallationCache,
  KeepaliveService,
  LeaseCheckService,
  LongPollQueues,
  Notifier,
  OperationPreviewService,
  OperationsService,
  OperationStepper,
  OperatorsService,
  ProblemFactsCache,
  ProblemsService,
  ProviderSignInService,
  QueueCountsService,
  QueueStatsRecorder,
  QueuesService,
  RateLimits,
  Readiness,
  RefusedLeases,
  SavedViewsService,
  ScheduleRunsService,
  SchedulesService,
  SearchService,
  SessionsService,
  SettleService,
  SignInThrottle,
  StatisticsService,
  StoredApiKeys,
  StreamCallers,
  TakeBackService,
  TaskLogsService,
  TaskWaitService,
  TasksService,
  ThreadHoldsService,
  ThreadsService,
  UnknownRoutes,
  WorkersSeen,
  WorkersService,
  { provide: LoadShedder, useFactory: () => new LoadShedder() },
  {
    provide: Cursors,
    inject: [Database],
    useFactory: async (database: Database) => new Cursors(await database.read(readCursorKey)),
  },
  {
    provide: Redaction,
    inject: [CONFIG],
    useFactory: ({ redactedPaths }: Config) => new Redaction(redactedPaths),
  },
  {
    provide: TaskTransactions,
    inject: [Database, Notifier, QueueStatsRecorder],
    useFactory: (database: Database, notifier: Notifier, recorder: QueueStatsRecorder) =>
      new TaskTransactions(database, notifier, recorder),
  },
];

const jobs = [
  ExpireLeases,
  GroupDeadTasks,
  PruneFinished,
  PruneHousekeeping,
  ReconcileThreads,
  RunSchedules,
  StepOperations,
];

/** The scheduled jobs. Those that are one call of a service have no class of their own. */
const jobsProvider: Provider = {
  provide: JOBS,
  inject: [QueueStatsRecorder, WorkersSeen, FirstCredentialsFile, ThreadHoldsService, ...jobs],
  useFactory: (
    ...[statistics, workers, credentials, holds, ...others]: [
      QueueStatsRecorder,
      WorkersSeen,
      FirstCredentialsFile,
      ThreadHoldsService,
      ...Job[],
    ]
  ): readonly Job[] => [
    ...others,
    { name: 'expire-holds', intervalMs: 500, run: () => holds.releaseExpired() },
    { name: 'record-statistics', intervalMs: 5_000, run: () => statistics.flush() },
    { name: 'record-workers', intervalMs: 1_000, run: () => workers.flush() },
    { name: 'forget-first-password', intervalMs: 5_000, run: () => credentials.removeChangedPassword() },
  ],
};

/** The parts that exist before the Nest application, and are injectable in it. */
export interface ApplicationParts {
  readonly config: Config;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly shutdown: Shutdown;
  readonly tracing: Tracing;
}

type DatabaseArguments = ConstructorParameters<typeof Database>;

/** The two pools of connections to the database, and the services that lend them. */
const databaseModules = ({ config }: ApplicationParts): DynamicModule[] => {
  const server = databaseServerOf(config);
  const connect = (poolSize: number) => async () => ({
    ...(await readDataSourceOptions({ ...server, poolSize })),
    // The database was prepared just before: a failure ends the start.
    toRetry: () => false,
  });
  return [
    TypeOrmModule.forRootAsync({ useFactory: connect(config.databasePoolSize) }),
    TypeOrmModule.forRootAsync({ name: 'urgent', useFactory: connect(urgentPoolSize) }),
  ];
};

const databaseProviders = ({ config, metrics, tracing }: ApplicationParts): Provider[] => [
  { provide: LivenessProbe, useFactory: () => new LivenessProbe(databaseServerOf(config)) },
  {
    provide: Database,
    inject: [getDataSourceToken(), LivenessProbe],
    useFactory: (dataSource: DatabaseArguments[0], liveness: LivenessProbe) =>
      new Database(dataSource, metrics, liveness, tracing),
  },
  {
    provide: UrgentDatabase,
    inject: [getDataSourceToken('urgent'), LivenessProbe],
    useFactory: (dataSource: DatabaseArguments[0], liveness: LivenessProbe) =>
      new UrgentDatabase(dataSource, metrics, liveness, tracing),
  },
];

/** The wiring of the service. */
@Module({})
export class AppModule {
  constructor(@Inject(CONFIG) config: Config, metrics: Metrics, main: Database, urgent: UrgentDatabase) {
    registerPoolMetrics(metrics, {
      main: { pool: main.pool, size: config.databasePoolSize },
      urgent: { pool: urgent.pool, size: urgentPoolSize },
    });
  }

  static with(parts: ApplicationParts): DynamicModule {
    return {
      module: AppModule,
      imports: [ScheduleModule.forRoot(), ...databaseModules(parts)],
      controllers,
      providers: [
        { provide: CONFIG, useValue: parts.config },
        { provide: LOGGER, useValue: parts.logger },
        { provide: Metrics, useValue: parts.metrics },
        { provide: Shutdown, useValue: parts.shutdown },
        ...databaseProviders(parts),
        ...services,
        ...jobs,
        jobsProvider,
        JobScheduler,
      ],
    };
  }
}
