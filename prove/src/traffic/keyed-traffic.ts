import { setTimeout as pause } from 'node:timers/promises';
import type { Dequeue, KnownQueue, KnownTask } from '../checker/known-queue.js';
import { QuietTraffic, type Task } from './quiet-traffic.js';

export type Kind = Pick<KnownTask, 'type' | 'limitKey' | 'priority'>;

const delayMs = 30;

/** Queues with limit keys. Each has one caller, which knows all ready tasks, and judges the order of each response. */
export class KeyedTraffic extends QuietTraffic {
  protected override readonly queuesAtOnce = 2;
  /** The job parks a task within about a second. The rest is a margin for a busy machine. */
  protected readonly parkedWithinMs: number = 5_000;

  /** Returns when the tasks are due. Delayed tasks arrive in the main lane. */
  protected async enqueue(known: KnownQueue, kinds: readonly Kind[], isDelayed: boolean): Promise<void> {
    const tasks = kinds.map(({ limitKey, ...kind }) => ({
      payload: 'keyed',
      ...kind,
      ...(limitKey !== null && { limitKey }),
      ...(isDelayed && { delayMs }),
    }));
    const response = await this.post(known.name, 'tasks/batch', { tasks });
    if (isDelayed) await pause(delayMs + 2);
    known.add(
      kinds.map((kind, index) => ({
        id: response.tasks[index]?.id ?? '',
        scheduledAtMs: Date.parse(response.tasks[index]?.scheduledAt ?? ''),
        mayBeMissedUntilMs: isDelayed && kind.limitKey !== null ? performance.now() + this.parkedWithinMs : 0,
        ...kind,
      })),
    );
  }

  /** Completes the held tasks through a random replica, and returns the next ones. */
  protected async take(
    known: KnownQueue,
    held: readonly Task[],
    wanted: Pick<Dequeue, 'max' | 'types'>,
  ): Promise<readonly Task[]> {
    const replica = this.random.pick(this.installation.runningIndexes) ?? 0;
    const startedAtMs = performance.now();
    const { tasks } = await this.exchange(known.name, held, wanted, { replica });
    const finding = known.take({ replica, startedAtMs, ids: tasks.map(({ id }) => id), ...wanted });
    if (finding !== null) this.fail(finding.rule, `${finding.text}, in ${known.name}`);
    return tasks;
  }
}
