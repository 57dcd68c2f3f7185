import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { defineJobs, SpoolClient, type Queues } from '@spool/client';
import { declaringClient, SpoolDeclarations } from './declarations.js';
import { getQueueToken } from './decorators.js';
import { SpoolHealthIndicator } from './health-indicator.js';
import { ConfigurableModule, optionsToken, type SpoolModuleOptions } from './module-options.js';
import { outboxProvider, SpoolOutbox, SpoolRelay } from './outbox.js';
import { SpoolShutdownModule } from './shutdown.js';
import { SpoolWorkers } from './workers.js';

/** A queue to inject. */
export interface QueueRegistration {
  readonly name: string;
  /** The result of `defineJobs`. Without it, the queue is a `JobQueue` that accepts any type and payload. */
  readonly jobs?: { queue(client: SpoolClient, name: string): object };
  /**
   * Declares the queue at each start: creates it, or changes only the settings that you name. The key needs the
   * scopes `admin` and `read`. Unlike with the module's option `declare`, the start fails if Spool stays down.
   */
  readonly configuration?: Parameters<Queues['put']>[1];
}

const anyJobs = defineJobs({}, { validate: 'none' });

const queueProvider = ({ name, jobs = anyJobs, configuration }: QueueRegistration): Provider => ({
  provide: getQueueToken(name),
  // A test can provide a client without `forRoot`.
  inject: [SpoolClient, { token: optionsToken, optional: true }],
  useFactory: async (client: SpoolClient, options?: SpoolModuleOptions) => {
    if (configuration !== undefined)
      await declaringClient(client, options).declare({ queues: { [name]: configuration } });
    return jobs.queue(client, name);
  },
});

const clientProvider: Provider = {
  provide: SpoolClient,
  inject: [optionsToken],
  useFactory: (options: SpoolModuleOptions) =>
    'client' in options ? options.client : new SpoolClient(options),
};

@Module({})
class SpoolQueuesModule {}

/**
 * Connects an application to Spool, and starts and stops the workers with the application.
 *
 * Import `forRoot` once, or `forRootAsync` if the options need another provider. The module is global, so every
 * provider can inject `SpoolClient`, `SpoolOutbox` and `SpoolHealthIndicator`.
 *
 * The workers start after all `onApplicationBootstrap` hooks have succeeded. If such a hook calls `enqueueAndWait` or
 * `waitFor`, they start at that moment, because the hook would otherwise wait forever.
 *
 * The workers stop before any shutdown hook of the application runs. From then on, a wait for a task that they handle
 * rejects after `graceMs`, or after 25 seconds if that is infinite, unless another replica has run the task.
 *
 * The module uses the client of the package `@spool/client` or `spool`, if the application has installed one. Otherwise
 * it uses a bundled copy, which you import from `@spool/nestjs/client`, `@spool/nestjs/client/outbox` and
 * `@spool/nestjs/client/testing`.
 *
 * @see `libs/nestjs/README.md`
 */
@Module({
  imports: [DiscoveryModule, SpoolShutdownModule],
  providers: [
    clientProvider,
    outboxProvider,
    SpoolWorkers,
    SpoolDeclarations,
    SpoolRelay,
    SpoolHealthIndicator,
  ],
  exports: [SpoolClient, SpoolOutbox, SpoolWorkers, SpoolHealthIndicator, optionsToken],
})
export class SpoolModule extends ConfigurableModule {
  /**
   * Provides queues to `@InjectQueue`. Import it in each module that enqueues directly. It creates a queue only if
   * you pass `configuration`.
   */
  static registerQueue(...queues: readonly QueueRegistration[]): DynamicModule {
    const providers = queues.map(queueProvider);
    return { module: SpoolQueuesModule, providers, exports: providers };
  }
}
