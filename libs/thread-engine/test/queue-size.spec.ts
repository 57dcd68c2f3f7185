import { expect, it } from '@jest/globals';
import { admitRequests } from '../src/queue-size.js';

const fresh = (index: number) => ({ kind: 'new', index }) as const;
const repeated = (index: number) => ({ kind: 'repeated', index }) as const;
const known = { kind: 'known', taskId: '1' } as const;

it.each([
  [5, 5, [true, true, true, true, false]],
  [6, 7, [false, true, false, true, false]],
  [7, 7, [false, true, false, true, false]],
  [8, 8, [false, false, false, false, false]],
])(
  'a queue of 5 tasks with a maximum of %p admits whole requests and duplicates (L8)',
  (maxLive, live, isRefused) => {
    const requests = [[fresh(0), known, fresh(1)], [known, fresh(2)], [repeated(1)], [repeated(2)], [known]];
    expect(admitRequests(requests, { live: 5, maxLive })).toEqual({ live, isRefused });
  },
);
