import { AsyncResource } from 'node:async_hooks';
import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
} from '@nestjs/common';
import { ContextIdFactory, DiscoveryService, ModuleRef, ModulesContainer } from '@nestjs/core';
import {
  SpoolClient,
  Worker,
  type HandlersByType,
  type Logger,
  type Task,
  type TimedHandler,
} from '@spool/client';
import { afterBootstrap } from './bootstrap.js';
import { SpoolDeclarations } from './declarations.js';
import { checkEnhancers } from './enhancers.js';
import { loggerOf } from './logger.js';
import { markedMethodsOf, marksOf, memberOf, type Metadata } from './marks.js';
import { optionsToken, type SpoolModuleOptions } from './module-options.js';
import { SpoolShutdownModule } from './shutdown.js';
import { refuseStrayHandlers } from './stray-handlers.js';
import { TaskWaits } from './task-waits.js';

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

/** The class of a provider's instance. Without an instance, it is the provider's class or factory. */
const classOf = ({ instance, metatype, isAlias }: Discovered): ProviderClass | undefined => {
  const type: ProviderClass | undefined = instance?.constructor ?? metatype ?? undefined;
  return typeof type === 'function' && !isAlias ? type : undefined;
};

/** Undefined if each task gets an instance of its own. */
const singleInstanceOf = (provider: Discovered): ProviderClass['prototype'] | undefined =>
  provider.isDependencyTreeStatic() && !provider.isTransient
    ? (provider.instance as ProviderClass['prototype'])
    : undefined;

/** The methods of a class that have a decorator, with its metadata. */
const methodsWith = <Key extends keyof Metadata>(key: Key, { prototype }: ProviderClass) =>
  markedMethodsOf(key, prototype);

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

/** The workers whose processors have the option `waitForQueue`. */
export const waitingForQueue = new WeakSet<Worker>();
/** The workers of an application that has begun its shutdown. */
export const shuttingDown = new WeakSet<Worker>();

/** Runs a worker for each `@Processor`, from the end of the application's start to the beginning of its shutdown. */
@Injectable()
export class SpoolWorkers implements OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  readonly #workers = new Map<Worker, Logger>();
  /** The queue and the handlers of each worker. */
  readonly #served: { readonly queue: string; readonly handlers: HandlersByType }[] = [];
  #starting: Promise<void> | null = null;
  #isStopped = false;
  #waits: TaskWaits | null = null;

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
    const providers = this.discovery.getProviders();
    const processors = providers.flatMap((provider) => this.#processorsOf(provider));
    refuseStrayHandlers(
      new Set([...providers, ...this.discovery.getControllers()].flatMap((one) => classOf(one) ?? [])),
      processors.map(({ type }) => type),
    );
    if (processors.length === 0) return;
    if (providers.some(({ instance }) => instance instanceof SpoolWorkers && instance.all.length > 0))
      throw new Error(
        'SpoolModule is imported more than once, which would double every worker. Import SpoolModule.forRoot or forRootAsync only in the root module. It is global, so other modules need only SpoolModule.registerQueue.',
      );
    for (const processor of processors) this.#add(processor);
    // Another hook may cause the start, and the handlers must not inherit its AsyncLocalStorage.
    const startAll = AsyncResource.bind(() => (this.#starting ??= this.#startAll()));
    this.#waits = new TaskWaits(this.client.tasks, {
      start: async () => {
        if (this.#starting === null) await startAll();
      },
      handles: (task) => this.#handles(task),
      graceMs: this.options.graceMs,
    });
    this.moduleRef.get(SpoolShutdownModule, { strict: false }).act = () => this.onModuleDestroy();
    const modules = this.moduleRef.get(ModulesContainer, { strict: false });
    if (!afterBootstrap(modules, { start: startAll, onFailure: () => this.stop() })) await startAll();
  }

  async onModuleDestroy(): Promise<void> {
    for (const worker of this.all) shuttingDown.add(worker);
    await this.stop();
    this.#waits?.limit();
  }

  onApplicationShutdown(): void {
    this.#waits?.close();
  }

  /** Stops every worker gracefully. The shutdown of the application does that before it calls any of your hooks. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.all.map((worker) => worker.stop(this.options)));
  }

  #handles({ queue, type }: Pick<Task, 'queue' | 'type'>): boolean {
    return this.#served.some(
      (one) => one.queue === queue && ['*', type ?? '*'].some((name) => Object.hasOwn(one.handlers, name)),
    );
  }

  async #startAll(): Promise<void> {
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
    const warn = (message: string): void => options.logger.warn({ queue: options.queue }, message);
    // Spool may be back before the declarations have created the queue.
    const waiting = this.moduleRef.get(SpoolDeclarations).problem === null ? {} : { waitForQueue: true };
    const handlers = handlersOf(processor);
    const worker = new Worker({ ...options, ...waiting, client: this.client, handlers });
    this.#served.push({ queue: options.queue, handlers });
    for (const { method, metadata } of methodsWith('spool:event', type)) worker.on(metadata, bind(method));
    const methods = [...methodsWith('spool:task', type), ...methodsWith('spool:event', type)];
    for (const warning of checkEnhancers(
      type,
      methods.map(({ method }) => method),
    ))
      warn(warning);
    if (options.waitForQueue === true) waitingForQueue.add(worker);
    this.#workers.set(worker, options.logger);
  }

  #processorsOf(provider: Discovered): FoundProcessor[] {
    const type = classOf(provider);
    if (type === undefined) return [];
    // A class decorator below `@Processor` may have replaced the class with a proxy or with another function.
    const marks = [type, provider.metatype]
      .map((marked) => marksOf('spool:processor', marked))
      .find(({ length }) => length > 0);
    return (marks ?? []).map((options) => {
      const { middleware = [], onRun } = { ...this.options.workers, ...options };
      const hasMiddleware = middleware.length > 0 || onRun !== undefined;
      return { type, options, bind: (method) => this.#bind(provider, type, method, hasMiddleware) };
    });
  }

  /** The worker recognises a handler that has not run by its being a generator function, so such a method stays one. */
  #bind(provider: Discovered, type: ProviderClass, method: string, hasMiddleware: boolean): Method {
    const callOn = (instance: ProviderClass['prototype'], argument: unknown): unknown => {
      const call = instance[method];
      if (call === undefined) throw new TypeError(`The instance of ${type.name} has no method ${method}.`);
      return call.call(instance, argument);
    };
    const bound = async (argument: unknown) => callOn(await this.#instanceFor(provider, argument), argument);
    const single = singleInstanceOf(provider);
    const member = memberOf(single ?? type.prototype, method);
    const kind = Object.prototype.toString.call(member);
    if (typeof member !== 'function' || !kind.endsWith('GeneratorFunction]')) return bound;
    if (single !== undefined)
      return new Proxy(member as Method, { apply: (_member, _this, [argument]) => callOn(single, argument) });
    // An instance for each task arrives asynchronously, and middleware may expect a synchronous generator.
    if (hasMiddleware && !kind.includes('Async')) return bound;
    return async function* (argument) {
      return yield* (await bound(argument)) as AsyncGenerator<unknown, unknown>;
    };
  }

  async #instanceFor(provider: Discovered, request: unknown): Promise<ProviderClass['prototype']> {
    const single = singleInstanceOf(provider);
    if (single !== undefined) return single;
    const contextId = ContextIdFactory.create();
    this.moduleRef.registerRequestByContextId(request, contextId);
    return this.moduleRef.resolve(provider.token, contextId, { strict: false });
  }
}
