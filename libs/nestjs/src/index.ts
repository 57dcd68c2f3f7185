export { getQueueToken, InjectQueue, OnTask, OnWorkerEvent, Processor } from './decorators.js';
export { SpoolHealthIndicator, type SpoolHealth } from './health-indicator.js';
export type { ProcessorOptions, SpoolModuleOptions, SpoolOutboxOptions } from './module-options.js';
export { SpoolOutbox } from './outbox.js';
export { SpoolModule, type QueueRegistration } from './spool-module.js';
export { SpoolWorkers } from './workers.js';
