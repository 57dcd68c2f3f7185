import type { Command, LeaseProof, NewTask, ReportItem } from '@spool/oracle/commands.js';
import { phaseOf, type QueueSettings } from '@spool/oracle/installation.js';
import { brokenInvariants } from '@spool/oracle/invariants.js';
import * as fc from 'fast-check';
import type { Engine } from './memory-transaction.js';
import { emptyWorld, step, type World } from './search.js';

/** Queues with different orders, backoffs, dead-letter policies and thread scopes. */
const variedQueues: readonly QueueSettings[] = [
  {
    name: 'plain',
    maxAttempts: 3,
    backoff: { type: 'exponential', initialMs: 5, factor: 3, maxMs: 20 },
    keepaliveTimeoutMs: 20,
    lookahead: 3,
  },
  {
    name: 'fair',
    ordering: 'fair',
    maxAttempts: 2,
    backoff: { type: 'fixed', initialMs: 3, factor: 1, maxMs: 3 },
    keepaliveTimeoutMs: 10,
    maxRunMs: 25,
    lookahead: 5,
    deadLetter: { mode: 'forward', queue: 'plain' },
  },
  {
    name: 'own',
    threadScope: 'queue',
    maxAttempts: 1,
    keepaliveTimeoutMs: 15,
    deadLetter: { mode: 'discard' },
  },
];

/** Makes a command that refers to tasks and leases of a world. */
type CommandIn = (world: World) => Command;

const queueName = fc.constantFrom('plain', 'fair', 'own');
const threadId = fc.constantFrom('A', 'B', 'C', 'D', null);
const offsetMs = fc.integer({ min: -40, max: 40 });
const picks = fc.array(fc.nat(999), { minLength: 1, maxLength: 4 });
const unknown: LeaseProof = { id: 99_999, token: 99_999 };

function pick<Item>(items: readonly Item[], choice: number, otherwise: Item): Item {
  return items[choice % Math.max(1, items.length)] ?? otherwise;
}

/** Mostly current leases, else one that a later lease replaced, any earlier lease, or an unknown one. */
function proofsIn(world: World, choices: readonly number[]): LeaseProof[] {
  const held = world.observed.live.flatMap(({ id, token }) => (token === null ? [] : [{ id, token }]));
  const lost = world.leases.filter(({ id, token }) =>
    held.some((now) => now.id === id && now.token !== token),
  );
  return choices.map((choice) => {
    const rest = Math.floor(choice / 10);
    switch (choice % 10) {
      case 7:
        return pick(world.leases, rest, unknown);
      case 8:
        return pick(lost, rest, unknown);
      case 9:
        return unknown;
      default:
        return pick(held, rest, unknown);
    }
  });
}

function idsIn(world: World, choices: readonly number[], wanted: readonly { id: number }[]): number[] {
  const all = [...world.observed.live, ...world.observed.ended];
  return choices.map((choice) => pick(choice % 4 === 3 ? all : wanted, Math.floor(choice / 4), unknown).id);
}

const newTask = fc
  .record({
    queue: queueName,
    threadId,
    offset: fc.option(offsetMs),
    attempts: fc.option(fc.integer({ min: 1, max: 4 })),
  })
  .map(({ queue, threadId: thread, offset, attempts }) => (world: World): NewTask => ({
    queue,
    threadId: thread,
    ...(offset === null ? {} : { scheduledAtMs: world.nowMs + offset }),
    ...(attempts === null ? {} : { maxAttempts: attempts }),
  }));

const enqueue = fc.array(newTask, { minLength: 1, maxLength: 4 }).map((tasks): CommandIn => (world) => ({
  kind: 'enqueue',
  tasks: tasks.map((task) => task(world)),
}));

const dequeue = fc
  .record({ queue: queueName, max: fc.integer({ min: 1, max: 4 }) })
  .map((request): CommandIn => () => ({ kind: 'dequeue', workerId: 'worker', ...request }));

const settle = fc
  .record({ kind: fc.constantFrom('complete', 'undo'), picks })
  .map(({ kind, picks: choices }): CommandIn => (world) => ({ kind, items: proofsIn(world, choices) }));

const fail = fc
  .record({ picks, retryable: fc.integer({ min: 0, max: 4 }), afterMs: fc.option(fc.nat(30)) })
  .map(({ picks: choices, retryable, afterMs }): CommandIn => (world) => {
    const added = { retryable: retryable > 0, ...(afterMs === null ? {} : { retryAfterMs: afterMs }) };
    return { kind: 'fail', items: proofsIn(world, choices).map((proof) => ({ ...proof, ...added })) };
  });

const release = fc
  .record({ picks, afterMs: fc.option(fc.nat(30)) })
  .map(({ picks: choices, afterMs }): CommandIn => (world) => {
    const delay = afterMs === null ? {} : { delayMs: afterMs };
    return { kind: 'release', items: proofsIn(world, choices).map((proof) => ({ ...proof, ...delay })) };
  });

const keepalive = fc
  .record({ picks, extendMs: fc.option(fc.integer({ min: 1, max: 50 })) })
  .map(({ picks: choices, extendMs }): CommandIn => (world) => {
    const extension = extendMs === null ? {} : { extendMs };
    return {
      kind: 'keepalive',
      items: proofsIn(world, choices).map((proof) => ({ ...proof, ...extension })),
    };
  });

const deletion = picks.map((choices): CommandIn => (world) => ({
  kind: 'delete',
  ids: idsIn(world, choices, world.observed.live),
}));

const reschedule = fc.tuple(fc.nat(999), offsetMs).map(([choice, offset]): CommandIn => (world) => {
  const [id = unknown.id] = idsIn(world, [choice], world.observed.live);
  return { kind: 'reschedule', id, scheduledAtMs: world.nowMs + offset };
});

const restart = fc
  .record({ picks, offset: fc.option(offsetMs) })
  .map(({ picks: choices, offset }): CommandIn => (world) => {
    const dead = world.observed.ended.filter((task) => task.state === 'DEAD');
    const time = offset === null ? {} : { scheduledAtMs: world.nowMs + offset };
    return { kind: 'restart', ids: idsIn(world, choices, dead), ...time };
  });

const pauseOrResume = fc.record({ kind: fc.constantFrom('pause', 'resume', 'resume'), queue: queueName }).map(
  (command): CommandIn =>
    () =>
      command,
);

const lapse = fc.constant<CommandIn>(() => ({ kind: 'lapse' }));

/** A command and the time that passes before it, which is negative when the clock steps back (R4). */
interface Step {
  readonly commandIn: CommandIn;
  readonly elapsedMs: number;
}

const elapsed = fc.oneof(
  { weight: 5, arbitrary: fc.integer({ min: 0, max: 3 }) },
  { weight: 2, arbitrary: fc.integer({ min: 4, max: 30 }) },
  { weight: 1, arbitrary: fc.integer({ min: -15, max: -1 }) },
);

const anyCommand = fc.oneof(
  { weight: 5, arbitrary: enqueue },
  { weight: 6, arbitrary: dequeue },
  { weight: 3, arbitrary: settle },
  { weight: 4, arbitrary: fail },
  { weight: 2, arbitrary: release },
  { weight: 1, arbitrary: keepalive },
  { weight: 2, arbitrary: lapse },
  { weight: 2, arbitrary: deletion },
  { weight: 3, arbitrary: reschedule },
  { weight: 2, arbitrary: restart },
  { weight: 1, arbitrary: pauseOrResume },
);

/** A random history. */
export const history: fc.Arbitrary<Step[]> = fc.array(
  fc.record({ commandIn: anyCommand, elapsedMs: elapsed }),
  {
    minLength: 1,
    maxLength: 60,
    size: 'max',
  },
);

const hotQueue = fc.constantFrom('plain', 'plain', 'plain', 'fair');
const rarely = <Value>(value: Value) => fc.nat(7).map((dice) => (dice === 7 ? value : {}));

const burst = fc
  .record({
    queue: hotQueue,
    threadId: fc.constantFrom('A', 'B'),
    tasks: fc.array(
      fc.oneof(rarely({ type: 'mail' }), rarely({ limitKey: 'key' }), rarely({ limitKey: 'other' })),
      {
        minLength: 2,
        maxLength: 5,
      },
    ),
  })
  .map(({ tasks, ...common }): CommandIn => () => ({
    kind: 'enqueue',
    tasks: tasks.map((task) => ({ ...common, ...task })),
  }));

const reserve = fc
  .tuple(
    fc.record({
      queue: hotQueue,
      max: fc.integer({ min: 1, max: 2 }),
      lookahead: fc.integer({ min: 1, max: 6 }),
    }),
    fc.oneof(rarely({ types: [null] }), rarely({ keepaliveTimeoutMs: 2_000 })),
  )
  .map(([request, more]): CommandIn => () => ({ kind: 'dequeue', workerId: 'worker', ...request, ...more }));

const reportEnd = fc.constantFrom(
  { verb: 'complete' },
  { verb: 'fail' },
  { verb: 'fail', retryable: false },
  { verb: 'release' },
  { verb: 'running' },
  { verb: 'running' },
  { verb: 'running', handBack: true },
);

/** A report about all that a dequeue handed out, so it often repeats settled members. Some skip one, or fail one early. */
const report = fc
  .record({
    choice: fc.nat(999),
    count: fc.constantFrom(0, 1, 1, 2, 3, 5),
    end: reportEnd,
    skipped: fc.nat(15),
    failed: fc.nat(30),
  })
  .map(({ choice, count, end, skipped, failed }): CommandIn => (world) => {
    const [{ token } = unknown] = proofsIn(world, [choice]);
    const given = world.leases.filter((proof) => proof.token === token).slice(0, count + 1);
    const items = given.map((proof, place): ReportItem =>
      place === given.length - 1
        ? { ...proof, ...end }
        : { ...proof, verb: place === failed ? 'fail' : 'complete' },
    );
    return { kind: 'report', items: items.toSpliced(skipped, 1) };
  });

const promptly = (commandIn: fc.Arbitrary<CommandIn>) => fc.record({ commandIn, elapsedMs: fc.nat(1) });
const duringReservation = fc.oneof(
  { weight: 8, arbitrary: promptly(report) },
  { weight: 4, arbitrary: promptly(fc.oneof(reschedule, deletion, pauseOrResume)) },
  { weight: 4, arbitrary: fc.record({ commandIn: anyCommand, elapsedMs: elapsed }) },
  { weight: 1, arbitrary: fc.record({ commandIn: fc.oneof(report, lapse), elapsedMs: fc.constant(1_000) }) },
);

/** A random history of few threads, whose leases reserve members. */
export const hotHistory: fc.Arbitrary<Step[]> = fc
  .array(fc.tuple(promptly(burst), promptly(reserve), fc.array(duringReservation, { maxLength: 8 })), {
    minLength: 1,
    maxLength: 5,
  })
  .map((rounds) => rounds.flat(2));

const startMs = 1_000;

function differentPhases({ installation, store, nowMs }: World): string[] {
  const enqueued = installation.tasks.filter((task) => task.state === 'ENQUEUED');
  const expected = enqueued.map((task) => `${task.id} ${phaseOf(installation, task, nowMs)}`).join();
  const actual = store.phases(nowMs).join();
  return expected === actual ? [] : [`phases: the model has ${expected}, the engine ${actual}`];
}

/** Plays a history on model and engine. Returns their first difference and the commands up to it, or null. */
export function findDisagreement(steps: readonly Step[], engine?: Engine): string | null {
  let world = emptyWorld(variedQueues, startMs, engine);
  const played: { nowMs: number; command: Command }[] = [];
  for (const { commandIn, elapsedMs } of steps) {
    const nowMs = world.nowMs + elapsedMs;
    const command = commandIn({ ...world, nowMs });
    played.push({ nowMs, command });
    const { world: next, differences } = step(world, command, nowMs);
    const wrong = [...differences, ...brokenInvariants(next.observed), ...differentPhases(next)];
    if (wrong.length > 0) return [...played.map((each) => JSON.stringify(each)), ...wrong].join('\n');
    world = next;
  }
  return null;
}
