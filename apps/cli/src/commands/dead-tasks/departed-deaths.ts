import { limits, type Page, type TaskDetail, type TaskSummary } from '@spool/contracts';
import { LRUCache } from 'lru-cache';

type DepartedState = 'FORWARDED' | 'RESTARTED';

export interface Death {
  readonly at: string;
  readonly task: TaskSummary;
}

interface DepartedReads {
  list(query: {
    state: DepartedState;
    limit: number;
    cursor: string | undefined;
  }): Promise<Page<TaskSummary>>;
  /** Null for a task that is gone. */
  get(id: string): Promise<TaskDetail | null>;
}

const rememberedTasks = 100_000;
/** A bulk restart of old deaths must not cost a call for each task. */
const restartsPerRead = 50;
const pagesPerRead = 10;

/** Finds the deaths that the list of dead tasks misses: those that were forwarded, or restarted between two readings. */
export class DepartedDeaths {
  private readonly known = new LRUCache<string, true>({ max: rememberedTasks });
  /** The latest end at the first reading, by the database's clock. */
  private readonly startedAfter = new Map<DepartedState, string>();

  constructor(private readonly reads: DepartedReads) {}

  /**
   * Returns the deaths since the previous call; none the first time. `listed` are the new deaths in the list of dead
   * tasks, and `listedFrom` is the time from which on that list is watched.
   */
  async read(listed: readonly TaskSummary[], listedFrom = ''): Promise<Death[]> {
    for (const { id } of listed) this.known.set(id, true);
    const forwarded = await this.findNew('FORWARDED');
    const deaths = forwarded.map((task) => ({ at: task.finishedAt ?? '', task }));
    for (const task of (await this.findNew('RESTARTED')).slice(0, restartsPerRead)) {
      // The task's own end is the time of its restart.
      const at = (await this.reads.get(task.id))?.history.at(-1)?.endedAt ?? null;
      if (at !== null && at >= listedFrom) deaths.push({ at, task });
    }
    return deaths.reverse();
  }

  private async findNew(state: DepartedState): Promise<TaskSummary[]> {
    const startedAfter = this.startedAfter.get(state);
    const found: TaskSummary[] = [];
    let cursor: string | undefined;
    for (let page = 0; page < pagesPerRead; page += 1) {
      const { items, nextCursor } = await this.reads.list({ state, limit: limits.listItems, cursor });
      if (startedAfter === undefined) {
        const ends = items.map(({ finishedAt = '' }) => finishedAt);
        this.startedAfter.set(state, ends.sort().at(-1) ?? '');
        return [];
      }
      const added = items.filter(
        ({ id, finishedAt = '' }) => finishedAt > startedAfter && !this.known.get(id),
      );
      for (const { id } of added) this.known.set(id, true);
      found.push(...added);
      if (nextCursor === null || (added.length === 0 && items.length > 0)) break;
      cursor = nextCursor;
    }
    return found;
  }
}
