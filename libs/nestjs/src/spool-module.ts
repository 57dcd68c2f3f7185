import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { defineJobs, SpoolClient, type Queues } from '@spool/client';
import { SpoolDeclarations } from './declarations.js';
import { getQueueToken } from './decorators.js';
import { SpoolHealthIndicator } from './health-indicator.js';
import { ConfigurableModule, optionsToken, type SpoolModuleOptions } from './module-options.js';
import { outboxProvider, SpoolOutbox, SpoolRelay } from './outbox.js';
import { SpoolWorkers } from './workers.js';

/** A queue to inject. */
export interface QueueRegistration {
  readonly name: string;
  /** The result of `defineJobs`. Without it, the queue is a `JobQueue` that accepts any type and payload. */
  readonly jobs?: { queue(client: SpoolClient, name: string): object };
  /**
   * Creates the queue at each start, or replaces all its settings, also those that an operator has made. The module's
   * option `declare` keeps those. The key needs the scope `admin`, and Spool must be reachable.
   */
  readonly configuration?: Parameters<Queues['put']>[1];
}

const anyJobs = defineJobs({}, { validate: 'none' });

const queueProvider = ({ name, jobs = anyJobs, configuration }: QueueRegistration): Provider => ({
  provide: getQueueToken(name),
  inject: [SpoolClient],
  useFactory: async (client: SpoolClient) => {
    if (configuration !== undefined) await client.queues.put(name, configuration);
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
 * @see `docs/specification/node.md#nestjs`
 */
@Module({
  imports: [DiscoveryModule],
  providers: [
    clientProvider,
    outboxProvider,
    SpoolWorkers,
    SpoolDeclarations,
    SpoolRelay,
    SpoolHealthIndicator,
  ],
  exports: [SpoolClient, SpoolOutbox, SpoolWorkers, SpoolHealthIndicator],
})
export class SpoolModule extends ConfigurableModule {
  /**
   * Provides queues to `@InjectQueue`. Import it in each module that enqueues directly. It creates a queue only if
   * you pass `configuration`, and the module's option `declare` is the better way to do that.
   */
  static registerQueue(...queues: readonly QueueRegistration[]): DynamicModule {
    const providers = queues.map(queueProvider);
    return { module: SpoolQueuesModule, providers, exports: providers };
  }
}
