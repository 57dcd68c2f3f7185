import { describe, expect, it } from '@jest/globals';
import { modelWith, play, rowsOf } from './scenario.js';

const running = `
  0 | enqueue T | 1@0 | T 1@0
  0 | dequeue   | 1#1 | T [1]`;

const scenarios: readonly [title: string, table: string][] = [
  [
    'F1: a repeated completion stores no second set',
    `${running}
     5 | complete 1#1 then T,- | 1 then 2 3 > 2              | T 2@5; - 3@5
     6 | complete 1#1 then T,- | 1 already_settled completed | T 2@5; - 3@5`,
  ],
  [
    'F1: a lost lease stores none',
    `${running}
     10000 | lapse               | 1 retrying@11000 | T 1@11000
     10001 | complete 1#1 then T | 1 lease_lost     | T 1@11000`,
  ],
  [
    'F2: a follow-up goes behind the members that wait, unless its time is earlier',
    `${running}
     2 | enqueue T                | 2@2          | T [1] 2@2
     5 | complete 1#1 then T      | 1 then 3 > 2 | T 2@2 3@5
     5 | dequeue                  | 2#2          | T [2] 3@5
     6 | complete 2#2 then T at 1 | 2 then 4 > 4 | T 4@1 3@5`,
  ],
  [
    'F3: a refused completion keeps its lease, and other leases count',
    `0 | enqueue T,U                       | 1@0, 2@0                | T 1@0; U 2@0
     0 | dequeue 2                         | 1#1, 2#2                | T [1]; U [2]
     5 | complete 1#1 2#2 then V into lost | 1 ok, 2 queue_not_found | U [2]
     6 | complete 2#2 then V,W key k       | 2 dedup_conflict        | U [2]
     7 | complete 2#2 then V,V key k       | 2 then 3 3              | V 3@7`,
  ],
  [
    'F3: a report in the wrong order is refused for its order',
    `0 | enqueue T,T                   | 1@0, 2@0   | T 1@0 2@0
     0 | dequeue ahead 9               | 1#1 (2)    | T [1] 2@0
     5 | complete 2#1 then U into lost | 2 conflict | T [1] 2@0`,
  ],
  [
    'F3: a refused member becomes the task in progress',
    `0 | enqueue T,T,T                                         | 1@0, 2@0, 3@0                       | T 1@0 2@0 3@0
     0 | dequeue ahead 9                                       | 1#1 (2 3)                           | T [1] 2@0 3@0
     5 | report complete 1#1 2#1 then U into lost, running 3#1 | 1 ok, 2 queue_not_found, 3 conflict | T [2] 3@0
     6 | fail 2#1 for good                                     | 2 dead > 3                          | T 3@0; dead 2`,
  ],
];

describe('follow-ups', () => {
  it.each(scenarios)('%s', (_title, table) => {
    expect(play(modelWith({ lookahead: 9 }), table)).toEqual(rowsOf(table));
  });
});
