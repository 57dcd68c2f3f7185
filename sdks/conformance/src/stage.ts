import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type NewTask, type SpoolClient, SpoolTimeoutError, type TaskDetail } from '@spool/client';
import { readTestSeed } from '@spool/test-bed/machine.js';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { type Order, orderType } from './contract.js';
import type { Installation } from './installation.js';
import { type Command, Program } from './program.js';
import { FaultyProxy } from './proxy.js';
import { Referee, type Run } from './referee.js';
import { Transcript } from './transcript.js';

export interface Case {
  /** Also the name of its queue. */
  readonly name: string;
  readonly rule: string;
  /** Where the manual states the rule, below docs/reference. */
  readonly source: string;
  readonly mode?: 'produce';
  readonly slots?: number;
  readonly graceMs?: number;
  readonly queue?: {
    readonly keepaliveTimeoutMs?: number;
    readonly maxRunMs?: number;
    readonly maxAttempts?: number;
  };
  /** Set if it kills or freezes Spool. */
  readonly hasOwnSpool?: true;
  run(stage: Stage): Promise<void>;
}

export interface Surroundings {
  readonly command: Command;
  readonly directory: string;
  readonly signal?: AbortSignal;
}

/** For cases that wait for the end of a lease. The margin of a worker is then still about a second. */
export const shortLease = { keepaliveTimeoutMs: 6_000 };
/** A wait ends after this time only if the program is wrong. */
const patienceMs = 30_000;
/** For starts and exits of processes, and for a dequeue that a worker lets finish. */
export const longPatienceMs = 120_000;
const defaultSlots = 4;

export function check(holds: boolean, finding: string): asserts holds {
  if (!holds) throw new Error(finding);
}

/** What one case works with: a queue, a key, a proxy and the program. */
export class Stage {
  readonly transcript = new Transcript();
  readonly referee: Referee;
  readonly proxy: FaultyProxy;
  readonly queue: string;
  /** Set by a case in which the program is allowed to end. */
  mayExit = false;
  keyId = '';
  readonly #programs: Program[] = [];
  readonly #generator = xoroshiro128plus(readTestSeed());
  #environment: Record<string, string> = {};

  constructor(
    private readonly tested: Case,
    readonly spool: Installation,
    private readonly surroundings: Surroundings,
  ) {
    this.queue = tested.name;
    this.referee = new Referee(tested.slots ?? defaultSlots);
    this.proxy = new FaultyProxy(
      () => spool.replica.url,
      {
        onRequest: (request) => {
          this.#read();
          this.referee.onRequest(request);
        },
        onReply: (reply) => this.referee.onReply(reply),
      },
      this.transcript,
    );
  }

  get client(): SpoolClient {
    return this.spool.client;
  }

  /** The process that started last. */
  get program(): Program {
    const program = this.#programs.at(-1);
    check(program !== undefined, 'No program has started.');
    return program;
  }

  /** Starts the program, and gives it a first task, so that loading its code uses up no lease of the case. */
  async open(): Promise<void> {
    const { mode = 'work', slots = defaultSlots, graceMs = longPatienceMs, queue } = this.tested;
    const backoff = { type: 'fixed', initialMs: 0 } as const;
    await this.client.queues.put(this.queue, {
      keepaliveTimeoutMs: 15_000,
      maxAttempts: 1,
      threadScope: 'queue',
      backoff,
      ...queue,
    });
    const { id, key } = await this.client.apiKeys.create({
      name: this.queue,
      scopes: ['enqueue', mode === 'work' ? 'work' : 'read'],
    });
    this.keyId = id;
    this.#environment = {
      SPOOL_URL: await this.proxy.listen(),
      SPOOL_API_KEY: key,
      SPOOL_QUEUE: this.queue,
      CONFORMANCE_MODE: mode,
      CONFORMANCE_SLOTS: String(slots),
      CONFORMANCE_GRACE_MS: String(graceMs),
    };
    this.startProgram();
    if (mode === 'produce') {
      const answer = await this.ask('enqueue {}', longPatienceMs);
      check(answer.startsWith('enqueued '), `The first enqueue, without any fault, gave "${answer}".`);
      return;
    }
    const first = await this.enqueue({}, { maxAttempts: 10 });
    await this.until(
      'the lines "start" and "end" of a first task',
      () => this.runsOf(first).some(({ hasEnded }) => hasEnded),
      longPatienceMs,
    );
    await this.completed(first);
  }

  startProgram(): Program {
    const number = this.#programs.length;
    this.#programs.push(
      new Program({
        command: this.surroundings.command,
        environment: this.#environment,
        outputFile: this.#newFile(),
        transcript: this.transcript,
        onLine: (line) => this.referee.onLine(number, line),
      }),
    );
    return this.program;
  }

  async close(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.kill()));
    this.proxy.close();
  }

  /** Throws if a rule that holds in every case is broken. */
  checkRules(): void {
    this.surroundings.signal?.throwIfAborted();
    this.#read();
    const { violation } = this.referee;
    if (violation !== null) throw new Error(violation);
    check(
      this.mayExit || this.program.ending === null,
      `The program ended by itself (${this.program.ending}).`,
    );
  }

  async until<Found>(
    awaited: string,
    look: () => Found | false | undefined | Promise<Found | false | undefined>,
    withinMs = patienceMs,
  ): Promise<Found> {
    const deadlineMs = performance.now() + withinMs;
    for (let pauseMs = 10; ; pauseMs = Math.min(pauseMs * 1.5, 200)) {
      const isLastLook = performance.now() > deadlineMs;
      this.checkRules();
      const found = await look();
      if (found !== false && found !== undefined) return found;
      check(!isLastLook, `Waited ${withinMs / 1_000} s in vain for ${awaited}.`);
      await sleep(pauseMs);
    }
  }

  /** A file that handlers wait for, so that the case decides when they end. */
  gate(): { readonly file: string; open(): void } {
    const file = this.#newFile();
    return {
      file,
      open: () => {
        this.note(`creates ${file}`);
        writeFileSync(file, '');
      },
    };
  }

  /** A whole number from `from` to `to`, both included. The same seed gives a case the same numbers. */
  draw(from: number, to: number): number {
    return uniformInt(this.#generator, from, to);
  }

  note(action: string): void {
    this.#read();
    this.transcript.add('suite', action);
  }

  async enqueue(payload: Order, options: Omit<NewTask, 'payload'> = {}): Promise<string> {
    const { id } = await this.client.tasks.enqueue<unknown>(this.queue, {
      type: orderType,
      payload,
      ...options,
    });
    this.note(`has enqueued task ${id}: ${JSON.stringify(payload)}`);
    return id;
  }

  /** Enqueues a task, and waits until its handler runs. */
  async begin(payload: Order, options: Omit<NewTask, 'payload'> = {}): Promise<Run> {
    const id = await this.enqueue(payload, options);
    return this.until(`the start of task ${id}`, () => this.runsOf(id)[0]);
  }

  runsOf(id: string): Run[] {
    this.#read();
    return [...this.referee.runs.values()].filter((run) => run.id === id);
  }

  async stopped(run: Run): Promise<void> {
    await this.until(`the worker to stop the handler of task ${run.id}`, () => run.isStopped);
  }

  /** Waits until a task is completed or dead. */
  ended(id: string, withinMs = patienceMs): Promise<TaskDetail> {
    const look = () =>
      this.client.tasks.waitFor(id, { timeoutMs: 2_000 }).catch((error: unknown) => {
        if (error instanceof SpoolTimeoutError) return undefined;
        throw error;
      });
    return this.until(`the end of task ${id}`, look, withinMs);
  }

  /** A task has one attempt unless its case says otherwise, so this also finds an attempt that was wasted. */
  async completed(id: string, withinMs = patienceMs): Promise<TaskDetail> {
    const task = await this.ended(id, withinMs);
    check(
      task.state === 'COMPLETED',
      `Task ${id} should complete, but died of ${task.error?.type}: ${task.error?.message}`,
    );
    check(this.runsOf(id).length > 0, `Task ${id} was completed without a run of its handler.`);
    return task;
  }

  /** Waits until the task's lease is over. The database runs on this machine, and so has the same clock. */
  async leaseEnded(id: string): Promise<void> {
    let startedAt: string | undefined;
    await this.until(`the end of the lease of task ${id}`, async () => {
      const askedAtMs = Date.now();
      const { lease } = await this.client.tasks.get(id);
      startedAt ??= lease?.startedAt;
      if (lease === undefined || lease.startedAt !== startedAt || Date.parse(lease.expiresAt) <= askedAtMs)
        return true;
      await sleep(Math.max(0, Date.parse(lease.expiresAt) - Date.now()));
      return false;
    });
    this.note(`sees that the lease of task ${id} is over`);
  }

  /** Waits until Spool has counted the first attempt as lapsed. Until then, it may still accept a keepalive. */
  async lapsed(id: string): Promise<void> {
    const look = async () => (await this.client.tasks.get(id)).history[0]?.outcome === 'lapsed';
    await this.until(`the lease of task ${id} to expire`, look);
  }

  /** Waits until the lease would have expired without further keepalives, and checks that they still come. */
  async outlastLease(id: string): Promise<void> {
    let startedAt: string | undefined;
    const expiry = async (): Promise<number> => {
      const { lease } = await this.client.tasks.get(id);
      startedAt ??= lease?.startedAt;
      check(
        lease !== undefined && lease.startedAt === startedAt,
        `The lease of task ${id} was not kept alive.`,
      );
      return Date.parse(lease.expiresAt);
    };
    const first = await expiry();
    await this.until('the time of a lease to pass', () => Date.now() > first);
    check((await expiry()) > first, `The lease of task ${id} was not kept alive.`);
    // A smaller extension can come from a last keepalive that was on its way at the first look.
    const later = first + shortLease.keepaliveTimeoutMs;
    await this.until(`another keepalive of task ${id}`, async () => (await expiry()) > later);
  }

  /** Gives a producer a command, and returns its line. */
  ask(command: string, withinMs = patienceMs): Promise<string> {
    this.program.write(command);
    return this.until(`the line after "${command}"`, () => this.referee.answers.shift(), withinMs);
  }

  #read(): void {
    for (const program of this.#programs) program.read();
  }

  #newFile(): string {
    return path.join(this.surroundings.directory, randomUUID());
  }
}
