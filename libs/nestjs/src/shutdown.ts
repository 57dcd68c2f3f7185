import { Inject, Module, type OnModuleDestroy } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';

/**
 * Acts before every other hook of the shutdown. Nest destroys the modules by rising distance from the root, and awaits
 * each before the next. The global `SpoolModule` comes after the application's modules, so this one goes before the root.
 */
@Module({})
export class SpoolShutdownModule implements OnModuleDestroy {
  act: (() => Promise<void>) | null = null;

  constructor(@Inject(ModulesContainer) modules: ModulesContainer) {
    for (const module of modules.values()) if (module.metatype === SpoolShutdownModule) module.distance = -1;
  }

  async onModuleDestroy(): Promise<void> {
    await this.act?.();
  }
}
