import { describe, expect, it } from '@jest/globals';
import type { Command } from './commands.js';
import { tasksToExpire } from './expiry.js';
import { newInstallation, type Queue } from './installation.js';
import { perform } from './model.js';
import { modelWith, play, rowsOf } from './scenario.js';

const scenarios: readonly [title: string, table: string, settings: Partial<Queue>][] = [
  [
    'E1, E2: a task starts until just before its expiry, runs on, and gets no retry after it',
    `0  | enqueue T at 10 ttl 5 | 1@10            | T 1@10
     14 | dequeue               | 1#1             | T [1]
     15 | expire                | nothing         | T [1]
     15 | fail 1#1 after 0      | 1 retrying@15   | T 1@15
     15 | dequeue               | nothing         | T 1@15
     15 | expire                | 1 dead          | dead 1`,
    {},
  ],
  [
    'E1: a reservation stops at a member that expires soon, and expiry passes over those that it was given',
    `0    | enqueue T,T until 1101 | 1@0, 2@0 | T 1@0 2@0
     0    | enqueue T until 1100   | 3@0      | T 1@0 2@0 3@0
     0    | dequeue ahead 9        | 1#1 (2)  | T [1] 2@0 3@0
     2000 | expire                 | 3 dead   | T [1] 2@0; dead 3`,
    { lookahead: 9 },
  ],
  [
    'E2, E3: a paused queue cancels its expired tasks, also in a strict thread',
    `0 | enqueue T,T | 1@0, 2@0   | T 1@0 2@0
     0 | pause       | nothing    | T 1@0 2@0
     5 | expire      | 1 ok, 2 ok | nothing`,
    { ttlMs: 5, onExpiry: 'cancel', onDeath: 'hold' },
  ],
  [
    'E5: a time in the past is accepted, and a restart has no expiry',
    `5  | enqueue T until 1 | 1@5    | T 1@5
     5  | expire            | 1 dead | dead 1
     6  | restart 1         | 1 as 2 | T 2@6
     99 | dequeue           | 2#1    | T [2]`,
    { ttlMs: 5 },
  ],
];

describe('expiry', () => {
  it.each(scenarios)('%s', (_title, table, settings) => {
    expect(play(modelWith(settings), table)).toEqual(rowsOf(table));
  });

  it('R23: a task that expired before it was due is retried at once, in front', () => {
    const model = newInstallation([{ name: 'q', onDeath: 'hold' }]);
    perform(
      model,
      { kind: 'enqueue', tasks: [{ queue: 'q', threadId: 'T', scheduledAtMs: 99, expiresAtMs: 5 }] },
      0,
    );
    perform(model, { kind: 'expire' }, 5);
    perform(model, { kind: 'restart', ids: [1] }, 6);
    expect(model.tasks[1]).toMatchObject({ scheduledAtMs: 6, isPinned: true });
  });

  it('R29: a task that never ran is restarted before the dead tasks with larger ids', () => {
    const model = newInstallation([{ name: 'q', maxAttempts: 1 }]);
    const tasks = [99, 1, 99, 1].map((ttlMs) => ({ queue: 'q', threadId: 'T', ttlMs }));
    perform(model, { kind: 'enqueue', tasks }, 0);
    perform(model, { kind: 'expire' }, 1);
    for (const proof of [
      { id: 1, token: 1 },
      { id: 3, token: 2 },
    ]) {
      perform(model, { kind: 'dequeue', queue: 'q', max: 1, workerId: 'w' }, 1);
      perform(model, { kind: 'fail', items: [proof] }, 1);
    }
    perform(model, { kind: 'restart', ids: [4, 3, 2, 1] }, 2);
    expect(model.tasks.flatMap(({ restartedFrom }) => restartedFrom ?? [])).toEqual([1, 2, 3, 4]);
  });

  it('E4: members of a strict thread die one at a time, each in its turn', () => {
    const model = newInstallation([{ name: 'q', onDeath: 'hold', ttlMs: 5 }]);
    const dueAfter = (command: Command): number[] => {
      perform(model, command, 9);
      return tasksToExpire(model, 9).map(({ id }) => id);
    };
    const task = { queue: 'q', threadId: 'T' };
    perform(model, { kind: 'enqueue', tasks: [task, task] }, 0);
    expect(dueAfter({ kind: 'pause', queue: 'q' })).toEqual([1]);
    expect(dueAfter({ kind: 'expire' })).toEqual([]);
    expect(dueAfter({ kind: 'restart', ids: [1] })).toEqual([]);
    expect(dueAfter({ kind: 'delete', ids: [3] })).toEqual([2]);
  });
});
