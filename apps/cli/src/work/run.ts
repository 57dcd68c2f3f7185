import { setTimeout as wait } from 'node:timers/promises';
import {
  SpoolProblem,
  Worker,
  type LogFields,
  type Logger,
  type SpoolClient,
  type WorkerMetric,
} from '@spool/client';
import { counted } from '@spool/contracts';
import type { CommandContext } from '../context.js';
import { CommandError, errorReportOf, exitCodes, isForeignAnswer, messageOf, usageError } from '../errors.js';
import type { NumberOptions } from '../exact-numbers.js';
import { ShellCommands } from './shell-commands.js';
import { Watchdog } from './watchdog.js';

/** The options of commands that dequeue. */
export interface DequeueOptions {
  readonly type?: string[];
  readonly worker?: string;
}

interface RunOptions extends DequeueOptions, NumberOptions {
  readonly exec: string;
  readonly concurrency: number;
  readonly lookahead?: number;
  readonly timeout?: number;
  readonly once?: true;
  readonly untilEmpty?: true;
}

/** The shortest wait of a worker. After each wait in vain, --until-empty looks for ready tasks. */
const untilEmptyWaitMs = 1_000;
/** How long no task must come before --until-empty ends, where the key may not list the ready ones. */
const quietMs = 5_000;
const lookEveryMs = 50;
const releaseTimeoutMs = 2_000;

type TaskQuery = NonNullable<Parameters<SpoolClient['tasks']['list']>[0]>;

/** One run of `spool work --exec`. */
class WorkRun {
  readonly #watchdog = new Watchdog();
  readonly #commands: ShellCommands;
  readonly #worker: Worker;
  /** The ids of the tasks that were taken, and whose outcome Spool has not confirmed. */
  readonly #unsettled = new Set<string>();
  /** The ids of the tasks whose outcome did not reach Spool. */
  readonly #undelivered: string[] = [];
  #settled = 0;
  #released = 0;
  #taken = 0;
  /** The time that dequeues have waited since the last task; null while none has come back empty. */
  #waitedInVainMs: number | null = null;
  #mayList = true;
  #isStarted = false;
  #startFailure: Error | null = null;
  #isFinished = false;
  readonly #end = new AbortController();

  constructor(
    private readonly context: CommandContext,
    private readonly queue: string,
    private readonly options: RunOptions,
  ) {
    this.#commands = new ShellCommands(options.exec, this.#watchdog, options);
    this.#worker = this.#makeWorker();
    this.#listen();
  }

  async run(): Promise<void> {
    const { signal, output } = this.context;
    const { ending } = output.terminal;
    const { once, untilEmpty } = this.options;
    const hasEnd = once === true || untilEmpty === true;
    ending.describe = () => this.#describe();
    ending.onForced = () => this.#killAndRelease();
    const stopped = new Promise<void>((resolve) =>
      this.#end.signal.addEventListener('abort', () => resolve(this.#worker.stop())),
    );
    signal.addEventListener('abort', () => this.#end.abort());
    // A run with an end goes on to it without its output.
    if (!hasEnd) ending.outputLost.addEventListener('abort', () => this.#end.abort());
    try {
      await this.#worker.start();
      this.#isStarted = true;
      if (this.#startFailure !== null) throw this.#startFailure;
      if (untilEmpty === true) await this.#stopWhenEmpty();
      await stopped;
    } finally {
      await this.#worker.stop();
      this.#watchdog.end();
    }
    if (this.#undelivered.length > 0) throw new CommandError(this.#describe(), exitCodes.unreachable);
    if (hasEnd && !this.#isFinished)
      throw new CommandError(`Interrupted.\n${this.#describe()}`, exitCodes.interrupted);
    if (!hasEnd && !signal.aborted)
      throw new CommandError(`${ending.outputFailure}\n${this.#describe()}`, exitCodes.refused);
  }

  #makeWorker(): Worker {
    const { type: types, concurrency, lookahead, timeout, worker, untilEmpty } = this.options;
    if (timeout === 0) throw usageError('--timeout must be longer than 0. Leave it out for no limit.');
    const { handle } = this.#commands;
    try {
      return new Worker({
        client: this.context.clientWith(this.#watchdog.middleware),
        queue: this.queue,
        concurrency,
        prefetch: 0,
        handlers: types === undefined ? handle : Object.fromEntries(types.map((type) => [type, handle])),
        onMetric: (metric) => this.#measure(metric),
        logger: this.#loggerOfProblems(),
        ...(untilEmpty === true ? { waitMs: untilEmptyWaitMs } : {}),
        ...(lookahead === undefined ? {} : { lookahead }),
        ...(timeout === undefined ? {} : { timeoutMs: timeout }),
        ...(worker === undefined ? {} : { workerId: worker }),
      });
    } catch (error) {
      throw usageError(messageOf(error).replace(/"(concurrency|lookahead)"/, '--$1'));
    }
  }

  #measure(metric: WorkerMetric): void {
    if (metric.name === 'keepalive') this.#watchdog.extend();
    if ((metric.name === 'poll' || metric.name === 'exchange') && metric.asked > 0 && metric.taken === 0)
      this.#waitedInVainMs = (this.#waitedInVainMs ?? 0) + metric.durationMs;
  }

  /** Prints the start and the end of an outage. The listeners print the lines about single tasks. */
  #loggerOfProblems(): Logger {
    const print = (fields: LogFields, message: string): void => {
      if (!('taskId' in fields) && this.#startFailure === null) this.context.output.problem(message);
    };
    return { debug: print, info: print, warn: print, error: print };
  }

  #listen(): void {
    const worker = this.#worker;
    const { output } = this.context;
    const print = (id: string, outcome: string) => {
      this.#unsettled.delete(id);
      return output.isJson ? output.jsonLine({ id, outcome }) : output.line(`${id} ${outcome}`);
    };
    worker.on('taken', ({ tasks }) => {
      for (const { id } of tasks) this.#unsettled.add(id);
      this.#taken += tasks.length;
      this.#waitedInVainMs = null;
    });
    worker.on('settled', ({ task, outcome }) => {
      if (outcome === 'released') this.#released += 1;
      else this.#settled += 1;
      return print(task.id, outcome);
    });
    worker.on('leaseLost', ({ task, loss }) => {
      const isLast = this.#end.signal.aborted || this.options.once === true;
      if (isLast && loss !== 'refused') this.#undelivered.push(task.id);
      return print(task.id, 'lost');
    });
    worker.on('failed', ({ task, error }) => output.problem(`Task ${task.id}: ${error.message}`));
    worker.on('overdue', ({ task }) => output.problem(`The command of task ${task.id} has not stopped yet.`));
    worker.on('error', ({ error }) => {
      if (this.#isStarted || !isForeignAnswer(error)) return;
      // At the start this is a wrong address, and no outage to wait for.
      this.#startFailure = error;
      this.#end.abort();
    });
    if (this.options.once === true)
      for (const end of ['completed', 'failed', 'leaseLost'] as const) worker.on(end, () => this.#finish());
  }

  #finish(): void {
    this.#isFinished = true;
    this.#end.abort();
  }

  /** An empty dequeue does not show that no task is ready: a limit or a breaker may hold tasks back. */
  async #stopWhenEmpty(): Promise<void> {
    let lookedAt = '';
    while (!this.#end.signal.aborted) {
      const state = `${this.#taken} ${this.#waitedInVainMs}`;
      if (this.#unsettled.size === 0 && this.#waitedInVainMs !== null && state !== lookedAt) {
        lookedAt = state;
        const taken = this.#taken;
        if ((await this.#isEmpty()) && taken === this.#taken) return this.#finish();
      }
      await wait(lookEveryMs);
    }
  }

  async #isEmpty(): Promise<boolean> {
    const { queue, options } = this;
    if (!this.#mayList) return (this.#waitedInVainMs ?? 0) >= quietMs;
    const types = options.type === undefined || options.type.includes('*') ? [undefined] : options.type;
    try {
      for (const type of types) if (await this.#hasTask({ queue, type, phase: 'ready' })) return false;
      // The response of a dequeue may be on its way. Several workers may have the same --worker, so that wait is bounded.
      if ((this.#waitedInVainMs ?? 0) >= quietMs && options.worker !== undefined) return true;
      return !(await this.#hasTask({ queue, workerId: this.#worker.workerId }));
    } catch (error) {
      if (error instanceof SpoolProblem && error.code === 'forbidden') {
        this.#mayList = false;
        this.context.output.warning(
          `Without the scope read, --until-empty stops after ${quietMs / 1_000} s without a task, even if tasks are waiting for a limit.`,
        );
      } else if (!this.#end.signal.aborted && errorReportOf(error)?.exitCode !== exitCodes.unreachable)
        throw error;
      return false;
    }
  }

  async #hasTask(query: TaskQuery): Promise<boolean> {
    const tasks = this.context.client.tasks.list({ ...query, limit: 1 }, { signal: this.#end.signal });
    return (await tasks[Symbol.asyncIterator]().next()).done !== true;
  }

  async #killAndRelease(): Promise<void> {
    const items = this.#commands.kill().map(({ id, leaseToken }) => ({ id, leaseToken }));
    if (items.length === 0) return;
    const { results } = await this.context.client.tasks
      .releaseBatch(items, { timeoutMs: releaseTimeoutMs })
      .catch(() => ({ results: [] }));
    for (const { id, status } of results)
      if (status === 'ok' && this.#unsettled.delete(id)) this.#released += 1;
  }

  #describe(): string {
    const open = [...this.#undelivered, ...this.#unsettled];
    return [
      `Settled: ${counted(this.#settled, 'task')}.`,
      ...(this.#released === 0 ? [] : [`Released: ${counted(this.#released, 'task')}.`]),
      ...(open.length === 0
        ? []
        : [`These tasks were not settled, so their leases will lapse: ${open.join(', ')}.`]),
      'Run the command again to continue.',
    ].join(' ');
  }
}

/** Runs a shell command for each task of a queue. Throws a CommandError if it ends before its work does. */
export const runWorker = async (
  context: CommandContext,
  queue: string,
  options: RunOptions,
): Promise<void> => {
  context.signal.throwIfAborted();
  await new WorkRun(context, queue, options).run();
};
