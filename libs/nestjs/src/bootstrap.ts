import type { OnApplicationBootstrap } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { SpoolShutdownModule } from './shutdown.js';

/**
 * The module after whose hooks the start is complete. That is the root, unless the root is global: Nest then calls it
 * early, and only `SpoolShutdownModule` is sure to come last.
 */
const lastModuleOf = (modules: ModulesContainer) => {
  // Nest's own core module is the first.
  const [, root] = modules.values();
  if (root?.isGlobal === false) return root;
  return [...modules.values()].find(({ metatype }) => metatype === SpoolShutdownModule);
};

/**
 * Calls `start` after every other `onApplicationBootstrap`, as a part of the application's start. Nest has no hook for
 * that: it calls the modules by falling distance from the root, and the class of each module after its providers.
 * Returns false if the last module is not static, so that Nest does not call it.
 */
export const afterBootstrap = (
  modules: ModulesContainer,
  { start, onFailure }: Record<'start' | 'onFailure', () => Promise<void>>,
): boolean => {
  const last = lastModuleOf(modules);
  const host = last?.getProviderByKey<Partial<OnApplicationBootstrap>>(last.metatype);
  if (host?.isDependencyTreeStatic() !== true) return false;
  const own = host.instance.onApplicationBootstrap?.bind(host.instance);
  host.instance.onApplicationBootstrap = async () => {
    try {
      await own?.();
    } catch (error) {
      await onFailure();
      throw error;
    }
    await start();
  };
  return true;
};
