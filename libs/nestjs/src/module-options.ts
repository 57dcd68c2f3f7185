import { ConfigurableModuleBuilder } from '@nestjs/common';
import type {
  Declarations,
  SpoolClient,
  SpoolClientOptions,
  StopOptions,
  WorkerBehaviour,
} from '@spool/client';
import type { Outbox, OutboxDriver, OutboxOptions, RelayOptions } from '@spool/client/outbox';

/** The options of a worker, beside its queue and its handlers. */
export type WorkerDefaults = Omit<WorkerBehaviour, 'queue' | 'handlers'>;

/** The outbox in the application's own database. */
export interface SpoolOutboxOptions extends OutboxOptions {
  /** Connects the outbox to the database, such as `typeOrmDriver(dataSource)`. */
  readonly driver: OutboxDriver<object>;
  /** Creates the table at the start, unless it exists. By default, your own migration creates it. */
  readonly createTable?: boolean;
  /** Runs a relay in this process. The API key then needs the scope `enqueue`. By default, none runs. */
  readonly relay?: boolean | Omit<RelayOptions, 'client'>;
}

/** The options of a client, or a client; and the behaviour of the application's workers. */
export type SpoolModuleOptions = (SpoolClientOptions | { readonly client: SpoolClient }) &
  StopOptions & {
    /** The defaults of every processor; `false` starts none, for a process that only enqueues. */
    readonly workers?: WorkerDefaults | false;
    /**
     * The queues and schedules that `SpoolClient.declare` applies at the start. A declaration that Spool refuses fails
     * the start. If Spool is down for 5 seconds, the application starts, and applies them when Spool is back.
     */
    readonly declare?: Declarations | undefined;
    /** Provides `SpoolOutbox`. A test can pass an existing outbox, such as that of a `MemorySpool`. */
    readonly outbox?: SpoolOutboxOptions | Outbox<object> | undefined;
  };

const definition = new ConfigurableModuleBuilder<SpoolModuleOptions>()
  .setClassMethodName('forRoot')
  .setExtras({}, (module) => ({ ...module, global: true }))
  .build();

/** Provides `forRoot` and `forRootAsync`. */
export const ConfigurableModule = definition.ConfigurableModuleClass;

/** The injection token of the {@link SpoolModuleOptions}. */
export const optionsToken = definition.MODULE_OPTIONS_TOKEN;
