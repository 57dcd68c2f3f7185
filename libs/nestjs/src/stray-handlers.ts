import { markedMethodsOf } from './marks.js';

interface Class {
  readonly name: string;
  readonly prototype?: object;
}

const decoratorsByKey = [
  ['spool:task', '@OnTask'],
  ['spool:event', '@OnWorkerEvent'],
] as const;

const handlersOf = ({ prototype }: Class) =>
  decoratorsByKey.flatMap(([key, decorator]) =>
    prototype === undefined
      ? []
      : markedMethodsOf(key, prototype).map((marked) => ({ decorator, ...marked })),
  );

/**
 * Throws if a class has a handler or a listener that no worker would call. A class can be a provider in its own right,
 * while a processor extends it or has its methods from a mixin.
 */
export const refuseStrayHandlers = (classes: Iterable<Class>, processors: readonly Class[]): void => {
  const served = new Set(processors.flatMap(handlersOf).map(({ metadata }) => metadata));
  for (const type of classes) {
    const stray = handlersOf(type).find(({ metadata }) => !served.has(metadata));
    if (stray === undefined || processors.some((one) => Object.prototype.isPrototypeOf.call(type, one)))
      continue;
    throw new Error(
      `No worker would call ${type.name}.${stray.method}, which has ${stray.decorator}. Mark the class with @Processor(queue), and list it in the "providers" of a module.`,
    );
  }
};
