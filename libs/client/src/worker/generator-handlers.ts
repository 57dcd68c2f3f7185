/**
 * Detects a handler that is a generator function and was never iterated. Such a handler runs none of its code unless
 * something, such as middleware, iterates it.
 */
import { builtInClassOf, isRecord } from '../json.js';

class UnstartedHandlerError extends TypeError {
  override readonly name: string = 'LAZY_RESULT';

  constructor() {
    super(
      'The handler is a generator function, which nothing iterates. Do the work in an async function instead.',
    );
  }
}

const unstarted = new WeakSet<object>();

/** Wraps a generator function, to learn whether its generator starts. Returns any other handler as it is. */
export const watchingGenerator = <Task extends object>(handle: (task: Task) => unknown): typeof handle => {
  if (!builtInClassOf(handle).endsWith('GeneratorFunction')) return handle;
  return function (this: unknown, task) {
    const generator = handle.call(this, task);
    const next = isRecord(generator) ? generator['next'] : undefined;
    // The result may not be a generator after all, because a proxy around the function can return anything.
    if (typeof next !== 'function' || !isRecord(generator)) return generator;
    unstarted.add(task);
    return Object.defineProperty(generator, 'next', {
      value: (sent: unknown): unknown => {
        unstarted.delete(task);
        return next.call(generator, sent);
      },
    });
  };
};

/** Throws if the handler of a task is a generator function that has not started. */
export const assertHandlerStarted = (task: object): void => {
  if (unstarted.has(task)) throw new UnstartedHandlerError();
};
