/** Module hooks with which Node loads the TypeScript sources of the repository. */
import { existsSync, readFileSync } from 'node:fs';
import { type LoadHookSync, registerHooks, type ResolveHookSync } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync, type Options } from '@swc/core';

export const swcOptions: Options = {
  jsc: {
    parser: { syntax: 'typescript', decorators: true },
    transform: { legacyDecorator: true, decoratorMetadata: true, useDefineForClassFields: false },
    target: 'esnext',
  },
  module: { type: 'es6' },
};

const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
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
};

const load: LoadHookSync = (url, context, nextLoad) => {
  if (!new URL(url).pathname.endsWith('.ts')) return nextLoad(url, context);
  const filename = fileURLToPath(url);
  const { code } = transformSync(readFileSync(filename, 'utf8'), {
    ...swcOptions,
    filename,
    sourceMaps: 'inline',
  });
  return { format: 'module', source: code, shortCircuit: true };
};

export const registerSourceHooks = () => registerHooks({ resolve, load });
