import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
  type Provider,
} from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { SpoolClient, type Logger } from '@spool/client';
import { Outbox, type OutboxDriver, type OutboxRelay } from '@spool/client/outbox';
import { afterBootstrap } from './bootstrap.js';
import { SpoolDeclarations } from './declarations.js';
import { refusalOfKey } from './key-check.js';
import { loggerOf } from './logger.js';
import { optionsToken, type SpoolModuleOptions } from './module-options.js';

/**
 * Inject this to enqueue tasks in a transaction of your own database. It needs the module's option `outbox`. With
 * TypeORM, a transaction is its `EntityManager` or its `QueryRunner`.
 *
 * @see `docs/guides/outbox.md`
 */
export abstract class SpoolOutbox<Transaction = object> extends Outbox<Transaction> {}

const refuse = (): Promise<never> =>
  Promise.reject(new Error('SpoolOutbox has no database: pass the option "outbox" to SpoolModule.'));

/** Nest fixes a module's providers before `forRootAsync` has its options, so the outbox exists without the option too. */
const missingDriver: OutboxDriver<object> = { dialect: 'mysql', read: refuse, write: refuse };

export const outboxProvider: Provider = {
  provide: SpoolOutbox,
  inject: [optionsToken],
  useFactory: async ({ outbox: options = { driver: missingDriver } }: SpoolModuleOptions) => {
    if ('enqueue' in options) return options;
    if (typeof options.driver?.write !== 'function')
      throw new TypeError('"outbox" needs a "driver", such as typeOrmDriver(dataSource).');
    const outbox = new Outbox(options.driver, options);
    // PostgreSQL refuses one of two replicas that create the table at once. Its second try finds the table.
    if (options.createTable === true) await outbox.createTable().catch(() => outbox.createTable());
    return outbox;
  },
};

/** An existing outbox gets a relay too, unless it is a mock that has none. */
const relaySettingOf = (options: SpoolModuleOptions['outbox']) => {
  if (options === undefined) return false;
  return 'enqueue' in options ? typeof options.relay === 'function' : (options.relay ?? true);
};

/** Runs the relay from the end of the application's start until its shutdown begins, while the database is still open. */
@Injectable()
export class SpoolRelay implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #relay: OutboxRelay | undefined;
  readonly #logger: Logger;
  readonly #stopping = new AbortController();

  constructor(
    @Inject(optionsToken) { outbox: options }: SpoolModuleOptions,
    @Inject(SpoolOutbox) outbox: SpoolOutbox,
    @Inject(SpoolClient) private readonly client: SpoolClient,
    @Inject(ModuleRef) private readonly moduleRef: ModuleRef,
  ) {
    const relay = relaySettingOf(options);
    const relayOptions = typeof relay === 'boolean' ? {} : relay;
    this.#logger = relayOptions.logger ?? loggerOf('SpoolRelay');
    if (relay !== false) this.#relay = outbox.relay({ ...relayOptions, logger: this.#logger, client });
  }

  async onApplicationBootstrap(): Promise<void> {
    const relay = this.#relay;
    if (relay === undefined) return;
    // Spool would refuse the rows of a queue that is not declared yet, and their threads would wait.
    const start = async () =>
      this.moduleRef.get(SpoolDeclarations).whenApplied(() => {
        relay.start();
        void this.#checkKey();
      });
    const modules = this.moduleRef.get(ModulesContainer, { strict: false });
    if (!afterBootstrap(modules, { start, onFailure: () => this.#stop() })) await start();
  }

  async onModuleDestroy(): Promise<void> {
    // Otherwise declarations that succeed during the shutdown would start the stopped relay.
    await this.moduleRef.get(SpoolDeclarations).onModuleDestroy();
    await this.#stop();
  }

  async #stop(): Promise<void> {
    this.#stopping.abort();
    await this.#relay?.stop();
  }

  /** Without this check, a wrong key would show only with the first row. */
  async #checkKey(): Promise<void> {
    const refusal = await refusalOfKey(this.client, this.#stopping.signal);
    if (refusal === null) return;
    const message = `The outbox relay needs an API key with the scope "enqueue", so its tasks will wait in the outbox. ${refusal.detail}`;
    this.#logger.warn({ code: refusal.code }, message);
  }
}
