/** Stores the arguments of the module's decorators, and finds them again. */
import type { AllWorkerEvents, HandlerLimits } from '@spool/client';
import type { ProcessorOptions } from './module-options.js';

/** The metadata of the decorators by key. */
export interface Metadata {
  readonly 'spool:processor': ProcessorOptions & { readonly queue: string };
  readonly 'spool:task': HandlerLimits & { readonly type: string };
  readonly 'spool:event': keyof AllWorkerEvents;
}

const listOf = (metadata: unknown): readonly unknown[] => (Array.isArray(metadata) ? metadata : []);

/**
 * Adds to a list, so that a class or a method can have a decorator several times.
 *
 * A method is marked twice. The mark on its function follows it when a mixin copies it to another class. The mark under
 * its name remains when a later decorator replaces the function.
 */
export const mark =
  <Key extends keyof Metadata>(key: Key, value: Metadata[Key]) =>
  (target: object, name?: string | symbol, descriptor?: { readonly value?: unknown }): void => {
    const marked = name === undefined ? target : descriptor?.value;
    if (typeof marked === 'function')
      Reflect.defineMetadata(key, [value, ...listOf(Reflect.getOwnMetadata(key, marked))], marked);
    if (name !== undefined)
      Reflect.defineMetadata(
        key,
        [value, ...listOf(Reflect.getOwnMetadata(key, target, name))],
        target,
        name,
      );
  };

/** The list that a class or a function has under a key. */
export const listAt = (key: string, target: unknown): readonly unknown[] =>
  typeof target === 'function' ? listOf(Reflect.getMetadata(key, target)) : [];

/** The marks of a class or a function. */
export const marksOf = <Key extends keyof Metadata>(key: Key, target: unknown) =>
  listAt(key, target) as readonly Metadata[Key][];

/** One decorator of a method. */
export interface MarkedMethod<Value> {
  readonly method: string;
  readonly metadata: Value;
}

/** The prototype that defines each member. An override hides the member of its base class, with its decorators. */
const ownersOf = (prototype: object | null): Map<string, object> => {
  const owners = new Map<string, object>();
  for (let owner = prototype; owner !== null; owner = Reflect.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner))
      if (name !== 'constructor' && !owners.has(name)) owners.set(name, owner);
  return owners;
};

export const methodNamesOf = (prototype: object): string[] => [...ownersOf(prototype).keys()];

/** The value of a member, without a call of its getter. */
export const memberOf = (target: object, name: string): unknown =>
  Reflect.getOwnPropertyDescriptor(ownersOf(target).get(name) ?? target, name)?.value;

/** The marks of the methods of a class, in any order of decorators. */
export const markedMethodsOf = <Key extends keyof Metadata>(
  key: Key,
  prototype: object,
): MarkedMethod<Metadata[Key]>[] =>
  [...ownersOf(prototype)].flatMap(([method, owner]) => {
    const kept = marksOf(key, Reflect.getOwnPropertyDescriptor(owner, method)?.value);
    const named = listOf(Reflect.getOwnMetadata(key, owner, method)) as readonly Metadata[Key][];
    return [...kept, ...named.filter((metadata) => !kept.includes(metadata))].map((metadata) => ({
      method,
      metadata,
    }));
  });
