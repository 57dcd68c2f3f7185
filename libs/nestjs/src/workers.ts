import { AsyncResource } from 'node:async_hooks';
import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import {
  ContextIdFactory,
  DiscoveryService,
  MetadataScanner,
  ModuleRef,
  ModulesContainer,
  Reflector,
} from '@nestjs/core';
import { SpoolClient, Worker, type HandlersByType, type Logger, type TimedHandler } from '@spool/client';
import { afterBootstrap, beforeWaits } from './bootstrap.js';
import { SpoolDeclarations } from './declarations.js';
import type { Metadata } from './decorators.js';
import { enhancerWarningsOf } from './enhancers.js';
import { loggerOf } from './logger.js';
import { optionsToken, type SpoolModuleOptions } from './module-options.js';

type Method = (this: unknown, argument: unknown) => unknown;

interface ProviderClass extends Function {
  readonly prototype: Readonly<Record<string, Method>>;
}

/** A provider as Nest discovers it. */
type Discovered = Omit<ReturnType<DiscoveryService['getProviders']>[number], 'instance'> & {
  readonly instance?: object | null;
};

/** A processor, and the call of a method on its instance. */
interface FoundProcessor {
  readonly type: ProviderClass;
  readonly options: Metadata['spool:processor'];
  readonly bind: (method: string) => (argument: unknown) => unknown;
}

const metadataOf = <Key extends keyof Metadata>(key: Key, target: ProviderClass | Method | undefined) =>
  (target === undefined ? undefined : new Reflector().get<Metadata[Key][] | undefined>(key, target)) ?? [];

/** The methods of a class that have a decorator, with its metadata. */
const methodsWith = <Key extends keyof Metadata>(key: Key, { prototype }: ProviderClass) =>
  new MetadataScanner()
    .getAllMethodNames(prototype)
    .flatMap((method) => metadataOf(key, prototype[method]).map((metadata) => ({ method, metadata })));

const handlersOf = ({ type: processor, options, bind }: FoundProcessor): HandlersByType => {
  const handlers = new Map<string, TimedHandler>();
  for (const { method, metadata } of methodsWith('spool:task', processor)) {
    const { type, ...limits } = metadata;
    if (handlers.has(type)) throw new Error(`${processor.name} has two handlers of "${type}": remove one.`);
    handlers.set(type, { ...limits, handle: bind(method) });
  }
  if (handlers.size === 0) throw new Error(`${processor.name} has no handler: mark a method with @OnTask().`);
  const { '*': others, ...typed } = Object.fromEntries(handlers);
  return { ...(options.jobs?.handlers(typed) ?? typed), ...(others === undefined ? {} : { '*': others }) };
};

/** A wrong key or queue fails the application's start. An outage does not, and no later error stops the worker. */
const start = (worker: Worker, logger: Logger): Promise<void> =>
  worker.start({ waitForSpool: false }).catch((error: unknown) => {
    logger.error({ err: error }, 'Spool refuses this worker: it has stopped.');
    throw error;
  });

/** Runs a worker for each `@Processor`, from the end of the application's start to its shutdown. */
@Injectable()
export class SpoolWorkers implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #workers = new Map<Worker, Logger>();
  #starting: Promise<void> | null = null;
  #isStopped = false;
  #restoreClient: (() => void) | null = null;

  constructor(
    @Inject(optionsToken) private readonly options: SpoolModuleOptions,
    @Inject(SpoolClient) private readonly client: SpoolClient,
    @Inject(DiscoveryService) private readonly discovery: DiscoveryService,
    @Inject(ModuleRef) private readonly moduleRef: ModuleRef,
  ) {
    // The shutdown is too late to learn of it.
    const { graceMs = 0 } = options;
    if (typeof graceMs !== 'number' || !(graceMs >= 0))
      throw new RangeError(
        `"graceMs" must be a number of milliseconds from 0 to Infinity, not the ${typeof graceMs} ${graceMs}.`,
      );
  }

  /** The workers of the processors. */
  get all(): readonly Worker[] {
    return [...this.#workers.keys()];
  }

  async onApplicationBootstrap(): Promise<void> {
    if (this.options.workers === false) return;
    const processors = this.discovery.getProviders().flatMap((provider) => this.#processorsOf(provider));
    if (processors.length === 0) return;
    for (const processor of processors) this.#add(processor);
    // Another hook may cause the start, and the handlers must not inherit its AsyncLocalStorage.
    const startAll = AsyncResource.bind(() => (this.#starting ??= this.#startAll()));
    this.#restoreClient = beforeWaits(this.client, startAll);
    if (
      !afterBootstrap(this.moduleRef.get(ModulesContainer, { strict: false }), {
        start: startAll,
        onFailure: () => this.stop(),
      })
    )
      await startAll();
  }

  onModuleDestroy(): Promise<void> {
    return this.stop();
  }

  /** Stops every worker gracefully. Await it in an `onModuleDestroy` that closes a resource of the handlers. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.all.map((worker) => worker.stop(this.options)));
  }

  async #startAll(): Promise<void> {
    this.#restoreClient?.();
    if (this.#isStopped) return;
    try {
      await Promise.all([...this.#workers].map(([worker, logger]) => start(worker, logger)));
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  #add(processor: FoundProcessor): void {
    const { type, bind } = processor;
    const options = { logger: loggerOf(type.name), ...this.options.workers, ...processor.options };
    // Spool may be back before the declarations have created the queue.
    const waiting = this.moduleRef.get(SpoolDeclarations).problem === null ? {} : { waitForQueue: true };
    const worker = new Worker({
      ...options,
      ...waiting,
      client: this.client,
      handlers: handlersOf(processor),
    });
    for (const { method, metadata } of methodsWith('spool:event', type)) worker.on(metadata, bind(method));
    const methods = [...methodsWith('spool:task', type), ...methodsWith('spool:event', type)];
    for (const warning of enhancerWarningsOf(
      type,
      methods.map(({ method }) => method),
    ))
      options.logger.warn({ queue: options.queue }, warning);
    this.#workers.set(worker, options.logger);
  }

  #processorsOf(provider: Discovered): FoundProcessor[] {
    const type: ProviderClass | undefined = provider.instance?.constructor ?? provider.metatype ?? undefined;
    if (typeof type !== 'function' || provider.isAlias) return [];
    const bind = (method: string) => async (argument: unknown) => {
      const instance = await this.#instanceFor(provider, argument);
      const call = instance[method];
      if (call === undefined) throw new TypeError(`The instance of ${type.name} has no method ${method}.`);
      return call.call(instance, argument);
    };
    return metadataOf('spool:processor', type).map((options) => ({ type, options, bind }));
  }

  async #instanceFor(provider: Discovered, request: unknown): Promise<ProviderClass['prototype']> {
    if (provider.isDependencyTreeStatic() && !provider.isTransient)
      return provider.instance as ProviderClass['prototype'];
    const contextId = ContextIdFactory.create();
    this.moduleRef.registerRequestByContextId(request, contextId);
    return this.moduleRef.resolve(provider.token, contextId, { strict: false });
  }
}
