import { applyDecorators, Inject, Injectable, type ScopeOptions } from '@nestjs/common';
import type { HandlerLimits, HandlersByType, AllWorkerEvents } from '@spool/client';
import type { WorkerDefaults } from './module-options.js';

/** The options of a processor's worker. With `scope: Scope.REQUEST` each task gets an instance, and is its `REQUEST`. */
export interface ProcessorOptions extends WorkerDefaults, Pick<ScopeOptions, 'scope'> {
  /** The result of `defineJobs`: its schemas validate payloads and results. */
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

/** Marks a provider whose {@link OnTask} methods handle tasks of a queue. Each processor has one worker. */
export const Processor = (queue: string, { scope, ...options }: ProcessorOptions = {}): ClassDecorator =>
  applyDecorators(
    Injectable(scope === undefined ? {} : { scope }),
    mark('spool:processor', { ...options, queue }),
  );

/** Marks the handler of a type; without a type, the handler of all other tasks. */
export const OnTask = (type = '*', limits: HandlerLimits = {}): MethodDecorator =>
  mark('spool:task', { ...limits, type });

/** Marks a listener of the processor's worker. */
export const OnWorkerEvent = (name: keyof AllWorkerEvents): MethodDecorator => mark('spool:event', name);

/** The injection token of a registered queue. */
export const getQueueToken = (name: string): string => `SpoolQueue:${name}`;

/** Injects the `JobQueue` of `SpoolModule.registerQueue`. */
export const InjectQueue = (name: string): PropertyDecorator & ParameterDecorator =>
  Inject(getQueueToken(name));
