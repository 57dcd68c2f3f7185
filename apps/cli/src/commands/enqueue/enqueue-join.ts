import { SpoolProblem, type SpoolClient } from '@spool/client';
import { counted, limits } from '@spool/contracts';
import { whenAllowed, type CommandContext } from '../../context.js';
import { endedEarly, isOutcomeUnknown, usageError } from '../../errors.js';
import { Batch, inFirstRunOrder, maxBatchBytes } from './enqueue-batch.js';
import type { ValidTask } from './enqueue-task.js';
import { warnOfEarlyExpiry } from '../operations/side-effects.js';

export type JoinRequest = Parameters<SpoolClient['tasks']['enqueueJoin']>[2];

/** The tasks of a join. They go in one call, so the whole input is read before anything is sent. */
export class JoinBatch {
  readonly #batch = new Batch(limits.batchItems);
  #isTooLarge = false;

  constructor(private readonly join: JoinRequest) {}

  readonly add = (task: ValidTask): void => {
    if (this.#batch.hasRoomFor(task)) this.#batch.add(task);
    else this.#isTooLarge = true;
  };

  /** Throws a usage error unless the tasks make one batch. */
  check(): void {
    if (this.#batch.tasks.length === 0) throw usageError('A join needs at least one task. Nothing was sent.');
    if (!this.#isTooLarge) return;
    const most = `${counted(limits.batchItems, 'task')} and ${maxBatchBytes / 1024 / 1024} MiB`;
    throw usageError(
      `A join starts with at most ${most}. Let its tasks add more as follow-ups. Nothing was sent.`,
    );
  }

  async send(context: CommandContext, queue: string): Promise<void> {
    const { plainClient, output } = context;
    const { tasks } = this.#batch;
    const ordered = inFirstRunOrder(tasks);
    const given = ordered.map(({ task }) => task);
    const response = await whenAllowed(context, () => {
      output.terminal.ending.describe = () => 'It is unknown whether the join exists: see spool joins.';
      return plainClient.tasks.enqueueJoin(queue, given, this.join);
    }).catch((error: unknown) => {
      const isRefused = error instanceof SpoolProblem && !isOutcomeUnknown(error);
      throw isRefused ? endedEarly(error, 'Nothing was accepted.') : error;
    });
    const ids = tasks.map((task) => response.tasks[ordered.indexOf(task)]?.id);
    const { join } = response;
    warnOfEarlyExpiry(output, response.tasks);
    const summary = `Enqueued ${counted(ids.length, 'task')} in ${queue} as join ${join.id}.`;
    output.terminal.ending.describe = () => summary;
    const range = { first: tasks[0]?.number, last: tasks.at(-1)?.number };
    if (output.isJson) await output.jsonLine({ ...range, tasks: ids.length, deduplicated: 0, ids, join });
    else await output.line(summary);
  }
}
