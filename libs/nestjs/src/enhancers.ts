/** Nest applies guards, interceptors, pipes and filters only to its own kinds of handler, such as routes. */
import { listAt, memberOf } from './marks.js';

/** The keys under which Nest's decorators keep their arguments. */
const decoratorsByKey = {
  __guards__: '@UseGuards',
  __interceptors__: '@UseInterceptors',
  __pipes__: '@UsePipes',
  __exceptionFilters__: '@UseFilters',
};

type Parameters = Readonly<Record<string, { readonly pipes?: readonly unknown[] }>>;

const decoratorsOf = (target: unknown): string[] =>
  Object.entries(decoratorsByKey)
    .filter(([key]) => listAt(key, target).length > 0)
    .map(([, decorator]) => decorator);

const hasParameterPipe = (type: object, method: string): boolean =>
  Object.values((Reflect.getMetadata('__routeArguments__', type, method) ?? {}) as Parameters).some(
    ({ pipes = [] }) => pipes.length > 0,
  );

/** A warning for a processor's class, and for each of these methods, that has a decorator without effect. */
export const enhancerWarningsOf = (
  type: { readonly name: string; readonly prototype: object },
  methods: readonly string[],
): string[] =>
  [
    { place: type.name, ignored: decoratorsOf(type) },
    ...[...new Set(methods)].map((method) => ({
      place: `${type.name}.${method}`,
      ignored: [
        ...decoratorsOf(memberOf(type.prototype, method)),
        ...(hasParameterPipe(type, method) ? ['the pipe of a parameter'] : []),
      ],
    })),
  ]
    .filter(({ ignored }) => ignored.length > 0)
    .map(
      ({ place, ignored }) =>
        `The worker ignores ${ignored.join(' and ')} on ${place}. To wrap a handler, use the option "middleware" of @Processor.`,
    );
