import { applyDecorators, Inject, Injectable } from '@nestjs/common';
import type { HandlerLimits, AllWorkerEvents } from '@spool/client';
import { mark } from './marks.js';
import type { ProcessorOptions } from './module-options.js';

/**
 * Marks a class whose {@link OnTask} methods handle the tasks of a queue. List the class in the `providers` of a
 * module. The module starts one worker for each `@Processor` decorator, so a class with two decorators serves two
 * queues. The worker logs through Nest's logger by default.
 *
 * Other decorators can stand above or below this one, even if they replace the class. A subclass inherits the handlers
 * and listeners of its base class. A method that overrides one of them has only its own decorators.
 *
 * Nest's guards, interceptors, pipes and filters do not apply to handlers. Use the option `middleware` instead. The
 * application fails to start if a processor, or one of its handlers or listeners, has a guard or a pipe. If that may
 * belong to a route or to another library's handler in the same class, the module only warns, as it does for
 * interceptors and filters. Global guards and pipes play no part.
 */
export const Processor = (queue: string, { scope, ...options }: ProcessorOptions = {}): ClassDecorator =>
  applyDecorators(
    Injectable(scope === undefined ? {} : { scope }),
    mark('spool:processor', { ...options, queue }),
  );

/**
 * Marks a method as the handler of one task type. Without a type, the method handles all tasks that have no other
 * handler. A method with two `@OnTask` decorators handles two types. `limits` sets the handler's own `timeoutMs` and
 * `concurrency`. The application fails to start if the class is no {@link Processor}.
 *
 * Other decorators can stand above or below this one. If the handler returns an Observable, the worker subscribes to
 * it and waits for its end. The worker does not subscribe to one that is piped from a Subject, so return
 * `lastValueFrom(…)` of such an Observable.
 */
export const OnTask = (type = '*', limits: HandlerLimits = {}): MethodDecorator =>
  mark('spool:task', { ...limits, type });

/**
 * Marks a method as a listener for an event of the processor's worker. A method can have several of these decorators.
 *
 * To send dead tasks to an error tracker, listen to `died`, which passes `{ task, error }`. Add a middleware that
 * gives each task its own scope in the tracker, so that one task's user does not leak into the next task.
 *
 * `AllWorkerEvents` of the client lists the events and their fields.
 *
 * @see `docs/guides/workers.md#report-dead-tasks`
 */
export const OnWorkerEvent = (name: keyof AllWorkerEvents): MethodDecorator => mark('spool:event', name);

/**
 * The injection token of a queue from `SpoolModule.registerQueue`. Use it where you cannot use `@InjectQueue`: in the
 * `inject` list of a factory provider, in `overrideProvider` or in `app.get`.
 */
export const getQueueToken = (name: string): string => `SpoolQueue:${name}`;

/** Injects the `JobQueue` of `SpoolModule.registerQueue`. */
export const InjectQueue = (name: string): PropertyDecorator & ParameterDecorator =>
  Inject(getQueueToken(name));
