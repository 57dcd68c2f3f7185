import { KnownQueue } from '../checker/known-queue.js';
import { ApiReader } from './clients.js';
import { KeyedTraffic, type Kind } from './keyed-traffic.js';
import { quietStage, type Task } from './quiet-traffic.js';

/** A backlog that falls due is in the main lane, and the job needs seconds to park it. */
const backlog = { batches: 4, tasksPerBatch: 1_000, kind: { type: 'bulk', limitKey: 'big', priority: 5 } };
const callsPerQueue = 60;
const limitKeys = ['big', 'small', 'other'];
/** A search reads more than five types in another way than a few. */
const types = ['bulk', 'a', 'b', 'c', 'd', 'e', 'f', 'g'];

/**
 * Queues with a long backlog of one type and one limit key, which is paused and resumed. Half of the backlogs are
 * delayed, so that they are being parked meanwhile. The caller asks for varying types.
 */
export class BacklogTraffic extends KeyedTraffic {
  /** The job begins slowly with the backlog of a paused key. */
  protected override readonly parkedWithinMs = 20_000;

  protected override async runQueue(queue: string, isOpen: () => boolean): Promise<void> {
    const { random } = this;
    const maxInProgress = random.pick([undefined, 3]);
    const limits = maxInProgress === undefined ? {} : { perKey: { maxInProgress } };
    await new ApiReader(this.installation).putQueue(queue, { keepaliveTimeoutMs: 600_000, limits });
    const known = new KnownQueue(queue, maxInProgress);
    const kinds = Array.from({ length: backlog.tasksPerBatch }, () => backlog.kind);
    const isDelayed = random.happens(50);
    for (let batch = 0; batch < backlog.batches; batch += 1) await this.enqueue(known, kinds, isDelayed);
    const toggle = async (limitKey: string): Promise<void> => {
      const action = known.paused.delete(limitKey) ? 'resume' : 'pause';
      if (action === 'pause') known.paused.add(limitKey);
      await this.post(queue, `overrides/${action}`, { limitKey });
    };
    await toggle('big');
    await toggle('small');
    let held: readonly Task[] = [];
    for (let call = 0; call < callsPerQueue && isOpen(); call += 1) {
      const arrivals = Array.from({ length: random.between(1, 6) }, () => this.drawKind());
      await this.enqueue(known, arrivals, random.happens(25));
      if (random.happens(25)) await toggle(random.pick(['big', 'big', 'small']) ?? '');
      // A claim whose COMMIT is cut has used up its turns, so the rounds count only within a response.
      known.forgetRounds();
      held = await this.take(known, held, { max: random.between(1, 6), types: this.drawTypes() });
    }
  }

  private drawKind(): Kind {
    const { random } = this;
    return {
      type: random.pick(types) ?? '',
      limitKey: random.pick(limitKeys) ?? '',
      priority: random.pick([0, 5, 5, 5, 9]) ?? 0,
    };
  }

  /** Returns undefined for all types. */
  private drawTypes(): string[] | undefined {
    const percent = this.random.pick([0, 30, 30, 85]) ?? 0;
    const some = types.filter(() => this.random.happens(percent));
    return some.length === 0 ? undefined : some;
  }
}

export const backlogsStage = quietStage(BacklogTraffic, {
  name: 'backlogs',
  description:
    'Workers for several types meet a long backlog, whose key is paused and resumed while it is parked.',
  weight: 1,
  needsMinutes: true,
  minOperations: 200,
});
