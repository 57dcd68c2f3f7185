import type { DeadTask, Page } from '@spool/contracts';
import { readAll } from '../../arguments.js';

interface DeathQuery {
  readonly type?: string | undefined;
  readonly from?: string | undefined;
  readonly cursor?: string | undefined;
  readonly limit: number;
}

/** A death can be committed after a later one, so each death stays in the searched range for this long. */
export const lateCommitMs = 3_000;

const justAfter = (task: DeadTask | undefined): string | undefined =>
  task && new Date(Date.parse(task.diedAt) + 1).toISOString();

/** Finds new deaths by the database's times alone, because this machine's clock may differ. */
export class DeathWatch {
  /** Deaths from this time on are new; undefined if no task was dead at the start. */
  startedAt: string | undefined;
  private from: string | undefined;
  private next: { readonly from: string | undefined; readonly notBeforeMs: number } | null = null;
  private seenIds: ReadonlySet<string> = new Set();

  constructor(
    private readonly list: (query: DeathQuery) => Promise<Page<DeadTask>>,
    private readonly type: string | undefined,
    private readonly nowMs: () => number = () => performance.now(),
  ) {}

  /** Returns the deaths since the previous call, oldest first; none the first time. */
  async read(): Promise<DeadTask[]> {
    if (this.next === null) {
      this.from = justAfter(await this.findNewest());
      this.startedAt = this.from;
      this.next = { from: this.from, notBeforeMs: 0 };
      return [];
    }
    const { from, type, seenIds } = this;
    const mayAdvance = this.nowMs() >= this.next.notBeforeMs;
    const deaths = await readAll((paging) => this.list({ ...paging, from, type }));
    if (mayAdvance) {
      this.from = this.next.from;
      // Without the type, so that the range also stays short while only other types die.
      const newest = justAfter(await this.findNewest());
      this.next = { from: newest ?? this.from, notBeforeMs: this.nowMs() + lateCommitMs };
    }
    this.seenIds = new Set(deaths.map(({ id }) => id));
    return deaths.filter(({ id }) => !seenIds.has(id)).reverse();
  }

  private async findNewest(cursor?: string): Promise<DeadTask | undefined> {
    const { items, nextCursor } = await this.list({ from: this.from, limit: 1, cursor });
    return items[0] ?? (nextCursor === null ? undefined : this.findNewest(nextCursor));
  }
}
