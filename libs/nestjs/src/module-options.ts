import { ConfigurableModuleBuilder } from '@nestjs/common';
import type { SpoolClient, SpoolClientOptions, StopOptions, WorkerBehaviour } from '@spool/client';

/** The options of a worker, beside its queue and its handlers. */
export type WorkerDefaults = Omit<WorkerBehaviour, 'queue' | 'handlers'>;

/** The options of a client, or a client; and the behaviour of the application's workers. */
export type SpoolModuleOptions = (SpoolClientOptions | { readonly client: SpoolClient }) &
  StopOptions & {
    /** The defaults of every processor; `false` starts none, for a process that only enqueues. */
    readonly workers?: WorkerDefaults | false;
  };

const definition = new ConfigurableModuleBuilder<SpoolModuleOptions>()
  .setClassMethodName('forRoot')
  .setExtras({}, (module) => ({ ...module, global: true }))
  .build();

/** Provides `forRoot` and `forRootAsync`. */
export const ConfigurableModule = definition.ConfigurableModuleClass;

/** The injection token of the {@link SpoolModuleOptions}. */
export const optionsToken = definition.MODULE_OPTIONS_TOKEN;
