import { setTimeout as delay } from 'node:timers/promises';
import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import { ModuleRef, ModulesContainer } from '@nestjs/core';
import { SpoolClient, SpoolProblem, SpoolTimeoutError } from '@spool/client';
import { afterBootstrap } from './bootstrap.js';
import { loggerOf } from './logger.js';
import { optionsToken, type SpoolModuleOptions } from './module-options.js';

/** How long an outage of Spool holds up the application's start. */
const startWaitMs = 5_000;
const retryDelayMs = 1_000;

/** The client for declarations. A change goes to Nest's log, unless the module has a `logger`. */
export const declaringClient = (client: SpoolClient, options?: SpoolModuleOptions): SpoolClient =>
  client.child({
    logger: (options && 'logger' in options ? options.logger : undefined) ?? loggerOf('SpoolDeclarations'),
  });

/** Applies the option `declare` at the start. If Spool is down, the application starts, and this keeps trying. */
@Injectable()
export class SpoolDeclarations implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy {
  readonly #logger = loggerOf('SpoolDeclarations');
  readonly #stopping = new AbortController();
  readonly #waiting: (() => void)[] = [];
  #problem: string | null = null;
  #retrying: Promise<void> | undefined;

  constructor(
    @Inject(optionsToken) private readonly options: SpoolModuleOptions,
    @Inject(SpoolClient) private readonly client: SpoolClient,
    @Inject(ModuleRef) private readonly moduleRef: ModuleRef,
  ) {}

  /** Why the declarations are not applied yet; null once they are. */
  get problem(): string | null {
    return this.#problem;
  }

  /** Acts now, or as soon as the declared queues exist. */
  whenApplied(act: () => void): void {
    if (this.#problem === null) act();
    else this.#waiting.push(act);
  }

  async onModuleInit(): Promise<void> {
    try {
      await this.#apply({ timeoutMs: startWaitMs });
    } catch (error) {
      // Only Spool's own refusal fails the start. A gateway may answer anything while Spool is away.
      const isFromGateway = error instanceof SpoolProblem && error.code === 'unexpected_answer';
      if (!(error instanceof SpoolTimeoutError) && !isFromGateway) throw error;
      this.#note(error);
    }
  }

  /** The retries begin only when the start has succeeded, because they would keep a failed process alive. */
  async onApplicationBootstrap(): Promise<void> {
    if (this.#problem === null) return;
    const start = async () => void (this.#retrying = this.#retry());
    const modules = this.moduleRef.get(ModulesContainer, { strict: false });
    if (!afterBootstrap(modules, { start, onFailure: () => this.onModuleDestroy() })) await start();
  }

  async onModuleDestroy(): Promise<void> {
    this.#stopping.abort();
    await this.#retrying;
  }

  async #apply(limit: { readonly timeoutMs?: number } = {}): Promise<void> {
    const { declare } = this.options;
    if (declare !== undefined)
      await declaringClient(this.client, this.options).declare(declare, {
        ...limit,
        signal: this.#stopping.signal,
      });
  }

  async #retry(): Promise<void> {
    const { signal } = this.#stopping;
    while (this.#problem !== null && !signal.aborted) {
      try {
        await this.#apply();
        this.#problem = null;
      } catch (error) {
        if (signal.aborted) return;
        this.#note(error);
        await delay(retryDelayMs, undefined, { signal }).catch(() => undefined);
      }
    }
    if (signal.aborted) return;
    this.#logger.info({}, 'The declared queues and schedules are applied.');
    for (const act of this.#waiting.splice(0)) act();
  }

  #note(error: unknown): void {
    const cause = error instanceof SpoolTimeoutError ? 'Spool does not respond.' : String(error);
    const problem = `The declared queues and schedules are not applied yet. ${cause}`;
    if (problem !== this.#problem) this.#logger.error({ err: error }, problem);
    this.#problem = problem;
  }
}
