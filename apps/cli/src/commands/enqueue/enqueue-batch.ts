import type { Source } from './enqueue-input.js';
import type { ValidTask } from './enqueue-task.js';

/** Well below the 16 MiB of a request. */
export const maxBatchBytes = 8 * 1024 * 1024;
/** A batch and its response take many times their size in memory, and a larger batch is no faster. */
const smallBatchBytes = 1024 * 1024;

/** The tasks of the next call, in the order of the input. */
export class Batch {
  tasks: ValidTask[] = [];
  #bytes = 0;

  constructor(
    private readonly maxTasks: number,
    private readonly source: Source | null = null,
  ) {}

  get isFull(): boolean {
    return this.tasks.length >= this.maxTasks;
  }

  hasRoomFor({ bytes, origin }: ValidTask): boolean {
    const inputBytes = this.source?.size ?? this.source?.readBytes() ?? 0;
    // An input that fits into one batch is stored whole or not at all. Exported tasks are sorted only within their batch.
    const isSmall = inputBytes > maxBatchBytes && origin === null;
    return !this.isFull && this.#bytes + bytes <= (isSmall ? smallBatchBytes : maxBatchBytes);
  }

  add(task: ValidTask): void {
    this.tasks.push(task);
    this.#bytes += task.bytes;
  }

  clear(): void {
    this.tasks = [];
    this.#bytes = 0;
  }
}

/** The thread and the first start of an exported task that has both. */
export const firstRunOf = ({ task: { threadId }, origin }: ValidTask) => {
  const ms = origin?.firstRunMs ?? null;
  return typeof threadId === 'string' && ms !== null ? { threadId, ms } : null;
};

/**
 * The exported tasks of each thread swap places, so that they are in the order in which they first ran. No task leaves its
 * batch, so the accepted tasks are always the lines up to a number, which `--skip` relies on.
 */
export const inFirstRunOrder = (tasks: readonly ValidTask[]): ValidTask[] => {
  const threads = new Map<string, { readonly task: ValidTask; readonly ms: number }[]>();
  for (const task of tasks) {
    const run = firstRunOf(task);
    if (run === null) continue;
    const members = threads.get(run.threadId) ?? [];
    members.push({ task, ms: run.ms });
    threads.set(run.threadId, members);
  }
  for (const members of threads.values()) members.sort((left, right) => left.ms - right.ms);
  return tasks.map((task) => {
    const run = firstRunOf(task);
    return (run && threads.get(run.threadId)?.shift()?.task) ?? task;
  });
};
