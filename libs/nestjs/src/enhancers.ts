/** Nest applies guards, interceptors, pipes and filters only to its own kinds of handler, such as routes. */
import {
  EXCEPTION_FILTERS_METADATA,
  GUARDS_METADATA,
  INTERCEPTORS_METADATA,
  PATH_METADATA,
  PIPES_METADATA,
  ROUTE_ARGS_METADATA,
} from '@nestjs/common/constants';
import { listAt, memberOf, methodNamesOf } from './marks.js';

/** The keys under which Nest's decorators keep their arguments. */
const decoratorsByKey = {
  [GUARDS_METADATA]: '@UseGuards',
  [INTERCEPTORS_METADATA]: '@UseInterceptors',
  [PIPES_METADATA]: '@UsePipes',
  [EXCEPTION_FILTERS_METADATA]: '@UseFilters',
};

type Parameters = Readonly<
  Record<string, { readonly pipes?: readonly unknown[]; readonly schema?: unknown }>
>;

const decoratorsOf = (target: unknown): string[] =>
  Object.entries(decoratorsByKey)
    .filter(([key]) => listAt(key, target).length > 0)
    .map(([, decorator]) => decorator);

/** The `schema` of a parameter counts, because only a pipe applies it. */
const hasParameterPipe = (type: object, method: string): boolean =>
  Object.values((Reflect.getMetadata(ROUTE_ARGS_METADATA, type, method) ?? {}) as Parameters).some(
    ({ pipes = [], schema }) => pipes.length > 0 || schema !== undefined,
  );

/** A guard or a pipe that does not run would let a task through unchecked. */
const checks = new Set(['@UseGuards', '@UsePipes', 'the pipe or schema of a parameter']);

const metadataKeysOf = (prototype: object, method: string): string[] => {
  const member = memberOf(prototype, method);
  if (typeof member !== 'function') return [];
  return [Reflect.getMetadataKeys(member), Reflect.getMetadataKeys(prototype, method)].flat().map(String);
};

/** Whether a method is also a route, a resolver, or a handler of a gateway or a microservice. */
const isServedByNest = (prototype: object, method: string): boolean =>
  metadataKeysOf(prototype, method).some(
    (key) => key === PATH_METADATA || /^(graphql:|websockets:|microservices:)/.test(key),
  );

/** Any library can give its own kind of handler the enhancers of the class, so any decorator on another method counts. */
const mayServeOthers = (prototype: object, methods: readonly string[]): boolean =>
  methodNamesOf(prototype).some((method) =>
    methods.includes(method)
      ? isServedByNest(prototype, method)
      : metadataKeysOf(prototype, method).some((key) => !key.startsWith('design:')),
  );

/**
 * Finds the decorators without effect on a processor's class and on these methods. Throws for a guard or a pipe that
 * can only be meant for the worker, and returns a warning for each of the others.
 */
export const checkEnhancers = (
  type: { readonly name: string; readonly prototype: object },
  methods: readonly string[],
): string[] =>
  [
    { place: type.name, ignored: decoratorsOf(type), isShared: mayServeOthers(type.prototype, methods) },
    ...[...new Set(methods)].map((method) => ({
      place: `${type.name}.${method}`,
      ignored: [
        ...decoratorsOf(memberOf(type.prototype, method)),
        ...(hasParameterPipe(type, method) ? ['the pipe or schema of a parameter'] : []),
      ],
      isShared: isServedByNest(type.prototype, method),
    })),
  ]
    .filter(({ ignored }) => ignored.length > 0)
    .map(({ place, ignored, isShared }) => {
      const found = `${ignored.join(' and ')} on ${place}. To wrap a handler, use the option "middleware" of @Processor.`;
      if (!isShared && ignored.some((one) => checks.has(one)))
        throw new Error(`A worker cannot apply ${found}`);
      return `The worker ignores ${found}`;
    });
