import type { OnApplicationBootstrap } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import type { SpoolClient } from '@spool/client';

/** The module whose hooks Nest calls last at the start, and first at the shutdown. */
const lastModuleOf = (modules: ModulesContainer) =>
  [...modules.values()].sort((left, right) => right.distance - left.distance).at(-1);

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

/**
 * Calls `act` when the shutdown begins. A global module gets its own `onModuleDestroy` only after those of the
 * application have ended, so this adds a provider to the module that comes first.
 */
export const beforeShutdown = (modules: ModulesContainer, act: () => void): void => {
  const last = lastModuleOf(modules);
  if (last === undefined) return;
  const provide = Symbol('SpoolShutdown');
  last.addProvider({ provide, useValue: { onModuleDestroy: act } });
  // Within a module, NestJS 12 destroys the highest level first.
  Reflect.set(last.getProviderByKey(provide), 'hierarchyLevel', Number.MAX_SAFE_INTEGER);
};

/** Calls `start` before the client waits for a task: a hook that awaits a result would else wait for ever. Returns the undoing. */
export const beforeWaits = ({ tasks }: SpoolClient, start: () => Promise<void>): (() => void) => {
  const waitFor = tasks.waitFor.bind(tasks);
  tasks.waitFor = (...parameters) => start().then(() => waitFor(...parameters));
  return () => void (tasks.waitFor = waitFor);
};
