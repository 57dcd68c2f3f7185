import { SpoolProblem, type NewTask } from '@spool/client';
import { counted } from '@spool/contracts';
import { whenAllowed, type CommandContext } from '../../context.js';
import { CommandError, endedEarly, exitCodes, isOutcomeUnknown } from '../../errors.js';
import { ProgressBar } from '../../terminal.js';
import { Batch, inFirstRunOrder } from './enqueue-batch.js';
import { describeIssue, unreadable, type Input, type Pass } from './enqueue-check.js';
import { InputError, type InputItem } from './enqueue-input.js';
import { parseTask, type InvalidItem, type ValidTask } from './enqueue-task.js';
import { warnOfEarlyExpiry } from '../operations/side-effects.js';

const maxShownIds = 10;

/**
 * Enqueues items in their order, in batches; it reads the next batch after the last one was accepted. Thus all items up
 * to a number are accepted when it ends early, and the CommandError names that number.
 */
export class BulkEnqueue {
  /** The number of accepted tasks. */
  accepted = 0;
  deduplicated = 0;
  invalid = 0;
  /** The ids of the accepted tasks, if these are few. */
  readonly ids: string[] = [];
  #hasWarnedOfExpiry = false;
  #lastAccepted: number;
  readonly #batch: Batch;
  private readonly input: Input;
  #isSending = false;
  readonly #bar: ProgressBar;

  constructor(
    private readonly context: CommandContext,
    private readonly queue: string,
    private readonly options: Pass & { readonly keepGoing?: true },
  ) {
    this.input = options.input;
    this.#batch = new Batch(options.batch, options.input.source);
    this.#lastAccepted = options.skip;
    this.#bar = new ProgressBar(context.output.terminal.stderr);
  }

  async run(): Promise<void> {
    const { ending } = this.context.output.terminal;
    ending.describe = () => this.#describeProgress(this.#isSending);
    try {
      await this.#addAll();
      await this.#send();
      this.options.warnings?.end();
    } finally {
      this.#bar.clear();
    }
    ending.describe = () => `Accepted: ${counted(this.accepted, 'task')}. The whole input is done.`;
  }

  async #addAll(): Promise<void> {
    try {
      for await (const item of this.input.items) if (item.number > this.options.skip) await this.#add(item);
    } catch (error) {
      if (error instanceof CommandError) throw error;
      if (this.context.signal.aborted) throw endedEarly(null, this.#describeProgress(false));
      if (error instanceof InputError) await this.#failAt({ number: error.number, issue: error.message });
      throw endedEarly(unreadable(this.input, error), this.#describeProgress(false));
    }
  }

  async #add(item: InputItem): Promise<void> {
    const parsed = parseTask(item, this.input.format);
    if ('issue' in parsed) {
      if (this.options.keepGoing !== true) await this.#failAt(parsed);
      this.invalid += 1;
      this.context.output.problem(describeIssue(this.input, parsed));
      return;
    }
    if (!this.#batch.hasRoomFor(parsed)) await this.#send();
    this.#batch.add(parsed);
    if (this.#batch.isFull) await this.#send();
  }

  /** Enqueues the items before an invalid one, and fails. */
  async #failAt(item: InvalidItem): Promise<never> {
    await this.#send();
    const message = `${describeIssue(this.input, item)}\n${this.#describeAccepted(item.number - 1)}`;
    throw new CommandError(message, exitCodes.usage);
  }

  async #send(): Promise<void> {
    const { output } = this.context;
    const { tasks } = this.#batch;
    const first = tasks[0]?.number;
    const last = tasks.at(-1)?.number;
    if (first === undefined || last === undefined) return;
    await this.options.warnings?.see(tasks);
    const ordered = inFirstRunOrder(tasks);
    const numbers = ordered.map(({ number }) => number);
    const response = await this.#enqueue(ordered.map(({ task }) => task)).catch((error: unknown) =>
      this.#fail(error, numbers),
    );
    if (!this.#hasWarnedOfExpiry) this.#hasWarnedOfExpiry = warnOfEarlyExpiry(output, response.tasks);
    const deduplicated = response.tasks.filter((task) => task.deduplicated === true).length;
    const ids = response.tasks
      .map(({ id }, place) => ({ id, number: numbers[place] ?? 0 }))
      .sort((left, right) => left.number - right.number)
      .map(({ id }) => id);
    this.#batch.clear();
    this.#lastAccepted = last;
    this.accepted += ids.length;
    this.deduplicated += deduplicated;
    if (this.ids.length + ids.length <= maxShownIds) this.ids.push(...ids);
    if (output.isJson) await output.jsonLine({ first, last, tasks: ids.length, deduplicated, ids });
    const { source } = this.input;
    const text = counted(this.accepted, 'task');
    this.#bar.show({ done: source?.readBytes() ?? 0, total: source?.size ?? null, text });
  }

  #enqueue(tasks: NewTask[]) {
    return whenAllowed(this.context, () => {
      this.#isSending = true;
      return this.context.plainClient.tasks
        .enqueueBatch(this.queue, tasks)
        .finally(() => (this.#isSending = false));
    });
  }

  #fail(error: unknown, numbers: readonly number[]): never {
    if (error === this.context.signal.reason) throw endedEarly(null, this.#describeProgress(false));
    if (isOutcomeUnknown(error)) throw endedEarly(error, this.#describeProgress(true));
    const refused = `Not accepted: ${this.#describeBatch()}. A batch is all or nothing.`;
    const conflicts = error instanceof SpoolProblem ? this.#conflictsOf(error) : [];
    const changed = conflicts.find(({ hasKeyOfPrefix }) => hasKeyOfPrefix);
    // Spool's own advice is to match by the key alone, which would drop the changed task. So would --skip.
    if (changed !== undefined) {
      const { number } = changed;
      const issue = `It differs from ${this.#place(number)} of an earlier run with this --dedup-prefix. Enqueue only the new and the changed tasks, with another prefix.`;
      const accepted = `Accepted before that: ${counted(this.accepted, 'task')}.`;
      const lines = [describeIssue(this.input, { number, issue }), refused, accepted];
      throw new CommandError(lines.join('\n'), exitCodes.refused);
    }
    const issues = [
      ...conflicts.slice(0, maxShownIds).map(({ number }) => `${this.#place(number)} has this dedup key.`),
      ...(error instanceof SpoolProblem ? this.#issuesOf(error, numbers) : []),
    ];
    throw endedEarly(error, [...issues, this.#describeProgress(false), refused].join('\n'));
  }

  /** The tasks with the dedup key that a conflict names. */
  #conflictsOf({ code, detail }: SpoolProblem): ValidTask[] {
    if (code !== 'dedup_conflict') return [];
    return this.#batch.tasks.filter(({ task }) => detail.includes(`"${task.dedupKey}" belongs`));
  }

  #describeProgress(isBatchUnknown: boolean): string {
    const accepted = this.#describeAccepted(this.#lastAccepted);
    if (!isBatchUnknown) return accepted;
    const unknown = `It is unknown whether ${this.#describeBatch()} took effect: check before you send them again, unless each has a dedup key.`;
    return this.accepted === 0 ? unknown : `${accepted}\n${unknown}`;
  }

  #describeBatch(): string {
    return this.#describeRange(this.#batch.tasks[0]?.number ?? 0, this.#batch.tasks.at(-1)?.number ?? 0);
  }

  /** The issues of the response, with the items' numbers instead of their places in the batch. */
  #issuesOf({ errors }: SpoolProblem, numbers: readonly number[]): string[] {
    return errors.flatMap(({ path, message }) => {
      const [, place, rest = ''] = /^\/tasks\/(\d+)(.*)$/.exec(path) ?? [];
      const number = numbers[Number(place)];
      if (number === undefined) return [];
      return [`${this.#place(number)}${rest === '' ? '' : ` ${rest}`}: ${message}`];
    });
  }

  #describeAccepted(last: number): string {
    if (this.accepted === 0) return 'Nothing was accepted.';
    const range = this.#describeRange(this.options.skip + 1, last);
    return `Accepted: ${counted(this.accepted, 'task')}, ${range}. Continue with --skip ${last}.`;
  }

  #describeRange(first: number, last: number): string {
    return first === last ? this.#place(first) : `${this.input.noun}s ${first} to ${last}`;
  }

  #place(number: number): string {
    return `${this.input.noun} ${number}`;
  }
}
