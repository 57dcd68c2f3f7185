import { describe, expect, it } from '@jest/globals';
import { ReplicaCache } from './replica-cache.js';

describe('The replica cache', () => {
  it('forgets the tasks and queues that it has not seen for three minutes', () => {
    const cache = new ReplicaCache();
    const note = (id: number) => {
      cache.noteQueue({ id, name: `queue-${id}` });
      cache.noteLocations([{ id: String(id), queueId: id, threadKey: null }]);
    };
    const known = (id: number) => [
      cache.queueOf(id)?.id,
      cache.queueNamed(`queue-${id}`)?.id,
      cache.locationOf(String(id))?.queueId,
    ];
    cache.prune(0);
    note(1);
    note(2);
    cache.prune(180_000);
    expect(known(1)).toEqual([1, 1, 1]);
    note(2);
    cache.prune(180_001);
    expect(known(1)).toEqual([undefined, undefined, undefined]);
    expect(known(2)).toEqual([2, 2, 2]);
  });
});
