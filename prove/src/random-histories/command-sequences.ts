import * as fc from 'fast-check';
import type { ModelWorld } from './comparison.js';
import type { SentTask } from '../history.js';
import { dayMs, hourMs } from '../time.js';
import {
  call,
  choice,
  claimOf,
  clockStep,
  closeJoin,
  dedupMode,
  deleteJoin,
  deletion,
  edit,
  editOf,
  enqueue,
  enqueueExpiring,
  failureOf,
  type FailureOptions,
  heldIn,
  holdOrRelease,
  keepalive,
  newMarker,
  offset,
  openJoin,
  pauseOrResume,
  type RandomCommand,
  report,
  reschedule,
  retryQueue,
  timeAfter,
  undo,
  usualCommands,
  withFollowUps,
} from './random-commands.js';

const failAll = (options: FailureOptions): RandomCommand => ({
  name: `fail all ${options.retryable ? '' : 'for good'}`,
  toAction: (world) => call({ items: heldIn(world).map((proof) => failureOf(proof, options)) }),
});

const enqueueOne = (queue: number): RandomCommand => ({
  name: 'enqueue 1',
  toAction: (world) =>
    call({ queue: world.queue(queue), sent: [{ marker: newMarker(), threadId: null, maxAttempts: 3 }] }),
});

const dequeueFour = (queue: number): RandomCommand => ({
  name: 'dequeue 4',
  toAction: (world) => call({ queue: world.queue(queue), claim: claimOf(4, 7) }),
});

const restartAll = (queue: number): RandomCommand => ({
  name: 'restart by queue',
  toAction: (world) => ({ kind: 'operate', action: 'restart', filter: { queue: world.queue(queue) } }),
});

/** Tasks of a queue die, are restarted by an operation, and fail before it is undone: too rare among single commands. */
const outage = choice.map((queue): RandomCommand[] => {
  const failure = { retryAfterMs: dayMs, errorType: 'Timeout' };
  return [
    enqueueOne(queue),
    dequeueFour(queue),
    failAll({ ...failure, retryable: false }),
    restartAll(queue),
    dequeueFour(queue),
    failAll({ ...failure, retryable: true }),
    {
      name: 'undo the last',
      toAction: ({ operations }) => ({
        kind: 'undo',
        choice: Math.max(0, operations.filter(({ action }) => action === 'restart').length - 1),
      }),
    },
  ];
});

/** A worker asks again and again for more time than its queue allows: too rare among single commands. */
const longRun = choice.map((queue): RandomCommand[] => {
  const extendAll: RandomCommand = {
    name: 'extend all',
    toAction: (world) =>
      call({ items: heldIn(world).map((proof) => ({ verb: 'keepalive', ...proof, extendMs: 120_000 })) }),
  };
  return [enqueueOne(queue), dequeueFour(queue), extendAll, extendAll, extendAll];
});

/** The head of a strict thread fails, dies, and is retried in front: too rare among single commands. */
const ledger = fc.record({ queue: choice, thread: fc.nat(2) }).map(({ queue, thread }): RandomCommand[] => {
  const strict = { retryOrder: 'block', onDeath: 'hold', deadLetter: { mode: 'retain' } } as const;
  const failure = { retryAfterMs: 0, errorType: 'Timeout' };
  const sentIn = (world: ModelWorld): SentTask => ({
    marker: newMarker(),
    threadId: world.thread(thread),
    maxAttempts: 3,
  });
  return [
    {
      name: 'configure a ledger',
      toAction: (world) => ({ kind: 'configure', queue: world.queue(queue), change: strict }),
    },
    {
      name: 'enqueue 2',
      toAction: (world) => call({ queue: world.queue(queue), sent: [sentIn(world), sentIn(world)] }),
    },
    dequeueFour(queue),
    failAll({ ...failure, retryable: true }),
    dequeueFour(queue),
    failAll({ ...failure, retryable: false }),
    restartAll(queue),
  ];
});

/** Two members of a thread die in the reverse order of their first runs, and come back: too rare among single commands. */
const overtakenRetry = fc
  .record({ queue: choice, thread: fc.nat(2), isByIds: fc.boolean() })
  .map(({ queue, thread, isByIds }): RandomCommand[] => {
    const competing = { retryOrder: 'compete', onDeath: 'advance', deadLetter: { mode: 'retain' } } as const;
    const sentIn = (world: ModelWorld): SentTask[] =>
      [2, 1].map((maxAttempts) => ({ marker: newMarker(), threadId: world.thread(thread), maxAttempts }));
    const failNext = [
      dequeueFour(queue),
      failAll({ retryable: true, retryAfterMs: 0, errorType: 'Timeout' }),
    ];
    const restartByIds: RandomCommand = {
      name: 'restart all by their ids',
      toAction: (world) =>
        call({
          items: world.model.tasks
            .filter(({ id, state }) => state === 'DEAD' && !world.expired.has(id))
            .map(({ id }) => ({ verb: 'restart', id })),
        }),
    };
    return [
      {
        name: 'let retries compete',
        toAction: (world) => ({ kind: 'configure', queue: world.queue(queue), change: competing }),
      },
      { name: 'enqueue 2', toAction: (world) => call({ queue: world.queue(queue), sent: sentIn(world) }) },
      ...failNext,
      ...failNext,
      ...failNext,
      isByIds ? restartByIds : restartAll(queue),
    ];
  });

/** Several members wait in backoff, perhaps behind one at the start of 1970, and are retried: too rare among single commands. */
const backlogOfRetries = fc
  .record({
    queue: choice,
    thread: fc.nat(2),
    offsets: fc.tuple(offset, offset),
    earlyMs: fc.constantFrom(null, 0, 1, 2),
  })
  .map(({ queue, thread, offsets: offsetsMs, earlyMs }): RandomCommand[] => {
    const enqueueAt = (time: () => { scheduledAtMs?: number }): RandomCommand => ({
      name: 'enqueue 1',
      toAction: (world) =>
        call({
          queue: world.queue(queue),
          sent: [{ marker: newMarker(), threadId: world.thread(thread), maxAttempts: 3, ...time() }],
        }),
    });
    return [
      ...offsetsMs.map((offsetMs) => enqueueAt(() => timeAfter(offsetMs))),
      ...[dayMs, hourMs].flatMap((retryAfterMs) => [
        dequeueFour(queue),
        failAll({ retryable: true, retryAfterMs, errorType: 'Timeout' }),
      ]),
      ...(earlyMs === null ? [] : [enqueueAt(() => ({ scheduledAtMs: earlyMs }))]),
      retryQueue(queue),
      dequeueFour(queue),
    ];
  });

/** Commands and reports meet a reservation within its second: too rare among single commands. */
const hotThread = fc
  .record({
    queue: fc.nat(1),
    thread: fc.nat(2),
    dice: fc.nat(2),
    commands: fc.array(
      fc.oneof(
        { weight: 6, arbitrary: report },
        { weight: 4, arbitrary: withFollowUps(report) },
        deletion,
        reschedule,
        enqueue,
        keepalive,
        holdOrRelease,
        pauseOrResume,
      ),
      { minLength: 2, maxLength: 5 },
    ),
  })
  .map(({ queue, thread, dice, commands }): RandomCommand[] => {
    const sentIn = (world: ModelWorld): SentTask[] =>
      Array.from({ length: 5 }, () => ({ marker: newMarker(), threadId: world.thread(thread) }));
    return [
      { name: 'enqueue 5', toAction: (world) => call({ queue: world.queue(queue), sent: sentIn(world) }) },
      {
        name: 'reserve',
        toAction: (world) =>
          call({ queue: world.queue(queue), claim: { ...claimOf(4, dice), lookahead: 9 } }),
      },
      ...commands,
    ];
  });

/** The versions of one record run, fail, die and are restarted, with other tasks in their thread (D2, D5). */
const versions = fc
  .record({
    thread: choice,
    mode: dedupMode,
    retryOrder: fc.constantFrom('compete', 'block'),
    onDeath: fc.constantFrom('advance', 'hold'),
  })
  .chain(({ thread, mode, ...change }) => {
    const failure = { retryAfterMs: dayMs, errorType: null };
    const inThread = (world: ModelWorld): SentTask => ({
      marker: newMarker(),
      threadId: world.thread(thread),
    });
    const step = fc.oneof(
      { weight: 4, arbitrary: fc.constantFrom(editOf(thread, mode), dequeueFour(0)) },
      { weight: 3, arbitrary: fc.boolean().map((retryable) => failAll({ ...failure, retryable })) },
      { weight: 2, arbitrary: fc.constant(restartAll(0)) },
      { weight: 1, arbitrary: fc.oneof(undo, report) },
      {
        weight: 2,
        arbitrary: fc.constantFrom<RandomCommand>(
          {
            name: 'enqueue 1',
            toAction: (world) => call({ queue: world.queue(0), sent: [inThread(world)] }),
          },
          {
            name: 'reserve',
            toAction: (world) => call({ queue: world.queue(0), claim: { ...claimOf(4, 7), lookahead: 9 } }),
          },
        ),
      },
    );
    const configure: RandomCommand = {
      name: 'configure the order',
      toAction: (world) => ({ kind: 'configure', queue: world.queue(0), change }),
    };
    return fc
      .array(step, { minLength: 6, maxLength: 12 })
      .map((steps) => [configure, editOf(thread, mode), dequeueFour(0), ...steps]);
  });

const historyOf = (
  commands: readonly fc.WeightedArbitrary<RandomCommand>[],
  ...sequences: fc.WeightedArbitrary<RandomCommand[]>[]
): fc.Arbitrary<RandomCommand[]> => {
  const one = fc.oneof(...commands).map((command) => [command]);
  const parts = fc.oneof(
    { weight: 40, arbitrary: one },
    { weight: 1, arbitrary: outage },
    { weight: 1, arbitrary: longRun },
    { weight: 2, arbitrary: ledger },
    { weight: 2, arbitrary: overtakenRetry },
    { weight: 2, arbitrary: hotThread },
    { weight: 1, arbitrary: backlogOfRetries },
    ...sequences,
  );
  return fc.array(parts, { minLength: 1, maxLength: 40, size: 'max' }).map((history) => history.flat());
};

/** Random sequences of commands. */
export const randomHistory = historyOf(
  [
    ...usualCommands,
    { weight: 4, arbitrary: openJoin },
    { weight: 1, arbitrary: deleteJoin },
    { weight: 2, arbitrary: closeJoin },
    { weight: 3, arbitrary: enqueueExpiring },
    { weight: 3, arbitrary: edit },
  ],
  { weight: 3, arbitrary: versions },
);

/** The same without joins, expiry and versions, in between which the database's clock is stepped. */
export const steppedHistory = historyOf([...usualCommands, { weight: 5, arbitrary: clockStep }]);
