import { routes } from '@spool/contracts';
import { z } from 'zod';
import { checkJoin, type JoinRecord } from '../checker/join-checks.js';
import { openedJoin } from './clients.js';
import type { Finding } from '../history.js';
import { patientQueue, StepTraffic } from './step-traffic.js';
import type { Handout } from './step-workers.js';
import { dayMs } from '../time.js';

/** A page without an item loads the items of that page. The final task has neither. */
const position = z.object({ join: z.int(), page: z.int().optional(), item: z.int().optional() });

const itemsPerPage = 4;
const joinsPerTurn = 2;
const maxOpen = 30;
const deathPercent = 8;

const pagesOf = (join: number): number => 1 + (join % 3);
const waitsForDead = (join: number): boolean => join % 2 === 0;
/** Such a join has a task that is not due, and ends only after the operator has deleted it. If the join waits for dead tasks, the operator must also close it. */
const isDelayed = (join: number): boolean => join % 5 === 0;

/** The items of a page, and the task for the next page. Odd items share threads with those of other joins. */
const tasksOfPage = (join: number, page: number): object[] => [
  ...Array.from({ length: itemsPerPage }, (_, item) => ({
    payload: { join, page, item },
    ...(item % 2 === 1 && { threadId: `customer-${(join + item) % 20}` }),
    ...(page > 0 && item < 2 && { queue: 'letters' }),
  })),
  ...(page < pagesOf(join) ? [{ payload: { join, page: page + 1 } }] : []),
];

/** Joins that grow by follow-ups. Some of their tasks die, and an operator restarts them while the joins close. */
export class JoinTraffic extends StepTraffic {
  /** The ids of the joins, by their numbers. */
  readonly joinIds: string[] = [];
  protected readonly queues = { invoices: patientQueue, letters: patientQueue };
  protected readonly workerQueues = ['invoices', 'invoices', 'letters'];
  private readonly ended = new Set<number>();
  /** A task dies in its first life only. */
  private readonly doomed = new Set<string>();
  private readonly delayedIds: string[] = [];
  private readonly closedByOperator = new Set<number>();

  get summary(): string {
    const restarted = this.tasks.filter(({ restartedFrom }) => restartedFrom !== undefined);
    const inTime = restarted.filter(({ joinId }) => joinId !== undefined).length;
    return (
      `${this.joinIds.length} joins had ${this.tasks.length} tasks. ` +
      `${inTime} dead tasks were restarted while their join was open, and ${restarted.length - inTime} after its end.`
    );
  }

  protected async produce(): Promise<void> {
    for (let turn = 0; turn < joinsPerTurn && this.joinIds.length - this.ended.size < maxOpen; turn += 1) {
      const join = this.joinIds.length;
      const delayed = isDelayed(join) ? [{ payload: null, delayMs: dayMs }] : [];
      const task = { queue: 'letters', threadId: `customer-${join % 20}`, payload: { join } };
      const body = {
        tasks: [...delayed, ...tasksOfPage(join, 0)],
        join: { task, waitForDead: waitsForDead(join) },
      };
      const options = { idempotencyKey: `join-${join}` };
      const response = openedJoin.parse(
        await this.rest.insist('/v1/queues/invoices/tasks/batch', body, options),
      );
      this.joinIds.push(response.join.id);
      this.delayedIds.push(...response.tasks.slice(0, delayed.length).map(({ id }) => id));
    }
  }

  protected handle({ payload }: Handout['task']): object[] | 'dies' {
    const { join, page, item } = position.parse(payload);
    if (page === undefined) {
      this.ended.add(join);
      return [];
    }
    // A page that dies would take its follow-ups out of a join that does not wait.
    const mayDie = (item !== undefined || waitsForDead(join)) && !this.doomed.has(JSON.stringify(payload));
    if (mayDie && this.random.happens(deathPercent)) {
      this.doomed.add(JSON.stringify(payload));
      return 'dies';
    }
    return item === undefined ? tasksOfPage(join, page) : [];
  }

  /** It takes its time, so that some restarts come before the end of their join, some during it, and some after it. */
  protected override async operate(): Promise<void> {
    const { random, rest, delayedIds } = this;
    if (delayedIds.length > 0 && random.happens(20))
      await rest.insist('/v1/tasks/delete', { ids: delayedIds.splice(0) });
    const dead = await this.list(random.pick(Object.keys(this.queues)) ?? '', 'DEAD');
    const ids = dead.filter(() => random.happens(50)).map(({ id }) => id);
    if (ids.length > 0) await rest.insist('/v1/dead-tasks/restart', { ids });
    await this.closeBlocked();
  }

  /** Closes the joins that only their deleted task blocks. */
  private async closeBlocked(): Promise<void> {
    for (const [join, id] of this.joinIds.entries()) {
      if (!isDelayed(join) || !waitsForDead(join) || this.ended.has(join)) continue;
      const { blocked, counts } = routes.getJoin.responses[200].parse(await this.rest.get(`/v1/joins/${id}`));
      if (blocked !== true || counts.dead > 0) continue;
      this.closedByOperator.add(join);
      await this.rest.insist(`/v1/joins/${id}/close`, {});
    }
  }

  protected hasSeenAll(): boolean {
    return this.ended.size === this.joinIds.length;
  }

  protected async findViolations(): Promise<Finding[]> {
    const findings: Finding[] = [];
    for (const [join, id] of this.joinIds.entries())
      findings.push(...checkJoin(await this.recordOf(join, id)));
    return findings;
  }

  private async recordOf(join: number, id: string): Promise<JoinRecord> {
    const { handouts } = this.workers;
    const removed = isDelayed(join) ? 1 : 0;
    return {
      id,
      waitsForDead: waitsForDead(join),
      size: (pagesOf(join) + 1) * itemsPerPage + pagesOf(join) + removed,
      removed,
      wasClosedByOperator: this.closedByOperator.has(join),
      completed: this.tasks.filter(({ joinId, state }) => joinId === id && state === 'COMPLETED').length,
      lastAskedAtMs: Math.max(
        ...handouts.filter(({ task }) => task.joinId === id).map(({ askedAtMs }) => askedAtMs),
      ),
      finals: handouts.flatMap(({ task, receivedAtMs }) =>
        task.join?.id === id ? { id: task.id, counts: task.join.counts, receivedAtMs } : [],
      ),
      shown: routes.getJoin.responses[200].parse(await this.rest.get(`/v1/joins/${id}`)),
    };
  }
}
