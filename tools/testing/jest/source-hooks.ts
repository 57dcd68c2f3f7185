/** Module hooks with which Node loads the TypeScript sources of the repository. */
import { existsSync, readFileSync } from 'node:fs';
import nodeModule from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from '@swc/core';

/** @type {import('@swc/core').Options} */
export const swcOptions = {
  jsc: {
    parser: { syntax: 'typescript', decorators: true },
    transform: { legacyDecorator: true, decoratorMetadata: true, useDefineForClassFields: false },
    target: 'es2022',
  },
  module: { type: 'es6' },
};

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, nextResolve) {
  // The hooks of `registerHooks` also see `require`, which loads only built packages.
  if (context.conditions.includes('require')) return nextResolve(specifier, context);
  if (specifier === '@jest/globals')
    return { url: new URL('shared-runtime.ts', import.meta.url).href, shortCircuit: true };
  // The command line's package has no `exports` that could name the sources of its tests.
  if (specifier.startsWith('@spool/cli/test/')) return nextResolve(specifier.replace(/js$/, 'ts'));
  if (
    specifier.startsWith('.') &&
    specifier.endsWith('.js') &&
    !context.parentURL?.includes('/node_modules/')
  ) {
    const source = new URL(specifier.replace(/js$/, 'ts'), context.parentURL);
    if (existsSync(source)) return { url: source.href, shortCircuit: true };
  }
  return nextResolve(specifier, { conditions: ['@spool/source', ...context.conditions] });
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  if (!new URL(url).pathname.endsWith('.ts')) return nextLoad(url, context);
  const filename = fileURLToPath(url);
  const { code } = transformSync(readFileSync(filename, 'utf8'), {
    ...swcOptions,
    filename,
    sourceMaps: 'inline',
  });
  return { format: 'module', source: code, shortCircuit: true };
}

/** Node 26 warns of `register`. Its successor is missing in Node 20, and early versions of it break CommonJS. */
export function registerSourceHooks() {
  if (Number.parseInt(process.versions.node, 10) < 26) return nodeModule.register(import.meta.url);
  /** @type {unknown} */
  const withSuccessor = nodeModule;
  /** @type {{ registerHooks: (hooks: object) => unknown }} */ (withSuccessor).registerHooks({
    resolve,
    load,
  });
}
