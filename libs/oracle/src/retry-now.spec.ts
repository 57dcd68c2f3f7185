import { describe, expect, it } from '@jest/globals';
import { modelWith, play, rowsOf } from './scenario.js';

const twoFailed = `
     10 | enqueue T,T       | 1@10, 2@10         | T 1@10 2@10
     10 | dequeue           | 1#1                | T [1] 2@10
     10 | fail 1#1 after 90 | 1 retrying@100 > 2 | T 2@10 1@100
     10 | dequeue           | 2#2                | T [2] 1@100
     10 | fail 2#2 after 40 | 2 retrying@50      | T 2@50 1@100`;

describe('R30: retry now', () => {
  it.each([
    [
      'puts all failed members in front, in the order of their first runs',
      `${twoFailed}
     15 | enqueue T         | 3@15               | T 3@15 2@50 1@100
     20 | retry-now 3       | nothing            | T 3@15 2@50 1@100
     20 | retry-now 2       | 1@13, 2@14         | T 1@13 2@14 3@15`,
    ],
    [
      'gives no time before 1970',
      `${twoFailed}
     15 | enqueue T at 0    | 3@0                | T 3@0 2@50 1@100
     20 | retry-now 2       | 1@0, 2@0           | T 1@0 2@0 3@0`,
    ],
    [
      'changes a task without a thread only if it is not due',
      `
     0 | enqueue -         | 1@0           | - 1@0
     0 | dequeue           | 1#1           | - [1]
     0 | fail 1#1 after 90 | 1 retrying@90 | - 1@90
     5 | retry-now 1       | 1@5           | - 1@5
     6 | retry-now 1       | nothing       | - 1@5`,
    ],
  ])('%s', (_title, table) => {
    expect(play(modelWith({}), table)).toEqual(rowsOf(table));
  });
});
