import { describe, expect, it } from '@jest/globals';
import type { Command, ItemResult } from './commands.js';
import type { Queue } from './installation.js';
import { brokenByStep, brokenInvariants, type LiveTask, type Observation } from './invariants.js';
import { modelWith, play, rowsOf } from './scenario.js';

const reserved = `
  0 | enqueue T,T,T,T | 1@0, 2@0, 3@0, 4@0 | T 1@0 2@0 3@0 4@0
  0 | dequeue ahead 9 | 1#1 (2 3 4)        | T [1] 2@0 3@0 4@0`;

const scenarios: readonly [title: string, table: string, settings?: Partial<Queue>][] = [
  [
    'A2: only a dequeue that asks reserves, up to the first member that is not due or not wanted',
    `0 | enqueue T,T,T        | 1@0, 2@0, 3@0 | T 1@0 2@0 3@0
     0 | enqueue T type mail  | 4@0           | T 1@0 2@0 3@0 4@0
     0 | enqueue T at 5       | 5@5           | T 1@0 2@0 3@0 4@0 5@5
     0 | dequeue              | 1#1           | T [1] 2@0 3@0 4@0 5@5
     0 | release 1#1          | 1@0           | T 1@0 2@0 3@0 4@0 5@5
     0 | dequeue of - ahead 9 | 1#2 (2 3)     | T [1] 2@0 3@0 4@0 5@5
     0 | release 1#2          | 1@0           | T 1@0 2@0 3@0 4@0 5@5
     0 | dequeue ahead 9      | 1#3 (2 3 4)   | T [1] 2@0 3@0 4@0 5@5`,
  ],
  [
    'A2: a reservation ends after a second, and its members can still be reported',
    `${reserved}
     999  | report running 1#1               | 1 until 10999 (2 3 4)  | T [1] 2@0 3@0 4@0
     1000 | report complete 1#1, running 2#1 | 1 ok, 2 until 11000 () | T [2] 3@0 4@0`,
  ],
  [
    'A3: a failure hands back the rest, and competes',
    `${reserved}
     5    | report complete 1#1, fail 2#1 | 1 > 3, 2 retrying@1005 > 3 | T 3@0 4@0 2@1005
     6    | complete 3#1                  | 3 lease_lost               | T 3@0 4@0 2@1005
     2000 | dequeue ahead 9               | 3#2 (4)                    | T [3] 4@0 2@1005`,
  ],
  [
    'A3: a member that fails and stays in front is not named as promoted',
    `0 | enqueue T,T                           | 1@0, 2@0           | T 1@0 2@0
     0 | dequeue ahead 9                       | 1#1 (2)            | T [1] 2@0
     5 | report complete 1#1, fail 2#1 after 0 | 1 ok, 2 retrying@5 | T 2@5`,
  ],
  [
    'A3: a report can be repeated with more members',
    `${reserved}
     5 | report complete 1#1, running 2#1     | 1 ok, 2 until 10005 (3 4)                            | T [2] 3@0 4@0
     6 | report complete 1#1 2#1, running 3#1 | 1 already_settled completed, 2 ok, 3 until 10006 (4) | T [3] 4@0`,
  ],
  [
    'A3: a report that is out of order changes nothing',
    `${reserved}
     5 | complete 1#1 3#1             | 1 conflict, 3 conflict | T [1] 2@0 3@0 4@0
     5 | report fail 1#1, running 2#1 | 1 conflict, 2 conflict | T [1] 2@0 3@0 4@0
     5 | keepalive 2#1                | 2 conflict             | T [1] 2@0 3@0 4@0`,
  ],
  [
    'A3, A5: the thread waits for the handler of a deleted member',
    `${reserved}
     1 | delete 2                             | 2 ok                                      | T [1] 3@0 4@0
     2 | report running 1#1                   | 1 until 10002 ()                          | T [1] 3@0 4@0
     3 | report complete 1#1, running 2#1     | 1 conflict, 2 task_not_found              | T [1] 3@0 4@0
     4 | report complete 1#1 2#1, running 3#1 | 1 ok, 2 task_not_found, 3 until 10004 (4) | T [3] 4@0`,
  ],
  [
    'A5: a pause and an earlier arrival end the reservation, and started members still count',
    `${reserved}
     1 | pause              | nothing          | T [1] 2@0 3@0 4@0
     1 | report running 1#1 | 1 until 10001 () | T [1] 2@0 3@0 4@0
     2 | resume             | nothing          | T [1] 2@0 3@0 4@0
     2 | enqueue T at -1    | 5@-1             | T [1] 5@-1 2@0 3@0 4@0
     2 | report running 1#1 | 1 until 10002 () | T [1] 5@-1 2@0 3@0 4@0
     3 | complete 1#1 2#1   | 1 > 5, 2 > 5     | T 5@-1 3@0 4@0`,
  ],
  [
    'A6: a lapse costs nothing, and the next one follows R7',
    `${reserved}
     10000 | lapse           | 1@0        | T 1@0? 2@0? 3@0? 4@0?
     10000 | dequeue ahead 9 | 1#2        | T [1] 2@0? 3@0? 4@0?
     20000 | lapse           | 1 dead > 2 | T 2@0? 3@0? 4@0?; dead 1`,
    { maxAttempts: 1 },
  ],
  [
    'A6: a task whose worker has handed back the others lapses alone',
    `${reserved}
     0     | report running 1#1 alone | 1 until 10000 ()     | T [1] 2@0 3@0 4@0
     10000 | lapse                    | 1 retrying@11000 > 2 | T 2@0 3@0 4@0 1@11000`,
  ],
  [
    'A7: maxRunMs counts from the report that first names a member',
    `${reserved}
     400 | report complete 1#1, running 2#1 | 1 ok, 2 until 900 (3 4) | T [2] 3@0 4@0
     800 | report running 2#1               | 2 until 900 (3 4)       | T [2] 3@0 4@0`,
    { maxRunMs: 500 },
  ],
];

describe('lookahead', () => {
  it.each(scenarios.map(([title, table, settings]) => ({ title, table, settings })))(
    '$title',
    ({ table, settings }) => {
      expect(play(modelWith({ lookahead: 5, ...settings }), table)).toEqual(rowsOf(table));
    },
  );

  it('A2: the threads of a response share 1,000 members', () => {
    const model = modelWith({ lookahead: 250 });
    const tasks = Array.from({ length: 301 }, (_, index) => ({
      queue: 'q',
      threadId: index < 100 ? `U${index}` : 'T',
    }));
    model.perform({ kind: 'enqueue', tasks }, 0);
    const results = model.perform(
      { kind: 'dequeue', queue: 'q', max: 101, workerId: 'w', lookahead: 250 },
      0,
    );
    expect(results.at(-1)).toMatchObject({ reservedIds: [102, 103, 104, 105, 106, 107, 108, 109, 110] });
  });
});

describe('the invariants of lookahead find', () => {
  const model = modelWith({ lookahead: 5 });
  play(model, reserved);
  const before = model.observe();
  const changed = (id: number, change: Partial<LiveTask>): Observation => ({
    ...before,
    live: before.live.map((task) => (task.id === id ? { ...task, ...change } : task)),
  });
  const brokenBy = (command: Command, result: ItemResult, after: Observation): string =>
    brokenByStep({ before, command, nowMs: 0, results: [result], after }).join();
  const ok = { id: 1, status: 'ok' } as const;

  it.each<[number, Partial<LiveTask>, string]>([
    [2, { reservedIds: [3] }, 'A1: task 2 reserves members without a lease'],
    [2, { thread: '/U' }, 'A1: reserved task 2 is no waiting member'],
    [2, { attempt: 1 }, 'A2: reserved task 2 may have run before'],
    [1, { isPossiblyRun: true }, 'A6: task 1 is possibly run and reserves members'],
  ])('task %d with %j', (id, change, message) => {
    expect(brokenInvariants(changed(id, change))).toContain(message);
  });

  it('a reservation with a gap, and a neighbour that loses an attempt', () => {
    const report = { kind: 'report', items: [] } as const;
    expect(brokenBy(report, { ...ok, reservedIds: [2, 4] }, before)).toMatch(/^A5: task 4 /);
    expect(brokenBy(report, ok, changed(3, { attempt: 1 }))).toMatch(/^A3: .* task 3$/);
  });

  it('a lapse that costs an attempt or marks nothing', () => {
    expect(brokenBy({ kind: 'lapse' }, ok, before)).toMatch(/^A6: .* cost task 1/);
    expect(brokenBy({ kind: 'lapse' }, ok, changed(1, { attempt: 0 }))).toMatch(/^A6: task 1 is not marked/);
  });
});
