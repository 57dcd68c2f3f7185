import { KnownQueue } from '../checker/known-queue.js';
import { ApiReader } from './clients.js';
import { KeyedTraffic, type Kind } from './keyed-traffic.js';
import { quietStage, type Task } from './quiet-traffic.js';

const callsPerQueue = 50;
/** Only small claims show whether a claim goes on where the last one stopped. */
const claimSizes = [[1], [1, 2, 3], [1, 3, 8, 20]];
/** With the smaller sizes, lanes keep closing. With the largest, parking takes long enough to meet a claim. */
const delayedSizes = [0, 40, 500];
/**
 * A key can miss the round in which it gets ready. With delayed tasks, it can also miss the round in which it is parked,
 * and a key with tasks both in its lane and in the main lane can start twice in a round.
 */
const startsAhead = { inLanes: 2, withDelayed: 6 };
const types = ['a', 'b'];
const typeSets = [undefined, undefined, undefined, ['a'], ['a', 'b']];
const priorities = [1, 5, 5, 5, 5, 5, 5, 9];

/**
 * Queues without limits, in which a few busy keys, new keys and tasks without a key take turns. Delayed tasks of mixed
 * priorities keep falling due, so that the job parks them beside the claims.
 */
export class TurnTraffic extends KeyedTraffic {
  private keyCount = 0;

  protected override async runQueue(queue: string, isOpen: () => boolean): Promise<void> {
    const { random } = this;
    await new ApiReader(this.installation).putQueue(queue, { keepaliveTimeoutMs: 600_000 });
    const [sizes = [], delayedSize = 0] = [random.pick(claimSizes), random.pick(delayedSizes)];
    const hasDelayed = delayedSize > 0;
    const known = new KnownQueue(queue, Infinity, hasDelayed ? startsAhead.withDelayed : startsAhead.inLanes);
    const percentWithoutKey = random.pick([0, 5, 40]) ?? 0;
    const enqueue = (length: number, isDelayed: boolean): Promise<void> => {
      const kinds = Array.from({ length }, () => this.drawKind(percentWithoutKey));
      return this.enqueue(known, kinds, isDelayed);
    };
    await enqueue(random.pick([1, 100, 700]) ?? 1, hasDelayed && random.happens(50));
    let held: readonly Task[] = [];
    for (let call = 0; call < callsPerQueue && isOpen(); call += 1) {
      if (random.happens(40)) await enqueue(random.between(1, 8), false);
      if (hasDelayed && random.happens(10)) await enqueue(random.between(1, delayedSize), true);
      const max = random.pick(sizes) ?? 1;
      held = await this.take(known, held, { max, types: random.pick(typeSets) });
    }
  }

  private drawKind(percentWithoutKey: number): Kind {
    const { random } = this;
    const busyKey = random.pick(['big', 'big', 'big', 'second', 'third', 'fourth']) ?? '';
    const key = random.happens(5) ? `new-${(this.keyCount += 1)}` : busyKey;
    return {
      type: random.pick(types) ?? '',
      limitKey: random.happens(percentWithoutKey) ? null : key,
      priority: random.pick(priorities) ?? 0,
    };
  }
}

/** This stage has no faults, because a claim whose COMMIT is cut has used up its turns. */
export const turnsStage = quietStage(
  TurnTraffic,
  {
    name: 'turns',
    description:
      'Limit keys take turns in queues without limits, while delayed tasks of mixed priorities are parked.',
    weight: 1,
    minOperations: 200,
  },
  [],
);
