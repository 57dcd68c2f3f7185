import type { QueueConfiguration } from '@spool/contracts';
import { LRUCache } from 'lru-cache';
import type { CommandContext } from '../../context.js';
import { numbersSpeltBy } from '../../input/number-spellings.js';
import { firstRunOf } from './enqueue-batch.js';
import type { ValidTask } from './enqueue-task.js';

/** Bounds the memory for threads and keys. With `max`, the cache would allocate it all, even for one task. */
const rememberedKeys = { maxSize: 100_000, sizeCalculation: () => 1 };
/** Spool compares these as text, and a spreadsheet formats them as numbers. */
const keyNames = ['threadId', 'limitKey', 'dedupKey'] as const;
const maxSpellingWarnings = 10;
/** A warning is not worth a long wait, and a dry run also works without a service. */
const lookUpMs = 2_000;

interface Spelling {
  readonly text: string;
  readonly number: number;
}

/** How the input is read. */
export interface Reading {
  readonly queue: string;
  readonly noun: 'line' | 'element' | 'argument';
  readonly isWholeTask: boolean;
}

/** Warns of valid input that may not do what was meant. It sees each batch before that is sent, and says each thing once. */
export class EnqueueWarnings {
  readonly #printed = new Set<string>();
  readonly #scopes = new Map<string, QueueConfiguration['threadScope'] | null>();
  readonly #latestRuns = new LRUCache<string, number>(rememberedKeys);
  readonly #spellings = keyNames.map((name) => ({
    name,
    seen: new LRUCache<string, Spelling>(rememberedKeys),
  }));
  readonly #doubtfulSpellings = new Set<string>();
  #count = 0;
  #arrayLine: number | null = null;

  constructor(
    private readonly context: CommandContext,
    private readonly reading: Reading,
  ) {}

  /** Prints a warning unless one of its kind was printed. */
  warn(message: string, kind = message): void {
    if (!this.#printed.has(kind)) this.context.output.warning(message);
    this.#printed.add(kind);
  }

  /** Prints a note once, although a file is read twice. */
  note(message: string): void {
    if (!this.#printed.has(message)) this.context.output.note(message);
    this.#printed.add(message);
  }

  async see(batch: readonly ValidTask[]): Promise<void> {
    for (const task of batch) {
      if (this.reading.isWholeTask) this.#checkSpellings(task);
      else this.#seePayload(task);
      this.#checkOrder(task);
      const source = task.origin?.queue ?? null;
      if (source !== null && typeof task.task.threadId === 'string') await this.#checkThreads(source);
    }
    for (const task of batch) this.#remember(task);
  }

  /** The input has ended. */
  end(): void {
    if (this.#count === 1 && this.#arrayLine !== null)
      this.warn(
        `Line ${this.#arrayLine} is an array, and becomes one payload. For a task per element, use --array.`,
      );
  }

  #seePayload({ number, payloadForm }: ValidTask): void {
    const { noun } = this.reading;
    this.#count += 1;
    if (noun === 'line' && payloadForm === 'array') this.#arrayLine = number;
    if (payloadForm === 'task')
      this.warn(
        `The payload of ${noun} ${number} looks like a whole task. To read the payload, the thread and the other options from its fields, add --tasks.`,
        'tasks',
      );
  }

  #checkSpellings({ number, task, hasKeyOfPrefix }: ValidTask): void {
    for (const { name, seen } of this.#spellings) {
      const text = task[name];
      if (typeof text !== 'string' || (name === 'dedupKey' && hasKeyOfPrefix)) continue;
      for (const value of numbersSpeltBy(text)) {
        const first: Spelling = seen.get(value) ?? { text, number };
        seen.set(value, first);
        if (first.text !== text) this.#warnOfSpelling(name, first, { text, number });
      }
    }
  }

  #warnOfSpelling(name: (typeof keyNames)[number], first: Spelling, second: Spelling): void {
    const kind = `${name} ${second.text}`;
    if (this.#doubtfulSpellings.has(kind)) return;
    if (this.#doubtfulSpellings.size === maxSpellingWarnings)
      return this.warn(
        `More numbers have several spellings. Only the first ${maxSpellingWarnings} are named.`,
      );
    this.#doubtfulSpellings.add(kind);
    const both = [first, second].map(({ text, number }) => `"${text}" (${this.reading.noun} ${number})`);
    const effect = name === 'threadId' ? 'threads, whose tasks can overlap' : 'keys';
    this.warn(
      `${name} ${both.join(' and ')} look like the same number, but they are different ${effect}. Write each number in one way.`,
    );
  }

  #latestRunOf(threadId: string): number {
    return this.#latestRuns.get(threadId) ?? 0;
  }

  #checkOrder(task: ValidTask): void {
    const run = firstRunOf(task);
    if (run === null || run.ms >= this.#latestRunOf(run.threadId)) return;
    this.warn(
      `Thread ${run.threadId} does not keep its order: the task of ${this.reading.noun} ${task.number} originally ran before a task of an earlier batch, but is enqueued after that task. Other threads may be affected too. A new export has each thread in order.`,
      'order',
    );
  }

  #remember(task: ValidTask): void {
    const run = firstRunOf(task);
    if (run === null) return;
    this.#latestRuns.set(run.threadId, Math.max(run.ms, this.#latestRunOf(run.threadId)));
  }

  async #checkThreads(source: string): Promise<void> {
    const { queue } = this.reading;
    if (source === queue || this.#printed.has('threads')) return;
    const own = await this.#scopeOf(queue);
    if (own === 'queue') return;
    const other = own === null ? null : await this.#scopeOf(source);
    if (other === 'queue') return;
    const shares = other === null ? 'may share' : 'shares';
    this.warn(
      `These tasks come from queue ${source}, and ${queue} ${shares} its threads. Until these tasks end, they would delay the tasks of the same threads in ${source}. To keep them apart, use a queue with threadScope "queue".`,
      'threads',
    );
  }

  /** Null if the queue cannot be read, as with a key that may only enqueue. */
  async #scopeOf(name: string): Promise<QueueConfiguration['threadScope'] | null> {
    if (!this.#scopes.has(name)) {
      const queue = await this.context.client.queues
        .get(name, { signal: AbortSignal.timeout(lookUpMs) })
        .catch(() => null);
      this.#scopes.set(name, queue?.threadScope ?? null);
    }
    return this.#scopes.get(name) ?? null;
  }
}
