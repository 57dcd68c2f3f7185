export type {
  EnqueuedTask,
  Join,
  KeyOverride,
  LimitKeySummary,
  LeasedTask,
  Page,
  Queue,
  Task,
  TaskDetail,
  TaskState,
  TaskSummary,
  Thread,
} from '@spool/contracts';
export type { ApiKeys, Audit, CurrentSession, Operators, Sessions } from './access.js';
export type { Alerts } from './alerts.js';
export type { DeadTasks, NewOperation, Operations } from './dead-tasks.js';
export type { Declarations } from './declarations.js';
export {
  NotSerializableError,
  SpoolConnectionError,
  SpoolProblem,
  SpoolTimeoutError,
  type ProblemDescription,
  type SpoolProblemCode,
} from './errors.js';
export { idempotencyKeyOf } from './idempotency-key.js';
export {
  defineJobs,
  JobFailedError,
  JobQueue,
  JobResultError,
  JobValidationError,
  type JobDefinition,
  type JobDefinitions,
  type JobHandlers,
  type JobOptions,
  type JobTask,
  type Jobs,
  type JobsOptions,
  type NewJob,
  type QueueOf,
  type ResultOf,
  type TaskOf,
} from './jobs.js';
export type { Joins } from './joins.js';
export { withDates, type Serializable, type WithDates } from './json.js';
export { JsonText, parseKeepingPayloads } from './json-text.js';
export type { LogFields, Logger } from './logger.js';
export { printableError } from './printable-error.js';
export type { Events, Health, Problems, SpoolEvent, Statistics, Workers } from './monitoring.js';
export type { LimitKeys } from './limit-keys.js';
export type { Overrides } from './overrides.js';
export type { PutCondition, Queues } from './queues.js';
export type { RetryOptions } from './retry.js';
export type { Schedules } from './schedules.js';
export type { Search, Views } from './search.js';
export { SpoolClient } from './spool-client.js';
export type { FinalTask, FollowUp, NewJoin, NewTask, Tasks } from './tasks.js';
export type { Threads, ThreadView } from './threads.js';
export {
  JsonBody,
  type AnswerOf,
  type BodyOf,
  type Call,
  type CallMiddleware,
  type CallOptions,
  type PagePromise,
  type QueryInput,
  type QueryOf,
  type SpoolClientOptions,
} from './transport.js';
export {
  FollowUpRefusedError,
  HandlerTimeoutError,
  LeaseLostError,
  NonRetryableError,
  PauseLimitKeyError,
  RetryAfterError,
  WorkerStoppedError,
  type LeaseLoss,
} from './worker/errors.js';
export type {
  AllWorkerEvents,
  TaskDeath,
  WorkerActivity,
  WorkerEvents,
  WorkerMetric,
} from './worker/events.js';
export type {
  AroundRun,
  Handler,
  HandlerLimits,
  HandlerMiddleware,
  Handlers,
  HandlersByType,
  TimedHandler,
  WorkerBehaviour,
  WorkerConnection,
  WorkerOptions,
  WorkerTask,
} from './worker/options.js';
export { Worker, type StartOptions, type StopOptions, type WorkerCounts } from './worker/worker.js';
