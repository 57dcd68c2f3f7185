import { ConfigurableModuleBuilder, type ScopeOptions } from '@nestjs/common';
import type {
  Declarations,
  HandlersByType,
  SpoolClient,
  SpoolClientOptions,
  StopOptions,
  WorkerBehaviour,
} from '@spool/client';
import type { Outbox, OutboxDriver, OutboxOptions, RelayOptions } from '@spool/client/outbox';

/** The options of a worker, beside its queue and its handlers. */
export type WorkerDefaults = Omit<WorkerBehaviour, 'queue' | 'handlers'>;

/**
 * The options of a processor: `jobs`, `scope` and the options of a worker.
 *
 * With `scope: Scope.REQUEST`, Nest creates a new instance of the processor for each task. That instance and its
 * dependencies can get the task with `@Inject(REQUEST)`. Each call of a listener has its own instance too, for which
 * `REQUEST` is the event.
 */
export interface ProcessorOptions extends WorkerDefaults, Pick<ScopeOptions, 'scope'> {
  /**
   * The result of `defineJobs`. Its schemas validate payloads, results and follow-ups. Declare a handler's task as
   * `TaskOf`, so that the compiler checks `task.followUp` too. Without `jobs`, a handler gets a `WorkerTask`, whose
   * payload is not validated.
   */
  readonly jobs?: { handlers(handlers: object): HandlersByType };
}

/** The outbox in the application's own database. */
export interface SpoolOutboxOptions extends OutboxOptions {
  /** Connects the outbox to the database, such as `typeOrmDriver(dataSource)`. */
  readonly driver: OutboxDriver<object>;
  /** Creates the table at the start, unless it exists. By default, your own migration creates it. */
  readonly createTable?: boolean;
  /**
   * The options of the relay, which sends the committed tasks to Spool. Every replica of your application runs one,
   * unless this is `false`, as when `spool relay` runs elsewhere. The API key needs the scope `enqueue`, and the relay
   * warns at the start if the key lacks it.
   *
   * To find out, it sends an empty batch to the queue name `outbox-key-check`.
   */
  readonly relay?: boolean | Omit<RelayOptions, 'client'>;
}

/**
 * The options of the module. Pass `url`, `apiKey` and the other options of a `SpoolClient`, or pass an existing
 * client as `client`. `graceMs` is how long running handlers can continue during a shutdown.
 */
export type SpoolModuleOptions = (SpoolClientOptions | { readonly client: SpoolClient }) &
  StopOptions & {
    /**
     * The default worker options of every processor, such as `middleware`. `false` starts no workers, for a process
     * that only enqueues. Each processor has its own `concurrency`, so 20 processors with `concurrency: 10` run up to
     * 200 handlers at once.
     */
    readonly workers?: WorkerDefaults | false;
    /**
     * The queues and schedules that `SpoolClient.declare` applies at each start. A pause survives a restart, and so
     * do the settings that you do not name. If an operator has changed a setting that you name, the start sets it back
     * and logs that.
     *
     * If Spool refuses a declaration, the application does not start. If Spool is down, the
     * application starts after 5 seconds, and applies the declarations when Spool is back.
     *
     * The API key needs the scopes `admin` and `read`. To keep `admin` away from your replicas, leave this option
     * out, and call `client.declare(declarations)` as a step of your deployment.
     *
     * A schedule that you remove from the code keeps running. To retire it, deploy the code without the schedule, and
     * then run `spool schedules delete` with its name. Remove the handler only after that.
     */
    readonly declare?: Declarations | undefined;
    /** Provides `SpoolOutbox`, and runs its relay. A test can pass an existing outbox, such as that of a `MemorySpool`. */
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
