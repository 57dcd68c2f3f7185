import { describe, expect, it } from '@jest/globals';
import { backoffMs } from './failures.js';
import { phaseOf, type Queue } from './installation.js';
import { modelWith, play, rowsOf } from './scenario.js';

function expectScenario(
  table: string,
  settings: Partial<Queue> = {},
  others: (Partial<Queue> & { name: string })[] = [],
) {
  expect(play(modelWith(settings, others), table)).toEqual(rowsOf(table));
}

describe('order in a thread', () => {
  it('R3 an earlier arrival displaces a waiting head, never a running member', () => {
    expectScenario(`
        10 | enqueue T               | 1@10             | T 1@10
        11 | enqueue T at 5          | 2@5              | T 2@5 1@10
        11 | dequeue                 | 2#1              | T [2] 1@10
        12 | enqueue T at 1          | 3@1              | T [2] 3@1 1@10
        13 | reschedule 1 to 0       | 1@0              | T [2] 1@0 3@1
        13 | dequeue                 | nothing          | T [2] 1@0 3@1
        14 | complete 2#1            | 2 > 1            | T 1@0 3@1
    `);
  });

  it('R4 arrivals keep their order when the clock steps back, until their thread ends', () => {
    expectScenario(`
       100 | enqueue T               | 1@100            | T 1@100
        40 | enqueue T,U             | 2@100, 3@40      | T 1@100 2@100; U 3@40
        40 | enqueue T at 30         | 4@30             | T 4@30 1@100 2@100; U 3@40
        41 | delete 1 2              | 1 ok, 2 ok       | T 4@30; U 3@40
        50 | enqueue T               | 5@100            | T 4@30 5@100; U 3@40
        50 | delete 4 5              | 4 ok, 5 ok       | U 3@40
        60 | enqueue T               | 6@60             | T 6@60; U 3@40
    `);
  });

  it('R4 explicit times, retries and restarts neither delay arrivals nor are delayed', () => {
    expectScenario(`
         0 | enqueue T attempts 1    | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         0 | enqueue T at 900        | 2@900            | T [1] 2@900
         1 | fail 1#1                | 1 dead > 2       | T 2@900; dead 1
         2 | restart 1 at 800        | 1 as 3           | T 3@800 2@900
         3 | enqueue T               | 4@3              | T 4@3 3@800 2@900
         3 | enqueue T at 1          | 5@1              | T 5@1 4@3 3@800 2@900
    `);
  });

  it('tasks without a thread run concurrently', () => {
    expectScenario(`
         0 | enqueue -,-             | 1@0, 2@0         | - 1@0 2@0
         0 | dequeue 2               | 1#1, 2#2         | - [1] [2]
         0 | complete 2#2            | 2 ok             | - [1]
    `);
  });
});

describe('the end of a task', () => {
  it('R9 a dead task is restarted once, as a new arrival at now or later', () => {
    expectScenario(
      `
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         5 | dequeue                 | 1#1              | T [1] 2@0
         6 | fail 1#1                | 1 dead > 2       | T 2@0; dead 1
         7 | restart 1 1 at 3        | 1 as 3, 1 already_restarted 3 | T 2@0 3@7
         8 | restart 1 2 9           | 1 already_restarted 3, 2 task_not_found, 9 task_not_found | T 2@0 3@7
         8 | fail 1#1                | 1 already_settled dead | T 2@0 3@7
         9 | delete 1                | 1 ok             | T 2@0 3@7
         9 | restart 1               | 1 task_not_found | T 2@0 3@7
      `,
      { maxAttempts: 1 },
    );
  });

  it('R9 a restart displaces a head that is scheduled later', () => {
    expectScenario(
      `
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         0 | fail 1#1                | 1 dead           | dead 1
         0 | enqueue T at 50         | 2@50             | T 2@50; dead 1
         9 | restart 1               | 1 as 3           | T 3@9 2@50
         9 | dequeue                 | 3#2              | T [3] 2@50
      `,
      { maxAttempts: 1 },
    );
  });

  it('R6 a dead task is forwarded without its thread, once', () => {
    const sink = { name: 'sink', maxAttempts: 1 };
    expectScenario(
      `
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         0 | dequeue                 | 1#1              | T [1] 2@0
         5 | fail 1#1 for good       | 1 dead > 2       | T 2@0; - 3@5
         5 | restart 1               | 1 task_not_found | T 2@0; - 3@5
         6 | dequeue 9 from sink     | 3#2              | T 2@0; - [3]
         7 | fail 3#2                | 3 dead           | T 2@0; dead 3
      `,
      { deadLetter: { mode: 'forward', queue: 'sink' } },
      [sink],
    );
  });

  it('R6 a discarded task is not found', () => {
    expectScenario(
      `
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         0 | dequeue                 | 1#1              | T [1] 2@0
         5 | fail 1#1 for good       | 1 dead > 2       | T 2@0
         6 | fail 1#1 for good       | 1 task_not_found | T 2@0
      `,
      { deadLetter: { mode: 'discard' } },
    );
  });

  it('R8 after a batch of deletions, promoted names the head after the whole batch', () => {
    expectScenario(`
         0 | enqueue T,T,T           | 1@0, 2@0, 3@0    | T 1@0 2@0 3@0
         1 | delete 1 2              | 1 > 3, 2 > 3     | T 3@0
         2 | enqueue T               | 4@2              | T 3@0 4@2
         3 | delete 4                | 4 ok             | T 3@0
    `);
  });

  it('a task in progress is not rescheduled', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         0 | reschedule 1 to 9       | 1 task_not_enqueued | T [1]
         0 | reschedule 7 to 9       | 7 task_not_found | T [1]
    `);
  });
});

describe('leases', () => {
  it('R7 a lease works until its lapse is applied', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
     50000 | keepalive 1#1           | 1 until 60000    | T [1]
     50000 | lapse                   | nothing          | T [1]
     70000 | complete 1#1            | 1 ok             | nothing
    `);
  });

  it('a lease is not extended past maxRunMs', () => {
    expectScenario(
      `
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
      8000 | keepalive 1#1           | 1 until 15000    | T [1]
      9000 | keepalive 1#1           | 1 until 15000    | T [1]
      `,
      { maxRunMs: 15_000 },
    );
  });

  it('R11 a released task keeps its time or gets a delay, and its attempt is not counted', () => {
    expectScenario(`
         0 | enqueue T,T attempts 1  | 1@0, 2@0         | T 1@0 2@0
         5 | dequeue                 | 1#1              | T [1] 2@0
         6 | release 1#1             | 1@0              | T 1@0 2@0
         7 | dequeue                 | 1#2              | T [1] 2@0
         8 | release 1#2 after 10    | 1@18 > 2         | T 2@0 1@18
         8 | release 1#2             | 1 lease_lost     | T 2@0 1@18
        20 | delete 2                | 2 > 1            | T 1@18
        20 | dequeue                 | 1#3              | T [1]
        20 | fail 1#3                | 1 dead           | dead 1
    `);
  });
});

describe('queues', () => {
  it('R14 no task of a paused queue is claimed, and its members block a thread that spans queues', () => {
    expectScenario(
      `
         0 | enqueue T               | 1@0              | T 1@0
         0 | enqueue T into r        | 2@0              | T 1@0 2@0
         1 | pause q                 | nothing          | T 1@0 2@0
         1 | dequeue                 | nothing          | T 1@0 2@0
         1 | dequeue from r          | nothing          | T 1@0 2@0
         2 | resume q                | nothing          | T 1@0 2@0
         2 | dequeue                 | 1#1              | T [1] 2@0
         3 | pause q                 | nothing          | T [1] 2@0
         4 | complete 1#1            | 1 > 2            | T 2@0
         4 | dequeue from r          | 2#2              | T [2]
      `,
      {},
      [{ name: 'r' }],
    );
  });

  it('equal thread ids are two threads if a queue has its own scope', () => {
    expectScenario(
      `
         0 | enqueue T               | 1@0              | T 1@0
         0 | enqueue T into r        | 2@0              | T 1@0; r/T 2@0
         0 | dequeue from r          | 2#1              | T 1@0; r/T [2]
      `,
      {},
      [{ name: 'r', threadScope: 'queue' }],
    );
  });

  it('a dequeue claims the earliest ready task of a queue', () => {
    expectScenario(`
         5 | enqueue -               | 1@5              | - 1@5
         5 | enqueue T at 2          | 2@2              | T 2@2; - 1@5
         5 | enqueue U at 2          | 3@2              | T 2@2; U 3@2; - 1@5
         5 | dequeue 2               | 2#1, 3#2         | T [2]; U [3]; - 1@5
    `);
  });

  it('a dequeue by type takes the earliest ready tasks of its types and passes the others', () => {
    expectScenario(`
         5 | enqueue - type fax          | 1@5        | - 1@5
         5 | enqueue - type mail         | 2@5        | - 1@5 2@5
         5 | enqueue -                   | 3@5        | - 1@5 2@5 3@5
         5 | enqueue - type mail         | 4@5        | - 1@5 2@5 3@5 4@5
         6 | dequeue 2 of mail           | 2#1, 4#2   | - [2] [4] 1@5 3@5
         7 | dequeue 9 of mail,-         | 3#3        | - [2] [3] [4] 1@5
         8 | dequeue 9 of mail,-         | nothing    | - [2] [3] [4] 1@5
         9 | dequeue                     | 1#4        | - [1] [2] [3] [4]
    `);
  });

  it('a head of a type that no dequeue asks for holds up its thread', () => {
    expectScenario(`
         0 | enqueue T type fax      | 1@0              | T 1@0
         0 | enqueue T type mail     | 2@0              | T 1@0 2@0
         1 | dequeue of mail         | nothing          | T 1@0 2@0
         2 | dequeue of fax          | 1#1              | T [1] 2@0
         3 | complete 1#1            | 1 > 2            | T 2@0
         4 | dequeue of mail         | 2#2              | T [2]
    `);
  });

  it('in a fair queue a time in the past or a release does not move a task ahead', () => {
    expectScenario(
      `
         5 | enqueue T               | 1@5              | T 1@5
         6 | enqueue U at 0          | 2@0              | T 1@5; U 2@0
         7 | dequeue                 | 1#1              | T [1]; U 2@0
         8 | release 1#1             | 1@5              | T 1@5; U 2@0
         9 | dequeue                 | 2#2              | T 1@5; U [2]
      `,
      { ordering: 'fair' },
    );
  });

  it('in a fair queue a promoted head goes to the end', () => {
    expectScenario(
      `
         0 | enqueue T,T,T           | 1@0, 2@0, 3@0    | T 1@0 2@0 3@0
         1 | enqueue U               | 4@1              | T 1@0 2@0 3@0; U 4@1
         2 | dequeue                 | 1#1              | T [1] 2@0 3@0; U 4@1
         3 | complete 1#1            | 1 > 2            | T 2@0 3@0; U 4@1
         4 | dequeue                 | 4#2              | T 2@0 3@0; U [4]
         5 | dequeue                 | 2#3              | T [2] 3@0; U [4]
      `,
      { ordering: 'fair' },
    );
  });
});

describe('scenarios of failures in other queues', () => {
  it('of a retried task and a newer member only the head is claimed, beside other heads and free tasks', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
        10 | fail 1#1 after 0        | 1 retrying@10    | T 1@10
        20 | enqueue T,U,-           | 2@20, 3@20, 4@20 | T 1@10 2@20; U 3@20; - 4@20
        30 | dequeue 10              | 1#2, 3#3, 4#4    | T [1] 2@20; U [3]; - [4]
        31 | dequeue 10              | nothing          | T [1] 2@20; U [3]; - [4]
        40 | complete 1#2            | 1 > 2            | T 2@20; U [3]; - [4]
        40 | dequeue 10              | 2#5              | T [2]; U [3]; - [4]
    `);
  });

  it('no command makes a second member eligible while the first is in progress', () => {
    expectScenario(`
         0 | enqueue T attempts 1    | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         0 | fail 1#1                | 1 dead           | dead 1
         0 | enqueue T at 0          | 2@0              | T 2@0; dead 1
         0 | enqueue T at 50         | 3@50             | T 2@0 3@50; dead 1
         0 | enqueue T at 0          | 4@0              | T 2@0 4@0 3@50; dead 1
         1 | dequeue 9               | 2#2              | T [2] 4@0 3@50; dead 1
         2 | fail 2#2 after 30       | 2 retrying@32 > 4 | T 4@0 2@32 3@50; dead 1
         3 | dequeue 9               | 4#3              | T [4] 2@32 3@50; dead 1
         4 | restart 1               | 1 as 5           | T [4] 5@4 2@32 3@50
         5 | enqueue T,T at 1        | 6@1, 7@1         | T [4] 6@1 7@1 5@4 2@32 3@50
        60 | dequeue 9               | nothing          | T [4] 6@1 7@1 5@4 2@32 3@50
        61 | delete 6                | 6 ok             | T [4] 7@1 5@4 2@32 3@50
        61 | dequeue 9               | nothing          | T [4] 7@1 5@4 2@32 3@50
        62 | complete 4#3            | 4 > 7            | T 7@1 5@4 2@32 3@50
        62 | dequeue 9               | 7#4              | T [7] 5@4 2@32 3@50
    `);
  });

  it('after a long backoff the siblings run first', () => {
    expectScenario(`
         0 | enqueue T,T,T           | 1@0, 2@0, 3@0        | T 1@0 2@0 3@0
         0 | dequeue                 | 1#1                  | T [1] 2@0 3@0
        10 | fail 1#1 after 60000    | 1 retrying@60010 > 2 | T 2@0 3@0 1@60010
        10 | dequeue                 | 2#2                  | T [2] 3@0 1@60010
        20 | complete 2#2            | 2 > 3                | T 3@0 1@60010
        20 | dequeue                 | 3#3                  | T [3] 1@60010
        30 | complete 3#3            | 3 > 1                | T 1@60010
     60009 | dequeue                 | nothing              | T 1@60010
     60010 | dequeue                 | 1#4                  | T [1]
    `);
  });

  it('with no backoff an earlier sibling still goes first', () => {
    expectScenario(`
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         5 | dequeue                 | 1#1              | T [1] 2@0
        10 | fail 1#1 after 0        | 1 retrying@10 > 2 | T 2@0 1@10
        10 | dequeue 9               | 2#2              | T [2] 1@10
    `);
  });

  it('a retry goes before a sibling that is later', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | enqueue T at 10000      | 2@10000          | T 1@0 2@10000
         0 | dequeue                 | 1#1              | T [1] 2@10000
        10 | fail 1#1                | 1 retrying@1010  | T 1@1010 2@10000
     20000 | dequeue 9               | 1#2              | T [1] 2@10000
    `);
  });

  it('after a lapse members with one time run in the order of their ids', () => {
    expectScenario(`
         0 | enqueue T,T,T at 0      | 1@0, 2@0, 3@0    | T 1@0 2@0 3@0
         0 | dequeue                 | 1#1              | T [1] 2@0 3@0
      9999 | lapse                   | nothing          | T [1] 2@0 3@0
     10000 | lapse                   | 1 retrying@11000 > 2 | T 2@0 3@0 1@11000
     20000 | dequeue                 | 2#2              | T [2] 3@0 1@11000
     20000 | complete 2#2            | 2 > 3            | T 3@0 1@11000
     20000 | dequeue                 | 3#3              | T [3] 1@11000
     20000 | complete 3#3            | 3 > 1            | T 1@11000
     20000 | dequeue                 | 1#4              | T [1]
    `);
  });

  it('the token of a lapsed lease is refused during and after the next lease', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
     10000 | lapse                   | 1 retrying@11000 | T 1@11000
     11000 | dequeue                 | 1#2              | T [1]
     11001 | keepalive 1#1           | 1 lease_lost     | T [1]
     11001 | complete 1#1            | 1 lease_lost     | T [1]
     11001 | fail 1#1                | 1 lease_lost     | T [1]
     11002 | complete 1#2            | 1 ok             | nothing
     11003 | complete 1#1            | 1 lease_lost     | nothing
     11003 | complete 1#2            | 1 already_settled completed | nothing
    `);
  });

  it('a worker that repeats a fail gets its outcome', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         1 | fail 1#1                | 1 retrying@1001  | T 1@1001
         2 | fail 1#1                | 1 already_settled retrying | T 1@1001
    `);
  });

  it('an undone dequeue leaves no lease and no attempt', () => {
    expectScenario(`
         0 | enqueue T,T attempts 1  | 1@0, 2@0         | T 1@0 2@0
         5 | dequeue                 | 1#1              | T [1] 2@0
         6 | undo 1#1                | 1@0              | T 1@0 2@0
         6 | dequeue                 | 1#2              | T [1] 2@0
         7 | fail 1#1                | 1 lease_lost     | T [1] 2@0
    `);
  });

  it('the death of a head promotes the next; the death of the last ends the thread', () => {
    expectScenario(
      `
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         0 | dequeue                 | 1#1              | T [1] 2@0
         1 | fail 1#1                | 1 dead > 2       | T 2@0; dead 1
         1 | dequeue                 | 2#2              | T [2]; dead 1
         2 | fail 2#2                | 2 dead           | dead 1 2
         3 | enqueue T               | 3@3              | T 3@3; dead 1 2
         3 | dequeue                 | 3#3              | T [3]; dead 1 2
      `,
      { maxAttempts: 1 },
    );
  });

  it('an unknown id does not affect the other items, and a repetition changes nothing', () => {
    expectScenario(
      `
         0 | enqueue T,U             | 1@0, 2@0         | T 1@0; U 2@0
         0 | dequeue 2               | 1#1, 2#2         | T [1]; U [2]
         1 | fail 1#1 9#9 2#2        | 1 dead, 9 task_not_found, 2 dead | dead 1 2
         2 | fail 1#1 9#9 2#2        | 1 already_settled dead, 9 task_not_found, 2 already_settled dead | dead 1 2
      `,
      { maxAttempts: 1 },
    );
  });

  it('deleting a running task promotes at once, and its worker is refused', () => {
    expectScenario(`
         0 | enqueue T,T             | 1@0, 2@0         | T 1@0 2@0
         0 | dequeue                 | 1#1              | T [1] 2@0
         1 | delete 1                | 1 > 2            | T 2@0
         1 | dequeue                 | 2#2              | T [2]
         2 | keepalive 1#1           | 1 task_not_found | T [2]
         2 | complete 1#1            | 1 task_not_found | T [2]
         2 | fail 1#1                | 1 task_not_found | T [2]
     99999 | complete 2#2            | 2 ok             | nothing
    `);
  });

  it('a deleted task is not retried, not dead and not leased', () => {
    expectScenario(`
         0 | enqueue T               | 1@0              | T 1@0
         0 | dequeue                 | 1#1              | T [1]
         1 | delete 1 1              | 1 ok, 1 task_not_found | nothing
     99999 | lapse                   | nothing          | nothing
     99999 | restart 1               | 1 task_not_found | nothing
    `);
  });

  it('each item of a batch gets its own result', () => {
    expectScenario(`
         0 | enqueue T,T,U,V attempts 1 | 1@0, 2@0, 3@0, 4@0 | T 1@0 2@0; U 3@0; V 4@0
         0 | dequeue 9               | 1#1, 3#2, 4#3    | T [1] 2@0; U [3]; V [4]
         1 | fail 4#3 for good       | 4 dead           | T [1] 2@0; U [3]; dead 4
         2 | complete 1#1 1#1 9#1 3#1 4#3 | 1 > 2, 1 already_settled completed, 9 task_not_found, 3 lease_lost, 4 already_settled dead | T 2@0; U [3]; dead 4
         2 | dequeue 9               | 2#4              | T [2]; U [3]; dead 4
    `);
  });
});

describe('dedup keys', () => {
  it('name the first task until the window ends, from the first enqueue on', () => {
    expectScenario(
      `
         0 | enqueue T key k         | 1@0              | T 1@0
         9 | enqueue T,U key k       | 1 deduplicated, 1 deduplicated | T 1@0
         9 | enqueue U key l         | 2@9              | T 1@0; U 2@9
         9 | delete 1                | 1 ok             | U 2@9
         9 | enqueue T key k         | 1 deduplicated   | U 2@9
        10 | enqueue T,T key k       | 3@10, 3 deduplicated | T 3@10; U 2@9
        19 | enqueue T key k         | 3 deduplicated   | T 3@10; U 2@9
      `,
      { dedupWindowMs: 10 },
    );
  });

  it('mean nothing without a window', () => {
    expectScenario(
      `
         0 | enqueue T,T key k       | 1@0, 2@0         | T 1@0 2@0
      `,
      { dedupWindowMs: 0 },
    );
  });
});

describe('retention', () => {
  it('ends after the end of a task, its restart or its forwarding', () => {
    expectScenario(
      `
         0 | enqueue -,-,- attempts 1 | 1@0, 2@0, 3@0   | - 1@0 2@0 3@0
         0 | dequeue 3               | 1#1, 2#2, 3#3    | - [1] [2] [3]
         1 | complete 1#1            | 1 ok             | - [2] [3]
         1 | fail 2#2 3#3            | 2 dead, 3 dead   | dead 2 3
         9 | restart 2               | 2 as 4           | - 4@9; dead 3
        11 | prune                   | nothing          | - 4@9; dead 3
        12 | prune                   | 1 ok             | - 4@9; dead 3
        13 | complete 1#1            | 1 task_not_found | - 4@9; dead 3
        22 | prune                   | 3 ok             | - 4@9
        29 | prune                   | nothing          | - 4@9
        29 | restart 2               | 2 already_restarted 4 | - 4@9
        30 | prune                   | 2 ok             | - 4@9
      `,
      { retention: { completedMs: 10, deadMs: 20 } },
    );
  });

  it('of 0 keeps nothing', () => {
    expectScenario(
      `
         0 | enqueue -,- attempts 1  | 1@0, 2@0         | - 1@0 2@0
         0 | dequeue 2               | 1#1, 2#2         | - [1] [2]
         1 | complete 1#1            | 1 ok             | - [2]
         1 | fail 2#2                | 2 dead           | nothing
         2 | complete 1#1            | 1 task_not_found | nothing
         2 | fail 2#2                | 2 task_not_found | nothing
      `,
      { retention: { completedMs: 0, deadMs: 0 } },
    );
  });
});

describe('operations', () => {
  it('R9 an undo reverts the restarts that have not started', () => {
    expectScenario(`
         0 | enqueue T,T,- attempts 2 | 1@0, 2@0, 3@0   | T 1@0 2@0; - 3@0
         0 | dequeue 9               | 1#1, 3#2         | T [1] 2@0; - [3]
         1 | fail 1#1 3#2 for good   | 1 dead > 2, 3 dead | T 2@0; dead 1 3
         2 | restart 1 3             | 1 as 4, 3 as 5   | T 2@0 4@2; - 5@2
         2 | dequeue 9               | 2#3, 5#4         | T [2] 4@2; - [5]
         3 | revert 4 5              | 4 ok, 5 task_not_found | T [2]; - [5]; dead 1
         4 | fail 5#4                | 5 retrying@1004  | T [2]; - 5@1004; dead 1
         4 | revert 5 4              | 5 task_not_found, 4 task_not_found | T [2]; - 5@1004; dead 1
         5 | restart 1               | 1 as 6           | T [2] 6@5; - 5@1004
         6 | delete 1                | 1 ok             | T [2] 6@5; - 5@1004
         6 | revert 6                | 6 task_not_found | T [2] 6@5; - 5@1004
    `);
  });

  it('delete tasks of the DLQ and no others', () => {
    expectScenario(
      `
         0 | enqueue -,-             | 1@0, 2@0         | - 1@0 2@0
         0 | dequeue                 | 1#1              | - [1] 2@0
         1 | fail 1#1                | 1 dead           | - 2@0; dead 1
         2 | delete-dead 1 2 9       | 1 ok, 2 task_not_found, 9 task_not_found | - 2@0
      `,
      { maxAttempts: 1 },
    );
  });
});

describe('a worker that crashes on each attempt', () => {
  it('uses up three attempts, each recorded as lapsed, and the thread advances', () => {
    const model = modelWith();
    const table = `
         0 | enqueue T               | 1@0              | T 1@0
         1 | enqueue T at 99000      | 2@99000          | T 1@0 2@99000
         1 | dequeue                 | 1#1              | T [1] 2@99000
     10001 | lapse                   | 1 retrying@11001 | T 1@11001 2@99000
     11001 | dequeue                 | 1#2              | T [1] 2@99000
     21001 | lapse                   | 1 retrying@22001 | T 1@22001 2@99000
     22001 | dequeue                 | 1#3              | T [1] 2@99000
     32001 | lapse                   | 1 dead > 2       | T 2@99000; dead 1
     99000 | dequeue                 | 2#4              | T [2]; dead 1
    `;
    expect(play(model, table)).toEqual(rowsOf(table));
    const recorded = [1, 2, 3].map((attempt) => ({
      attempt,
      errorType: 'KEEPALIVE_LAPSED',
      endedAtMs: (attempt - 1) * 11_000 + 10_001,
    }));
    expect(model.installation.tasks[0]?.failures).toEqual(recorded);
  });
});

describe('phases', () => {
  it('are the first that holds of paused, waiting, backoff, scheduled and ready', () => {
    const model = modelWith();
    play(
      model,
      `
         0 | enqueue T,T |
         0 | enqueue V at 50 |
         0 | dequeue |
         0 | release 1#1 |
         0 | enqueue U |
         1 | dequeue 9 |
         2 | fail 4#3 |
      `,
    );
    const phases = () => model.installation.tasks.map((task) => phaseOf(model.installation, task, 3));
    expect(model.installation.tasks.map((task) => task.state)).toEqual([
      'IN_PROGRESS',
      'ENQUEUED',
      'ENQUEUED',
      'ENQUEUED',
    ]);
    expect(phases().slice(1)).toEqual(['waiting', 'scheduled', 'backoff']);
    model.perform({ kind: 'delete', ids: [1] }, 3);
    expect(phases().slice(1)).toEqual(['ready', 'scheduled', 'backoff']);
    model.perform({ kind: 'pause', queue: 'q' }, 3);
    expect(phases().slice(1)).toEqual(['paused', 'paused', 'paused']);
  });
});

describe('backoff', () => {
  it("is the task's own, else that of its queue at the time of the failure", () => {
    const model = modelWith();
    const own = { type: 'fixed', initialMs: 7, factor: 1, maxMs: 7 } as const;
    const tasks = [
      { queue: 'q', threadId: null },
      { queue: 'q', threadId: null, backoff: own },
    ];
    model.perform({ kind: 'enqueue', tasks }, 0);
    const [queue] = model.installation.queues;
    if (queue !== undefined) queue.backoff = { ...own, initialMs: 5 };
    model.perform({ kind: 'dequeue', queue: 'q', max: 2, workerId: 'w' }, 0);
    const items = [1, 2].map((id) => ({ id, token: id }));
    expect(model.perform({ kind: 'fail', items }, 1)).toMatchObject([
      { scheduledAtMs: 6 },
      { scheduledAtMs: 8 },
    ]);
  });

  it.each([
    [1, 100],
    [2, 300],
    [3, 900],
    [4, 1_000],
    [60, 1_000],
    [1_000, 1_000],
  ])('grows by 3 from 100 ms to at most 1 s: attempt %i waits %i ms', (attempt, waitMs) => {
    expect(backoffMs({ type: 'exponential', initialMs: 100, factor: 3, maxMs: 1_000 }, attempt)).toBe(waitMs);
  });

  it('stays fixed', () => {
    expect(backoffMs({ type: 'fixed', initialMs: 100, factor: 3, maxMs: 1_000 }, 5)).toBe(100);
  });
});
