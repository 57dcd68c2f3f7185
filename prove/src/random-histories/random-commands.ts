import type { OverrideChange } from '@spool/oracle/overrides.js';
import * as fc from 'fast-check';
import type { LeaseProof } from '@spool/oracle/commands.js';
import type { Backoff, DeadLetter, Queue } from '@spool/oracle/installation.js';
import { longWaitMs, type ModelWorld } from './comparison.js';
import {
  emptyRequest,
  markerOf,
  nowMs,
  type CallRequest,
  type ClaimRequest,
  type Item,
  type SentTask,
} from '../history.js';
import type { JoinRequest } from './join-comparison.js';
import type { RetryFilter } from './retry-comparison.js';
import { dayMs, hourMs, minuteMs } from '../time.js';

/** The dead tasks that an operation covers. */
export interface OperationFilter {
  readonly queue?: string;
  readonly type?: string;
  readonly errorType?: string;
  readonly threadId?: string;
  readonly ids?: readonly number[];
}

/** The action of a command: a call, new settings of a queue, a hold, a join, an operation or its undo, or a step of the clock. */
export type Action =
  | { readonly kind: 'call'; readonly request: CallRequest }
  | { readonly kind: 'configure'; readonly queue: string; readonly change: Partial<Queue> }
  | { readonly kind: 'operate'; readonly action: 'restart' | 'delete'; readonly filter: OperationFilter }
  | { readonly kind: 'retry-now'; readonly filter: RetryFilter }
  | { readonly kind: 'hold'; readonly queue: string; readonly threadId: string; readonly isHeld: boolean }
  | {
      readonly kind: 'override';
      readonly queue: string;
      readonly limitKey: string;
      readonly change: OverrideChange;
    }
  | { readonly kind: 'open-join'; readonly request: JoinRequest }
  | { readonly kind: 'delete-join' | 'close-join'; readonly choice: number }
  | { readonly kind: 'undo'; readonly choice: number }
  | { readonly kind: 'step-clock'; readonly byMs: number };

/** A random command. It becomes an action that refers to the tasks of a world; a failure prints its name. */
export interface RandomCommand {
  readonly name: string;
  readonly toAction: (world: ModelWorld) => Action;
}

export const call = (request: Partial<CallRequest>): Action => ({
  kind: 'call',
  request: { ...emptyRequest, ...request },
});
const unknown: LeaseProof = { id: 999_999_999, token: 999_999_999 };
export const choice = fc.nat(999);
const choices = fc.array(choice, { minLength: 1, maxLength: 4 });

const pick = <Of>(items: readonly Of[], chosen: number, otherwise: Of): Of =>
  items[chosen % Math.max(1, items.length)] ?? otherwise;

export const heldIn = ({ certainTasks }: ModelWorld): LeaseProof[] =>
  certainTasks.flatMap(({ id, lease }) => (lease === null ? [] : [{ id, token: lease.token }]));

/** Mostly current leases, else any earlier lease, or an unknown one. */
const proofsIn = (world: ModelWorld, chosen: readonly number[]): LeaseProof[] => {
  const leases = world.leases.filter(({ id }) => !world.expired.has(id));
  const held = heldIn(world);
  return chosen.map((one) => {
    const rest = Math.floor(one / 10);
    if (one % 10 === 9) return unknown;
    return one % 10 >= 7 ? pick(leases, rest, unknown) : pick(held, rest, unknown);
  });
};

/** Mostly tasks in a wanted state (null for any), else any task, each once. */
const idsIn = ({ certainTasks }: ModelWorld, chosen: readonly number[], state: string | null): number[] => {
  const all = certainTasks.map(({ id }) => id);
  const wanted = certainTasks.filter((task) => state === null || task.state === state).map(({ id }) => id);
  const ids = chosen.map((one) => pick(one % 5 === 4 ? all : wanted, Math.floor(one / 5), unknown.id));
  return [...new Set(ids)];
};

/** Offsets so far apart that the duration of a call makes no difference, and some so short that tasks come due. */
const offsets = [null, null, null, -3_600_000, -1_000, -1_000, 300, 900, dayMs] as const;
export const offset = fc.constantFrom(...offsets);
export const timeAfter = (offsetMs: number | null): { scheduledAtMs?: number } =>
  offsetMs === null ? {} : { scheduledAtMs: Math.floor(nowMs()) + offsetMs };

let markers = 0;
export const newMarker = (): string => {
  markers += 1;
  return markerOf(`r${markers}`);
};

/** Differs from the backoff of each queue by more than the duration of a call. */
const ownBackoff: Backoff = { type: 'exponential', initialMs: 800, factor: 2, maxMs: 1_200 };
const taskTypes = ['mail', 'bill'] as const;
const errorTypes = ['Timeout', 'Refused'] as const;

const newTask = fc.record({
  thread: choice,
  offset,
  attempts: fc.option(fc.integer({ min: 1, max: 4 })),
  type: fc.constantFrom(null, null, ...taskTypes),
  backoff: fc.constantFrom(null, null, null, ownBackoff),
  key: fc.constantFrom(null, null, null, null, 'k1', 'k2'),
  priority: fc.constantFrom(null, null, 0, 4, 9),
  limitKey: fc.constantFrom(null, 'x', 'x', 'y'),
});

type TaskChoices = typeof newTask extends fc.Arbitrary<infer Choices> ? Choices : never;

const sentTaskOf = (world: ModelWorld, task: TaskChoices): SentTask => ({
  marker: newMarker(),
  threadId: world.thread(task.thread),
  ...timeAfter(task.offset),
  ...(task.attempts === null ? {} : { maxAttempts: task.attempts }),
  ...(task.type === null ? {} : { type: task.type }),
  ...(task.backoff === null ? {} : { backoff: task.backoff }),
  ...(task.key === null ? {} : { dedupKey: task.key }),
  ...(task.priority === null ? {} : { priority: task.priority }),
  ...(task.limitKey === null ? {} : { limitKey: task.limitKey }),
});

export const enqueue = fc
  .record({ queue: choice, tasks: fc.array(newTask, { minLength: 1, maxLength: 4 }) })
  .map(({ queue, tasks }): RandomCommand => ({
    name: `enqueue ${tasks.length}`,
    toAction: (world) =>
      call({ queue: world.queue(queue), sent: tasks.map((task) => sentTaskOf(world, task)) }),
  }));

/** A new version of the record that a thread of the first queue stands for (D1, D2, D5). */
export const editOf = (thread: number, dedupMode: 'replace' | 'debounce'): RandomCommand => ({
  name: `${dedupMode} a version`,
  toAction: (world) => {
    const threadId = world.thread(thread);
    const time = dedupMode === 'debounce' ? timeAfter(-1_000) : {};
    const version = { marker: newMarker(), threadId, dedupKey: `record-${threadId}`, dedupMode, ...time };
    return call({ queue: world.queue(0), sent: [version] });
  },
});

export const dedupMode = fc.constantFrom('replace', 'replace', 'debounce');
export const edit = fc.tuple(choice, dedupMode).map(([thread, mode]) => editOf(thread, mode));

export const claimOf = (max: number, dice: number): ClaimRequest => ({
  max,
  waitMs: 0,
  workerId: 'commands',
  // Otherwise the timeout of the queue applies.
  ...(dice < 3 ? { keepaliveTimeoutMs: dice === 0 ? 1_000 : 70_000 } : {}),
});

const typesToDequeue = fc.constantFrom(null, null, null, [null], ['mail'], [null, 'bill'], ['mail', 'bill']);

const claim = fc
  .record({
    max: fc.integer({ min: 1, max: 4 }),
    dice: fc.nat(7),
    types: typesToDequeue,
    lookahead: fc.constantFrom(0, 0, 1, 9),
  })
  .map(({ max, dice, types, lookahead }) => ({
    ...claimOf(max, dice),
    lookahead,
    ...(types === null ? {} : { types }),
  }));

const dequeue = fc.record({ queue: choice, claim }).map(({ queue, claim: wanted }): RandomCommand => ({
  name: `dequeue ${wanted.max} of ${wanted.types?.join() ?? 'all'} for ${wanted.keepaliveTimeoutMs ?? 'the usual time'}`,
  toAction: (world) => call({ queue: world.queue(queue), claim: wanted }),
}));

/** Waits if a task comes due soon. */
const wait = choice.map((queue): RandomCommand => ({
  name: 'dequeue 1 and wait',
  toAction: (world) => {
    const name = world.queue(queue);
    const waitMs = world.isWorthWaiting(name) ? longWaitMs : 0;
    return call({ queue: name, claim: { ...claimOf(1, 1), waitMs } });
  },
}));

export interface FailureOptions {
  readonly retryable: boolean;
  readonly retryAfterMs: number | null;
  readonly errorType: string | null;
}
const failureOptions = fc.record({
  // Dead tasks are what restarts and operations need.
  retryable: fc.nat(2).map((dice) => dice > 0),
  retryAfterMs: fc.constantFrom(null, null, 0, 600, dayMs),
  errorType: fc.constantFrom(null, ...errorTypes),
});
export const failureOf = (
  proof: LeaseProof,
  { retryable, retryAfterMs, errorType }: FailureOptions,
): Item => ({
  verb: 'fail',
  ...proof,
  retryable,
  ...(errorType === null ? {} : { errorType }),
  ...(retryAfterMs === null ? {} : { retryAfterMs }),
});
/** Every other token reports a result. */
const completionOf = (proof: LeaseProof): Item => ({
  verb: 'complete',
  ...proof,
  ...(proof.token % 2 === 0 ? { result: markerOf(`result of ${proof.token}`) } : {}),
});

const complete = choices.map((chosen): RandomCommand => ({
  name: 'complete',
  toAction: (world) => call({ items: proofsIn(world, chosen).map(completionOf) }),
}));

const fail = fc
  .record({ chosen: choices, options: failureOptions })
  .map(({ chosen, options }): RandomCommand => ({
    name: `fail ${options.retryable ? '' : 'for good '}after ${options.retryAfterMs ?? 'backoff'}`,
    toAction: (world) => call({ items: proofsIn(world, chosen).map((proof) => failureOf(proof, options)) }),
  }));

const exchange = fc
  .record({
    queue: choice,
    completed: choices,
    failed: choices,
    options: failureOptions,
    claim: fc.option(claim),
  })
  .map(({ queue, completed, failed, options, claim: wanted }): RandomCommand => {
    const itemsIn = (world: ModelWorld): Item[] => [
      ...proofsIn(world, completed).map(completionOf),
      ...proofsIn(world, failed).map((proof) => failureOf(proof, options)),
    ];
    return {
      name: 'exchange',
      toAction: (world) => call({ queue: world.queue(queue), items: itemsIn(world), claim: wanted }),
    };
  });

/** A report about what the latest reserving dequeue handed out (A3). It may repeat members, or skip one. */
export const report = fc
  .record({
    count: fc.nat(3),
    end: fc.constantFrom('running', 'running', 'running', 'hand back', 'complete', 'fail', 'release'),
    skipped: fc.nat(15),
    options: failureOptions,
    claim: fc.option(claim, { freq: 2 }),
  })
  .map(({ count, end, skipped, options, claim: wanted }): RandomCommand => ({
    name: `report ${count} and ${end}`,
    toAction: (world) => {
      const { token } =
        world.leases.findLast((proof, index, all) => all[index - 1]?.token === proof.token) ?? unknown;
      const given = world.leases.filter((proof) => proof.token === token && !world.expired.has(proof.id));
      const place = Math.min(count, given.length - 1);
      const last = given[place] ?? unknown;
      const completed = given.slice(0, place).toSpliced(skipped, 1).map(completionOf);
      if (end === 'release') return call({ items: [{ verb: end, ...last }] });
      const queue = world.model.tasks.find(({ id }) => id === last.id)?.queue ?? world.queue(0);
      const running: Item = { verb: 'running', ...last, handBack: end === 'hand back' };
      const settled = end === 'fail' ? failureOf(last, options) : completionOf(last);
      return call({
        queue,
        items: [...completed, end === 'fail' || end === 'complete' ? settled : running],
        claim: wanted,
      });
    },
  }));

const followUp = fc.record({
  task: newTask,
  queue: fc.constantFrom(null, null, null, null, null, 0, 0, 1, 1, 2, 2, 'unknown'),
  isCompared: fc.boolean(),
});

/** The same command, whose completions carry follow-ups (F1 to F3). It names each task once. */
export const withFollowUps = (commands: fc.Arbitrary<RandomCommand>): fc.Arbitrary<RandomCommand> =>
  fc
    .record({
      command: commands,
      sets: fc.array(fc.array(followUp, { maxLength: 3 }), { minLength: 4, maxLength: 4 }),
    })
    .map(({ command, sets }) => ({
      name: `${command.name} with follow-ups`,
      toAction: (world) => {
        const action = command.toAction(world);
        if (action.kind !== 'call') return action;
        const items = action.request.items
          .filter(({ id }, index, all) => all.findIndex((first) => first.id === id) === index)
          .map((item, index): Item => {
            const followUps = (sets[index] ?? []).map(({ task, queue, isCompared }) => ({
              ...sentTaskOf(world, task),
              ...(queue !== null && { queue: typeof queue === 'string' ? queue : world.queue(queue) }),
              isCompared,
            }));
            return item.verb === 'complete' && followUps.length > 0 ? { ...item, followUps } : item;
          });
        return call({ ...action.request, items });
      },
    }));

/** It has no failures, because a task that the same call forwards has no known place among the follow-ups. */
const completeAndTake = fc
  .record({ queue: choice, chosen: choices, claim })
  .map(({ queue, chosen, claim: wanted }): RandomCommand => ({
    name: 'complete and take',
    toAction: (world) =>
      call({ queue: world.queue(queue), items: proofsIn(world, chosen).map(completionOf), claim: wanted }),
  }));

const release = fc
  .record({ chosen: choices, delayMs: fc.constantFrom(null, null, 0, 300, dayMs) })
  .map(({ chosen, delayMs }): RandomCommand => {
    const delay = delayMs === null ? {} : { delayMs };
    const itemsIn = (world: ModelWorld): Item[] =>
      proofsIn(world, chosen).map((proof) => ({ verb: 'release', ...proof, ...delay }));
    return { name: 'release', toAction: (world) => call({ items: itemsIn(world) }) };
  });

export const keepalive = fc
  .record({
    chosen: choices,
    extendMs: fc.constantFrom(null, 1_000, 120_000),
    progress: fc.constantFrom(null, 'half', 'done'),
  })
  .map(({ chosen, extendMs, progress }): RandomCommand => {
    const extension = {
      ...(extendMs === null ? {} : { extendMs }),
      ...(progress === null ? {} : { progress: markerOf(progress) }),
    };
    const itemsIn = (world: ModelWorld): Item[] =>
      proofsIn(world, chosen).map((proof) => ({ verb: 'keepalive', ...proof, ...extension }));
    return { name: 'keepalive', toAction: (world) => call({ items: itemsIn(world) }) };
  });

export const deletion = choices.map((chosen): RandomCommand => ({
  name: 'delete',
  toAction: (world) =>
    call({ items: idsIn(world, chosen, null).map((id): Item => ({ verb: 'delete', id })) }),
}));

export const reschedule = fc
  .record({ one: choice, offset })
  .map(({ one, offset: offsetMs }): RandomCommand => ({
    name: `reschedule by ${offsetMs ?? 0}`,
    toAction: (world) => {
      const [id = unknown.id] = idsIn(world, [one], 'ENQUEUED');
      const scheduledAtMs = Math.floor(nowMs()) + (offsetMs ?? -1_000);
      return call({ items: [{ verb: 'reschedule', id, scheduledAtMs }] });
    },
  }));

const restart = fc
  .record({ chosen: choices, offset, hasPayload: fc.boolean() })
  .map(({ chosen, offset: offsetMs, hasPayload }): RandomCommand => {
    const itemsIn = (world: ModelWorld): Item[] => {
      const at = timeAfter(offsetMs);
      const ids = idsIn(world, chosen, 'DEAD');
      // A new payload goes with one id only.
      if (hasPayload)
        return ids.slice(0, 1).map((id) => ({ verb: 'restart', id, ...at, marker: newMarker() }));
      return ids.map((id) => ({ verb: 'restart', id, ...at }));
    };
    return {
      name: `restart ${hasPayload ? 'with a new payload ' : ''}at ${offsetMs ?? 'no time'}`,
      toAction: (world) => call({ items: itemsIn(world) }),
    };
  });

const operate = fc
  .record({
    queue: choice,
    action: fc.constantFrom('restart', 'restart', 'delete'),
    by: fc.constantFrom('queue', 'queue', 'type', 'errorType', 'thread', 'ids'),
    chosen: choices,
  })
  .map(({ queue, action, by, chosen }): RandomCommand => {
    const filterIn = (world: ModelWorld): OperationFilter => {
      const [first = 0] = chosen;
      const threadId = world.thread(first);
      switch (by) {
        case 'type':
          return { queue: world.queue(queue), type: pick(taskTypes, first, 'mail') };
        case 'errorType':
          return { queue: world.queue(queue), errorType: pick(errorTypes, first, 'Timeout') };
        case 'thread':
          return { queue: world.queue(queue), ...(threadId === null ? {} : { threadId }) };
        case 'ids':
          return { ids: idsIn(world, chosen, 'DEAD') };
        default:
          return { queue: world.queue(queue) };
      }
    };
    return {
      name: `${action} by ${by}`,
      toAction: (world) => ({ kind: 'operate', action, filter: filterIn(world) }),
    };
  });

export const retryQueue = (queue: number): RandomCommand => ({
  name: 'retry a queue now',
  toAction: (world) => ({ kind: 'retry-now', filter: { queue: world.queue(queue) } }),
});

const retryTasks = choices.map((chosen): RandomCommand => ({
  name: 'retry tasks now',
  toAction: (world) => ({ kind: 'retry-now', filter: { ids: idsIn(world, chosen, 'ENQUEUED') } }),
}));

export const undo = choice.map((one): RandomCommand => ({
  name: 'undo',
  toAction: () => ({ kind: 'undo', choice: one }),
}));

export const pauseOrResume = fc
  .record({ queue: choice, queueCommand: fc.constantFrom('pause', 'resume', 'resume') })
  .map(({ queue, queueCommand }): RandomCommand => ({
    name: queueCommand,
    toAction: (world) => call({ queue: world.queue(queue), queueCommand }),
  }));

export const holdOrRelease = fc
  .record({ queue: choice, thread: fc.nat(2), isHeld: fc.boolean() })
  .map(({ queue, thread, isHeld }): RandomCommand => ({
    name: isHeld ? 'hold a thread' : 'release a thread',
    toAction: (world) => ({
      kind: 'hold',
      queue: world.queue(queue),
      threadId: world.thread(thread) ?? '',
      isHeld,
    }),
  }));

const override = fc
  .record({
    queue: choice,
    limitKey: fc.constantFrom('x', 'x', 'y'),
    change: fc.oneof(
      fc.record({ isPaused: fc.boolean() }),
      fc.record({ maxInProgress: fc.constantFrom(null, 1, 3) }),
    ),
  })
  .map(({ queue, ...wanted }): RandomCommand => ({
    name: `override ${JSON.stringify(wanted)}`,
    toAction: (world) => ({ kind: 'override', queue: world.queue(queue), ...wanted }),
  }));

const change = fc.oneof(
  fc.record({ retryOrder: fc.constantFrom('compete', 'block'), onDeath: fc.constantFrom('advance', 'hold') }),
  fc.record({ maxAttempts: fc.integer({ min: 1, max: 3 }) }),
  fc.record({ backoff: fc.constant<Backoff>({ type: 'fixed', initialMs: 1_000, factor: 1, maxMs: 1_000 }) }),
  fc.record({ keepaliveTimeoutMs: fc.constantFrom(30_000, 60_000) }),
  fc.record({
    limits: fc.constantFrom({}, { maxInProgress: 2 }, { maxInProgress: 3, perKey: { maxInProgress: 2 } }),
  }),
  fc.record({ onExpiry: fc.constantFrom('die', 'cancel') }),
  fc.record({ lookahead: fc.constantFrom(0, 3) }),
  fc.record({ ordering: fc.constantFrom('scheduled', 'fair') }),
  fc.record({ deadLetter: fc.constantFrom<DeadLetter>({ mode: 'retain' }, { mode: 'discard' }) }),
);

const configure = fc.record({ queue: choice, change }).map(({ queue, change: wanted }): RandomCommand => ({
  name: `configure ${Object.keys(wanted).join()}`,
  toAction: (world) => ({ kind: 'configure', queue: world.queue(queue), change: wanted }),
}));

export const usualCommands = [
  { weight: 6, arbitrary: enqueue },
  { weight: 6, arbitrary: dequeue },
  { weight: 1, arbitrary: wait },
  { weight: 3, arbitrary: complete },
  { weight: 2, arbitrary: withFollowUps(complete) },
  { weight: 2, arbitrary: withFollowUps(completeAndTake) },
  { weight: 4, arbitrary: fail },
  { weight: 2, arbitrary: exchange },
  { weight: 1, arbitrary: report },
  { weight: 2, arbitrary: release },
  { weight: 2, arbitrary: keepalive },
  { weight: 2, arbitrary: deletion },
  { weight: 3, arbitrary: reschedule },
  { weight: 4, arbitrary: restart },
  { weight: 2, arbitrary: operate },
  { weight: 2, arbitrary: undo },
  { weight: 1, arbitrary: fc.oneof(choice.map(retryQueue), retryTasks) },
  { weight: 1, arbitrary: pauseOrResume },
  { weight: 2, arbitrary: holdOrRelease },
  { weight: 1, arbitrary: configure },
  { weight: 2, arbitrary: override },
];

/** No time to live is so near the length of a reservation that the duration of a call makes a difference (E1). */
export const enqueueExpiring = fc
  .record({
    queue: choice,
    tasks: fc.array(fc.record({ task: newTask, ttlMs: fc.constantFrom(null, 700, 700, dayMs) }), {
      minLength: 1,
      maxLength: 3,
    }),
  })
  .map(({ queue, tasks }): RandomCommand => ({
    name: `enqueue ${tasks.length} with an expiry`,
    toAction: (world) =>
      call({
        queue: world.queue(queue),
        sent: tasks.map(({ task, ttlMs }) => ({
          ...sentTaskOf(world, task),
          ...(ttlMs === null ? { expiresAtMs: Math.floor(nowMs()) - minuteMs } : { ttlMs }),
        })),
      }),
  }));

/** A join is in the first queue, which keeps it after its end. */
export const openJoin = fc
  .record({
    threads: fc.array(choice, { minLength: 1, maxLength: 2 }),
    finalThread: choice,
    waitsForDead: fc.boolean(),
  })
  .map(({ threads, finalThread, waitsForDead }): RandomCommand => ({
    name: `open a join of ${threads.length}${waitsForDead ? ' that waits for dead tasks' : ''}`,
    toAction: (world) => {
      const taskIn = (thread: number) => ({ threadId: world.thread(thread), payload: newMarker() });
      const request = {
        queue: world.queue(0),
        tasks: threads.map(taskIn),
        finalTask: taskIn(finalThread),
        waitsForDead,
      };
      return { kind: 'open-join', request };
    },
  }));

export const deleteJoin = choice.map((one): RandomCommand => ({
  name: 'delete a join',
  toAction: () => ({ kind: 'delete-join', choice: one }),
}));

export const closeJoin = choice.map((one): RandomCommand => ({
  name: 'close a blocked join',
  toAction: () => ({ kind: 'close-join', choice: one }),
}));

/** Steps over the windows of deduplication, the leases, the backoffs and the retentions; and back. */
const clockSteps = [-hourMs, -hourMs, minuteMs, 11 * minuteMs, 2 * hourMs, 25 * hourMs, 49 * hourMs];

export const clockStep = fc.constantFrom(...clockSteps).map((byMs): RandomCommand => ({
  name: `step the clock by ${byMs} ms`,
  toAction: () => ({ kind: 'step-clock', byMs }),
}));
