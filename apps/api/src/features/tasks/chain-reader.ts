import { type ChainStep, limits, type TaskChain, type TaskSummary } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { toTaskSummaryResponse } from '../../http/task-presenter.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { taskNotFound } from '../../shared/spool-error.js';
import { findWithFollowUps, readFollowUpIdsOfAll } from '../../store/tasks/follow-up-ids.js';
import { readTasksInAnyState } from '../../store/tasks/task-views.js';

type Link = NonNullable<ChainStep['origin']>;

const linkTo = (kind: Link['kind'], id: string | undefined): Link[] =>
  id === undefined ? [] : [{ id, kind }];

/**
 * Returns links to the tasks that this task came from, nearest first. A restarted task inherits the dead task's links,
 * so the chain stays connected even if the dead task is gone.
 */
const originsOf = ({ restartedFrom, deadLetter, followsFrom }: TaskSummary): Link[] => [
  ...linkTo('restart', restartedFrom),
  ...linkTo('forward', deadLetter?.taskId),
  ...linkTo('follow-up', followsFrom),
];

const shownOf = (task: TaskSummary): ChainStep['task'] => {
  const { queue, type, state, phase, attempt, scheduledAt, expired, limitKey } = task;
  return { queue, type, state, phase, attempt, scheduledAt, expired, limitKey };
};

/** How many tasks have their follow-up ids read at once. It is small, because each task can have 1,000 follow-ups. */
const originsPerRead = 100;

/**
 * Reads the chain of tasks linked to one task by follow-ups, restarts and forwards, from one snapshot. Tasks in queues
 * that the caller may not read are treated as deleted.
 */
export class ChainReader {
  private readonly steps = new Map<string, ChainStep>();
  private readonly tasks = new Map<string, TaskSummary>();
  /** The ids of tasks that have a successor: a follow-up, a restarted task or a forwarded copy. */
  private readonly leadingOn = new Set<string>();

  constructor(
    private readonly sql: Sql,
    private readonly caller: Caller,
  ) {}

  /** Reads a task's chain. Throws `task_not_found` if the task does not exist or the caller may not read it. */
  async read(id: string): Promise<TaskChain> {
    const own: ChainStep = { id };
    await this.add([own]);
    if (own.task === undefined) throw taskNotFound(id);
    const earlier = await this.addEarlier(own);
    // The response lists a limited number of tasks, so add this task's descendants before those of its ancestors.
    await this.addLater([own]);
    await this.addLater(earlier);
    const byId = [...this.steps.values()].sort((left, right) => compareTaskIds(left.id, right.id));
    const byOrigin = Map.groupBy(byId, ({ origin }) => origin?.id);
    const after = (originId?: string): ChainStep[] =>
      (byOrigin.get(originId) ?? []).flatMap((step) => [step, ...after(step.id)]);
    return { steps: after() };
  }

  private async add(steps: readonly ChainStep[]): Promise<void> {
    if (steps.length === 0) return;
    for (const step of steps) this.steps.set(step.id, step);
    const [records, withFollowUps] = await Promise.all([
      readTasksInAnyState(this.sql, idsOf(steps)),
      findWithFollowUps(this.sql, idsOf(steps)),
    ]);
    for (const record of records) {
      const step = this.steps.get(record.id);
      if (step === undefined || !coversQueue(this.caller, record.queue)) continue;
      const task = toTaskSummaryResponse(record);
      step.task = shownOf(task);
      this.tasks.set(task.id, task);
      if (record.successorId !== null || withFollowUps.has(task.id)) this.leadingOn.add(task.id);
    }
  }

  /** Adds a step's ancestors to the chain, and returns them, nearest first. */
  private async addEarlier(own: ChainStep): Promise<ChainStep[]> {
    const earlier: ChainStep[] = [];
    let origins: Link[] = [];
    for (let step = own; ;) {
      const task = this.tasks.get(step.id);
      origins = task === undefined ? origins.slice(1) : originsOf(task);
      const [origin] = origins;
      if (origin === undefined) return earlier;
      if (task !== undefined && earlier.length >= limits.chainDepth) {
        step.continues = true;
        return earlier;
      }
      step.origin = origin;
      step = { id: origin.id };
      earlier.push(step);
      await this.add([step]);
    }
  }

  private async addLater(start: readonly ChainStep[]): Promise<void> {
    let level = start;
    for (let depth = 0; level.length > 0; depth += 1) {
      const origins = level.filter(({ id }) => this.leadingOn.has(id));
      const next: ChainStep[] = [];
      // Read the children at depth 0 even if the chain has no room left. Otherwise the steps in `start` would be marked
      // with `continues` (more tasks not shown), although all their children may be listed already.
      while (origins.length > 0 && depth < limits.chainDepth && (depth === 0 || this.room() > 0))
        next.push(...(await this.addNext(origins.splice(0, originsPerRead))));
      for (const step of origins) step.continues = true;
      level = next;
    }
  }

  /**
   * Adds the direct successors of these steps. Skips tasks that are already in the chain, because a deduplicated
   * follow-up can point to an earlier step.
   */
  private async addNext(origins: readonly ChainStep[]): Promise<ChainStep[]> {
    const followUpIds = await readFollowUpIdsOfAll(this.sql, idsOf(origins));
    const added = new Map<string, ChainStep>();
    for (const origin of origins) {
      const task = this.tasks.get(origin.id);
      const links = [
        ...linkTo('restart', task?.restartedAs),
        ...linkTo('forward', task?.forwardedAs),
        ...(followUpIds.get(origin.id) ?? []).flatMap((id) => linkTo('follow-up', id)),
      ];
      for (const { id, kind } of links) {
        if (this.steps.has(id) || added.has(id)) continue;
        if (added.size < this.room()) added.set(id, { id, origin: { id: origin.id, kind } });
        else origin.continues = true;
      }
    }
    const steps = [...added.values()];
    await this.add(steps);
    return steps;
  }

  private room(): number {
    return limits.chainSteps - this.steps.size;
  }
}
