import { applyDecorators, Inject, Injectable, type ScopeOptions } from '@nestjs/common';
import type { HandlerLimits, HandlersByType, AllWorkerEvents } from '@spool/client';
import type { WorkerDefaults } from './module-options.js';

/**
 * The options of a processor: `jobs`, `scope` and the options of a worker.
 *
 * With `scope: Scope.REQUEST`, Nest creates a new instance of the processor for each task. That instance and its
 * dependencies can get the task with `@Inject(REQUEST)`.
 */
export interface ProcessorOptions extends WorkerDefaults, Pick<ScopeOptions, 'scope'> {
  /**
   * The result of `defineJobs`. Its schemas validate payloads, results and follow-ups. Declare a handler's task as
   * `TaskOf`, so that the compiler checks `task.followUp` too. Without `jobs`, a handler gets a `WorkerTask`, whose
   * payload is not validated.
   */
  readonly jobs?: { handlers(handlers: object): HandlersByType };
}

/** The metadata of the decorators by key. */
export interface Metadata {
  readonly 'spool:processor': ProcessorOptions & { readonly queue: string };
  readonly 'spool:task': HandlerLimits & { readonly type: string };
  readonly 'spool:event': keyof AllWorkerEvents;
}

/** Adds to a list, so that a class or a method can have a decorator several times. */
const mark =
  <Key extends keyof Metadata>(key: Key, value: Metadata[Key]) =>
  (target: object, _name?: string | symbol, descriptor?: { readonly value?: unknown }): void => {
    const marked = descriptor?.value ?? target;
    const others = (Reflect.getOwnMetadata(key, marked) ?? []) as Metadata[Key][];
    Reflect.defineMetadata(key, [value, ...others], marked);
  };

/**
 * Marks a class whose {@link OnTask} methods handle the tasks of a queue. List the class in the `providers` of a
 * module. The module starts one worker for each `@Processor` decorator, so a class with two decorators serves two
 * queues. The worker logs through Nest's logger by default.
 *
 * Nest's guards, interceptors, pipes and filters do not apply to handlers, and the module warns at the start if a
 * processor has one. Use the option `middleware` instead.
 */
export const Processor = (queue: string, { scope, ...options }: ProcessorOptions = {}): ClassDecorator =>
  applyDecorators(
    Injectable(scope === undefined ? {} : { scope }),
    mark('spool:processor', { ...options, queue }),
  );

/**
 * Marks a method as the handler of one task type. Without a type, the method handles all tasks that have no other
 * handler. A method with two `@OnTask` decorators handles two types. `limits` sets the handler's own `timeoutMs` and
 * `concurrency`.
 *
 * A handler that returns an Observable fails its attempt, so return `lastValueFrom(observable)`.
 */
export const OnTask = (type = '*', limits: HandlerLimits = {}): MethodDecorator =>
  mark('spool:task', { ...limits, type });

/**
 * Marks a method as a listener for an event of the processor's worker. A method can have several of these decorators.
 *
 * To send dead tasks to an error tracker, listen to `died`, which passes `{ task, error }`. Add a middleware that
 * gives each task its own scope in the tracker, so that one task's user does not leak into the next task.
 *
 * @see `docs/specification/node.md#events`
 * @see `docs/guides/workers.md#report-dead-tasks`
 */
export const OnWorkerEvent = (name: keyof AllWorkerEvents): MethodDecorator => mark('spool:event', name);

/** The injection token of a registered queue. Use it where you cannot use `@InjectQueue`, such as in `app.get`. */
export const getQueueToken = (name: string): string => `SpoolQueue:${name}`;

/** Injects the `JobQueue` of `SpoolModule.registerQueue`. */
export const InjectQueue = (name: string): PropertyDecorator & ParameterDecorator =>
  Inject(getQueueToken(name));
