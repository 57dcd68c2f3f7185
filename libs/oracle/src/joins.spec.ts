import { describe, expect, it } from '@jest/globals';
import type { JoinCounts } from './installation.js';
import { countsOf } from './joins.js';
import { modelWith, play, rowsOf } from './scenario.js';

const oneDead = (options: string): string => `
  0 | open-join T ${options} | 1@0    | T 1@0
  0 | dequeue                | 1#1    | T [1]
  1 | fail 1#1 for good      | 1 dead | dead 1`;

const scenarios: readonly [title: string, table: string, counts: Partial<JoinCounts>][] = [
  [
    'J1, J2: a follow-up keeps the join open, and the final task comes once',
    `0 | open-join T         | 1@0      | T 1@0
     0 | dequeue             | 1#1      | T [1]
     1 | complete 1#1 then U | 1 then 2 | U 2@1
     2 | close-join          | nothing  | U 2@1
     3 | delete 2            | 2 ok     | nothing
     4 | close-join          | 3@4      | F 3@4
     5 | close-join          | nothing  | F 3@4`,
    { completed: 1, removed: 1 },
  ],
  [
    'J2: a deleted join has no final task',
    `${oneDead('')}
     2 | delete-join | 1 ok    | dead 1
     3 | close-join  | nothing | dead 1`,
    { dead: 1 },
  ],
  [
    'J3: a restart after the end changes no count',
    `${oneDead('')}
     2 | close-join  | 2@2        | F 2@2; dead 1
     3 | restart 1   | 1 as 3     | F 2@2; T 3@3
     4 | delete-join | 1 conflict | F 2@2; T 3@3`,
    { dead: 1 },
  ],
  [
    'J3: a join waits for a dead task beyond its retention, and again after an undo',
    `${oneDead('waiting')}
     9000000000 | prune      | nothing | dead 1
     9000000000 | close-join | nothing | dead 1
     9000000000 | restart 1  | 1 as 2  | T 2@9000000000
     9000000000 | close-join | nothing | T 2@9000000000
     9000000000 | revert 2   | 2 ok    | dead 1
     9000000000 | close-join | nothing | dead 1`,
    { dead: 1 },
  ],
  [
    'J3: the deletion of the last dead task ends the wait',
    `${oneDead('waiting')}
     2 | delete-dead 1 | 1 ok | nothing
     3 | close-join    | 2@3  | F 2@3`,
    { removed: 1 },
  ],
  [
    'J3: a task that was deleted before it ran blocks the join',
    `0 | open-join T waiting | 1@0     | T 1@0
     1 | delete 1            | 1 ok    | nothing
     2 | close-join          | nothing | nothing`,
    { removed: 1 },
  ],
  [
    'J4: a duplicate refuses a batch, and does not join as a follow-up',
    `0 | enqueue U at 9 key k          | 1@9              | U 1@9
     0 | open-join T,U key k           | 1 dedup_conflict | U 1@9
     0 | open-join T                   | 2@0              | T 2@0; U 1@9
     0 | dequeue                       | 2#1              | T [2]; U 1@9
     1 | complete 2#1 then U at 9 key k | 2 then 1         | U 1@9
     2 | close-join                    | 3@2              | F 3@2; U 1@9`,
    { completed: 1 },
  ],
];

describe('joins', () => {
  it.each(scenarios)('%s', (_title, table, counts) => {
    const model = modelWith();
    expect(play(model, table)).toEqual(rowsOf(table));
    const { installation } = model;
    expect(installation.joins.map((join) => countsOf(installation, join))).toEqual([
      { live: 0, completed: 0, dead: 0, removed: 0, ...counts },
    ]);
  });
});
