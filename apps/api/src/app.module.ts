import type { Server } from 'node:http';
import { type DynamicModule, Inject, Module, type Provider } from '@nestjs/common';
import { type AbstractHttpAdapter, HttpAdapterHost } from '@nestjs/core';
import { ScheduleModule } from '@nestjs/schedule';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import type { Logger } from 'pino';
import { type Config, CONFIG, serviceUrl } from './config/config.js';
import { WorkerCalls } from './core/claim/worker-calls.js';
import { LongPollQueues } from './core/claim/long-poll-queues.js';
import { RefusedLeases } from './core/claim/refused-leases.js';
import { ErrorGroupFolding } from './core/error-groups.js';
import { type Job, JOBS, JobScheduler } from './scheduler/job-scheduler.js';
import { AddressGuard } from './outbound/address-guard.js';
import { LeaseGrace } from './core/lease-grace.js';
import { ProblemFactsSource } from './core/problem-facts-source.js';
import { ScanPacer } from './core/scan-pacer.js';
import { CounterShards } from './core/transaction/counter-shards.js';
import { Notifier } from './core/transaction/notifier.js';
import { QueueStatsRecorder } from './core/transaction/stats-recorder.js';
import { TaskTransactions } from './core/transaction/task-transactions.js';
import { registerPoolMetrics } from './database/connection-pool.js';
import { databaseServerOf, readDataSourceOptions, serverOf, serverTypeOf } from './database/data-source.js';
import { commitProbeOf } from './database/commit-probe.js';
import { CommitWatch } from './database/commit-watch.js';
import { Database, UrgentDatabase, urgentPoolSize } from './database/database.js';
import { LivenessProbe } from './database/liveness.js';
import { LongReads } from './database/long-reads.js';
import type { OpenedDataSources } from './database/opened-data-sources.js';
import { readCursorKey } from './database/server/schema.js';
import { ActivityService } from './features/access/activity.service.js';
import { ApiKeysController } from './features/access/api-keys.controller.js';
import { ApiKeysService } from './features/access/api-keys.service.js';
import { AuditController } from './features/access/audit.controller.js';
import { AuditService } from './features/access/audit.service.js';
import { FirstCredentialsFile } from './features/access/first-credentials.js';
import { ForgetFirstPassword } from './features/access/forget-first-password.job.js';
import { IdentityProvider } from './features/access/identity-provider.js';
import { OperatorsController } from './features/access/operators.controller.js';
import { OperatorsService } from './features/access/operators.service.js';
import { ProviderSignInService } from './features/access/provider-sign-in.service.js';
import { ProviderSignInController, SessionsController } from './features/access/sessions.controller.js';
import { SessionsService } from './features/access/sessions.service.js';
import { SignInThrottle } from './features/access/sign-in-throttle.js';
import { AlertChannelsService } from './features/alerts/alert-channels.service.js';
import { AlertSilencesService } from './features/alerts/alert-silences.service.js';
import { AlertsController } from './features/alerts/alerts.controller.js';
import { usualPace } from './features/alerts/news.js';
import { SendAlerts } from './features/alerts/send-alerts.job.js';
import { AlertSender } from './features/alerts/sender.js';
import { DeadTasksController } from './features/dead-tasks/dead-tasks.controller.js';
import { DeadTasksService } from './features/dead-tasks/dead-tasks.service.js';
import { DeathHistogramService } from './features/dead-tasks/death-histogram.service.js';
import { ErrorGroupsService } from './features/dead-tasks/error-groups.service.js';
import { DeadTaskExportService } from './features/dead-tasks/export.service.js';
import { GroupDeadTasks } from './features/dead-tasks/group-dead-tasks.job.js';
import { ConvertSecrets } from './features/encryption/convert-secrets.job.js';
import { ChangeFeed } from './features/events/change-feed.js';
import { EventsController } from './features/events/events.controller.js';
import { EventsService } from './features/events/events.service.js';
import { CloseJoins } from './features/joins/close-joins.job.js';
import { FollowPrimary } from './features/failover/follow-primary.job.js';
import { PrimaryServer } from './features/failover/primary-server.js';
import { JoinsController } from './features/joins/joins.controller.js';
import { JoinsService } from './features/joins/joins.service.js';
import { PruneJoins } from './features/joins/prune-joins.job.js';
import { RecountJoins } from './features/joins/recount-joins.job.js';
import { DequeueService } from './features/leases/dequeue.service.js';
import { ExchangeService } from './features/leases/exchange.service.js';
import { ExpireLeases } from './features/leases/expire-leases.job.js';
import { FindSlowReads } from './features/leases/find-slow-reads.job.js';
import { KeepaliveService } from './features/leases/keepalive.service.js';
import { LeaseCheckService } from './features/leases/lease-check.service.js';
import { ClaimController, LeasesController } from './features/leases/leases.controller.js';
import { MoveBookmarks } from './features/leases/move-bookmarks.job.js';
import { ProbeCommits } from './features/leases/probe-commits.job.js';
import { RecordWorkers } from './features/leases/record-workers.job.js';
import { SettleService } from './features/leases/settle.service.js';
import { TakeBackService } from './features/leases/take-back.service.js';
import { WorkersController } from './features/leases/workers.controller.js';
import { WorkersService } from './features/leases/workers.service.js';
import { CheckSchema } from './features/monitoring/check-schema.job.js';
import { HealthController, Readiness } from './features/monitoring/health.controller.js';
import { InstallationCache } from './features/monitoring/installation-cache.js';
import { MetricsController } from './features/monitoring/metrics.controller.js';
import { ProblemsController } from './features/monitoring/problems.controller.js';
import { ProblemFactsCache, ProblemsService } from './features/monitoring/problems.service.js';
import { RecentAttemptsService } from './features/monitoring/recent-attempts.service.js';
import { ForgetDeletedQueues } from './features/monitoring/forget-deleted-queues.job.js';
import { RecordStatistics } from './features/monitoring/record-statistics.job.js';
import { StatisticsController } from './features/monitoring/statistics.controller.js';
import { StatisticsService } from './features/monitoring/statistics.service.js';
import { OperationPreviewService } from './features/operations/operation-preview.service.js';
import { OperationsController } from './features/operations/operations.controller.js';
import { OperationsService } from './features/operations/operations.service.js';
import { OperationStepper, StepOperations } from './features/operations/step-operations.job.js';
import { PushController } from './features/push/push.controller.js';
import { PushTasks } from './features/push/push.job.js';
import { PushService } from './features/push/push.service.js';
import { BacklogService } from './features/queues/backlog.service.js';
import { QueueCheckService } from './features/queues/queue-check.service.js';
import { QueueCountsService } from './features/queues/queue-counts.service.js';
import { QueuesController } from './features/queues/queues.controller.js';
import { QueuesService } from './features/queues/queues.service.js';
import { ReserveShards } from './features/queues/reserve-shards.job.js';
import { PruneQuotes } from './features/retention/prune-quotes.job.js';
import { PruneFinished, PruneHousekeeping } from './features/retention/prune.job.js';
import { SpanIds } from './features/search/span-ids.job.js';
import { RunSchedules } from './features/schedules/run-schedules.job.js';
import { ScheduleRunsService } from './features/schedules/schedule-runs.service.js';
import { SchedulesController } from './features/schedules/schedules.controller.js';
import { SchedulesService } from './features/schedules/schedules.service.js';
import { SavedViewsService } from './features/search/saved-views.service.js';
import { SearchController } from './features/search/search.controller.js';
import { SearchService } from './features/search/search.service.js';
import { EnqueueService } from './features/tasks/enqueue.service.js';
import { ExpireTasks } from './features/tasks/expire-tasks.job.js';
import { TaskLogsController } from './features/tasks/task-logs.controller.js';
import { TaskLogsService } from './features/tasks/task-logs.service.js';
import { EndWaiters, TaskWaitService } from './features/tasks/task-wait.service.js';
import { TasksController } from './features/tasks/tasks.controller.js';
import { TasksService } from './features/tasks/tasks.service.js';
import { ExpireHolds } from './features/threads/expire-holds.job.js';
import { ForecastsController } from './features/threads/forecasts.controller.js';
import { ForecastsService } from './features/threads/forecasts.service.js';
import { ReconcileThreads } from './features/threads/reconcile-threads.job.js';
import { ActiveThreads } from './features/threads/active-threads.js';
import { StripsService } from './features/threads/strips.service.js';
import { ThreadHoldsService } from './features/threads/thread-holds.service.js';
import { ThreadsController } from './features/threads/threads.controller.js';
import { ThreadsService } from './features/threads/threads.service.js';
import { AccessControl } from './http/access-control.js';
import { ApiKeyAccess } from './http/api-key-access.js';
import { StoredApiKeys } from './http/stored-api-keys.js';
import { StreamCallers } from './http/stream-callers.js';
import { SessionTouches } from './http/session-touches.js';
import { LoadShedder } from './http/load-shedder.js';
import { OpenApiController } from './http/openapi.js';
import { RateLimits } from './http/rate-limits.js';
import { Redaction } from './http/redaction.js';
import { UnknownRoutes } from './http/unknown-routes.js';
import { Cursors } from './shared/cursor.js';
import { Keyring } from './shared/keyring.js';
import { Shutdown } from './shared/shutdown.js';
import { WorkersSeen } from './store/leases/workers.js';
import { LOGGER } from './telemetry/logger.js';
import { Metrics } from './telemetry/metrics.js';
import type { Tracing } from './telemetry/tracing.js';

const controllers = [
  QueuesController,
  PushController,
  TasksController,
  ClaimController,
  JoinsController,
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
  AlertsController,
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
  SessionTouches,
  AlertChannelsService,
  AlertSender,
  AlertSilencesService,
  ApiKeyAccess,
  ApiKeysService,
  AuditService,
  ActivityService,
  ChangeFeed,
  DeadTasksService,
  DeathHistogramService,
  DeadTaskExportService,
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
  JoinsService,
  KeepaliveService,
  LeaseCheckService,
  WorkerCalls,
  LeaseGrace,
  LongPollQueues,
  LongReads,
  Notifier,
  OperationPreviewService,
  OperationsService,
  OperationStepper,
  OperatorsService,
  ProblemFactsCache,
  ProblemsService,
  ProviderSignInService,
  RecentAttemptsService,
  PushService,
  QueueCountsService,
  QueueStatsRecorder,
  QueueCheckService,
  BacklogService,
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
  ActiveThreads,
  StripsService,
  { provide: ProblemFactsSource, useExisting: ProblemFactsCache },
  TakeBackService,
  TaskLogsService,
  TaskWaitService,
  TasksService,
  ThreadHoldsService,
  ThreadsService,
  UnknownRoutes,
  WorkersSeen,
  WorkersService,
  {
    provide: AddressGuard,
    inject: [CONFIG, HttpAdapterHost],
    useFactory: (config: Config, { httpAdapter }: HttpAdapterHost<AbstractHttpAdapter<Server>>) =>
      new AddressGuard(config, () => {
        const address = httpAdapter.getHttpServer().address();
        return typeof address === 'object' && address !== null ? address.port : config.port;
      }),
  },
  {
    provide: Keyring,
    inject: [CONFIG],
    useFactory: ({ encryptionKeys }: Config) => new Keyring(encryptionKeys),
  },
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
  ScanPacer,
  { provide: CounterShards, useFactory: () => new CounterShards(Math.random()) },
  {
    provide: TaskTransactions,
    inject: [Database, Notifier, QueueStatsRecorder, CounterShards],
    useFactory: (...parts: ConstructorParameters<typeof TaskTransactions>) => new TaskTransactions(...parts),
  },
];

const jobs = [
  CheckSchema,
  CloseJoins,
  ConvertSecrets,
  ExpireHolds,
  ExpireLeases,
  ExpireTasks,
  FindSlowReads,
  FollowPrimary,
  ForgetFirstPassword,
  GroupDeadTasks,
  MoveBookmarks,
  ProbeCommits,
  PruneFinished,
  PruneHousekeeping,
  PruneJoins,
  PruneQuotes,
  ReconcileThreads,
  RecordStatistics,
  ForgetDeletedQueues,
  RecordWorkers,
  RecountJoins,
  ReserveShards,
  RunSchedules,
  SpanIds,
  StepOperations,
];

const jobsProvider: Provider = {
  provide: JOBS,
  inject: [PushTasks, SendAlerts, ...jobs],
  useFactory: (...all: Job[]): readonly Job[] => all,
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
const databaseModules = ({ config }: ApplicationParts, opened: OpenedDataSources): DynamicModule[] => {
  const server = databaseServerOf(config);
  const connect = (poolSize: number) => async () => ({
    ...(await readDataSourceOptions({ ...server, poolSize })),
    // The database was prepared just before: a failure ends the start.
    toRetry: () => false,
  });
  const dataSourceFactory = opened.open.bind(opened);
  return [
    TypeOrmModule.forRootAsync({ useFactory: connect(config.databasePoolSize), dataSourceFactory }),
    TypeOrmModule.forRootAsync({ name: 'urgent', useFactory: connect(urgentPoolSize), dataSourceFactory }),
  ];
};

const databaseProviders = ({ config, logger, metrics, tracing }: ApplicationParts): Provider[] => [
  { provide: LivenessProbe, useFactory: () => new LivenessProbe(databaseServerOf(config)) },
  {
    provide: CommitWatch,
    inject: [getDataSourceToken(), LivenessProbe],
    useFactory: (dataSource: DatabaseArguments[0], liveness: LivenessProbe) =>
      new CommitWatch(commitProbeOf(dataSource, liveness), logger).reportTo(metrics),
  },
  {
    provide: Database,
    inject: [getDataSourceToken(), LivenessProbe, UrgentDatabase, CommitWatch],
    useFactory: (
      dataSource: DatabaseArguments[0],
      liveness: LivenessProbe,
      urgent: UrgentDatabase,
      commits: CommitWatch,
    ) =>
      new Database(dataSource, metrics, liveness, tracing)
        .logTo(logger)
        .watchFrom(urgent)
        .watchCommits(commits),
  },
  {
    provide: UrgentDatabase,
    inject: [getDataSourceToken('urgent'), LivenessProbe, CommitWatch],
    useFactory: (dataSource: DatabaseArguments[0], liveness: LivenessProbe, commits: CommitWatch) =>
      new UrgentDatabase(dataSource, metrics, liveness, tracing).logTo(logger).watchCommits(commits),
  },
];

const primaryProvider = ({ config: { raisesIds }, logger }: ApplicationParts): Provider => ({
  provide: PrimaryServer,
  inject: [Database, UrgentDatabase, CommitWatch],
  useFactory: async (main: Database, urgent: UrgentDatabase, commits: CommitWatch) => {
    const { dataSource } = main;
    const primary = new PrimaryServer({
      server: serverOf(dataSource),
      type: serverTypeOf(dataSource),
      raisesIds,
      commits,
      logger,
    });
    for (const database of [main, urgent]) database.guardWith(primary);
    await primary.follow();
    return primary;
  },
});

const pushProvider = (parts: ApplicationParts): Provider => ({
  provide: PushTasks,
  inject: [Database, Notifier, TaskTransactions, AddressGuard, ExchangeService, QueueStatsRecorder, Keyring],
  useFactory: (
    ...[database, notifier, transactions, guard, exchanges, recorder, keyring]: [
      Database,
      Notifier,
      TaskTransactions,
      AddressGuard,
      ExchangeService,
      QueueStatsRecorder,
      Keyring,
    ]
  ) => new PushTasks({ ...parts, database, notifier, transactions, guard, exchanges, recorder, keyring }),
});

const alertsProvider = ({ config, logger }: ApplicationParts): Provider => ({
  provide: SendAlerts,
  inject: [Database, AlertSender, ProblemsService, Keyring],
  useFactory: (database: Database, sender: AlertSender, problems: ProblemsService, keyring: Keyring) =>
    new SendAlerts({
      database,
      sender,
      keyring,
      logger,
      readFindings: () => problems.findings(),
      origin: serviceUrl(config),
      pace: usualPace,
    }),
});

/** The wiring of the service. */
@Module({})
export class AppModule {
  constructor(@Inject(CONFIG) config: Config, metrics: Metrics, main: Database, urgent: UrgentDatabase) {
    registerPoolMetrics(metrics, {
      main: { pool: main.pool, size: config.databasePoolSize },
      urgent: { pool: urgent.pool, size: urgentPoolSize },
    });
  }

  static with(parts: ApplicationParts, dataSources: OpenedDataSources): DynamicModule {
    return {
      module: AppModule,
      imports: [ScheduleModule.forRoot(), ...databaseModules(parts, dataSources)],
      controllers,
      providers: [
        { provide: CONFIG, useValue: parts.config },
        { provide: LOGGER, useValue: parts.logger },
        { provide: Metrics, useValue: parts.metrics },
        { provide: Shutdown, useValue: parts.shutdown },
        ...databaseProviders(parts),
        ...services,
        ...jobs,
        primaryProvider(parts),
        pushProvider(parts),
        alertsProvider(parts),
        jobsProvider,
        JobScheduler,
      ],
    };
  }
}
