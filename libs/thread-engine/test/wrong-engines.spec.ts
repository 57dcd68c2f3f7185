// @nightly It searches histories for each wrong engine.
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { Member, MemberReference, ThreadChange, ThreadSnapshot } from '../src/index.js';
import { realEngine as engine, type Engine } from './memory-transaction.js';
import { findDisagreement, history, hotHistory } from './random-histories.js';
import {
  emptyWorld,
  hotThread,
  hotWorld,
  search,
  searchedQueue,
  showCounterexample,
  startMs,
} from './search.js';

type Decide = Engine['decideThread'];

function withDecision(decideThread: Decide): Engine {
  return { ...engine, decideThread };
}

function mapMembers(snapshot: ThreadSnapshot, map: (member: Member) => Member): ThreadSnapshot {
  const { inProgress, head, earliestOther } = snapshot;
  return {
    ...snapshot,
    inProgress: inProgress === null ? null : map(inProgress),
    head: head === null ? null : map(head),
    earliestOther:
      earliestOther === null || earliestOther === 'not-loaded' ? earliestOther : map(earliestOther),
  };
}

/** Runs the engine on members with mapped ids and times, and maps its plan back. */
function decideMapped(
  snapshot: ThreadSnapshot,
  changes: readonly ThreadChange[],
  mapping: { id: (id: string) => string; timeMs: (timeMs: number) => number },
): ReturnType<Decide> {
  const ids = new Map<string, string>();
  const times = new Map<string | number, number>();
  const mapMember = (member: Member): Member => {
    const id = mapping.id(member.id);
    ids.set(id, member.id);
    times.set(id, member.scheduledAtMs);
    return { id, scheduledAtMs: mapping.timeMs(member.scheduledAtMs) };
  };
  const mappedSnapshot = mapMembers(snapshot, mapMember);
  const mappedChanges = changes.map((change): ThreadChange => {
    if (change.kind === 'leaves') return { ...change, id: mapping.id(change.id) };
    if (change.kind === 'returns') return { kind: 'returns', ...mapMember(change) };
    times.set(change.arrival, change.scheduledAtMs);
    return { ...change, scheduledAtMs: mapping.timeMs(change.scheduledAtMs) };
  });
  const plan = engine.decideThread(mappedSnapshot, mappedChanges);
  const restore = (reference: MemberReference | null): MemberReference | null => {
    if (reference === null) return null;
    if (reference.kind === 'arrival')
      return { ...reference, scheduledAtMs: times.get(reference.arrival) ?? 0 };
    return { ...reference, id: ids.get(reference.id) ?? '', scheduledAtMs: times.get(reference.id) ?? 0 };
  };
  const demotedId = plan.demotedId === null ? null : (ids.get(plan.demotedId) ?? null);
  return { ...plan, current: restore(plan.current), promoted: restore(plan.promoted), demotedId };
}

const sameId = (id: string): string => id;
const sameTime = (timeMs: number): number => timeMs;

/** Engines with one wrong decision about a thread. */
const wrongThreadDecisions: Readonly<Record<string, Engine>> = {
  'the head is chosen by id alone': withDecision((snapshot, changes) =>
    decideMapped(snapshot, changes, { id: sameId, timeMs: () => 0 }),
  ),
  'ids are compared as text': withDecision((snapshot, changes) =>
    decideMapped(snapshot, changes, { id: (id) => id.padEnd(19, '0'), timeMs: sameTime }),
  ),
  'a head is elected while a member is in progress': withDecision((snapshot, changes) => {
    const plan = engine.decideThread(snapshot, changes);
    const arrival = changes.find((change) => change.kind === 'arrives');
    if (snapshot.inProgress === null || plan.promoted !== null || arrival === undefined) return plan;
    return { ...plan, promoted: { ...arrival, kind: 'arrival' } };
  }),
  'a retry always becomes the current member': withDecision((snapshot, changes) => {
    const plan = engine.decideThread(snapshot, changes);
    const retried = changes.find(
      (change) => change.kind === 'returns' && change.id === snapshot.inProgress?.id,
    );
    if (retried?.kind !== 'returns') return plan;
    const current: MemberReference = { ...retried, kind: 'member' };
    return { ...plan, current, promoted: current };
  }),
  'a displaced head stays eligible': withDecision((snapshot, changes) => ({
    ...engine.decideThread(snapshot, changes),
    demotedId: null,
  })),
  'an earlier arrival displaces no head': withDecision((snapshot, changes) => {
    const plan = engine.decideThread(snapshot, changes);
    const { head } = snapshot;
    if (head === null || plan.demotedId === null || plan.current?.kind !== 'arrival') return plan;
    return { ...plan, current: { kind: 'member', ...head }, promoted: null, demotedId: null };
  }),
  'no member is promoted when the running member leaves': withDecision((snapshot, changes) => {
    const plan = engine.decideThread(snapshot, changes);
    const leaves = changes.some(
      (change) => change.kind === 'leaves' && change.id === snapshot.inProgress?.id,
    );
    return leaves ? { ...plan, promoted: null } : plan;
  }),
  'the size is never decremented': withDecision((snapshot, changes) => {
    const plan = engine.decideThread(snapshot, changes);
    return { ...plan, size: plan.size === 0 ? 0 : Math.max(plan.size, snapshot.size) };
  }),
};

/** Engines with one wrong decision about a lease or an attempt. */
const wrongLeaseDecisions: Readonly<Record<string, Engine>> = {
  'the token is not checked': {
    ...engine,
    checkToken: (state, token) =>
      state.currentToken === null ? engine.checkToken(state, token) : { kind: 'current' },
  },
  'the outcome of a settled token is not kept': {
    ...engine,
    checkToken: (state, token) => engine.checkToken({ ...state, settledOutcome: null }, token),
  },
  'one attempt too many is allowed': {
    ...engine,
    decideFailure: (failed) => engine.decideFailure({ ...failed, maxAttempts: failed.maxAttempts + 1 }),
  },
  'a failure that is not retryable is retried': {
    ...engine,
    decideFailure: (failed) => engine.decideFailure({ ...failed, retryable: true }),
  },
  'a release counts as an attempt': {
    ...engine,
    decideRelease: (released) => ({ ...engine.decideRelease(released), attempt: released.attempt }),
  },
  'a restart keeps its old time': { ...engine, scheduleRestart: () => 0 },
  'an explicit time in the past becomes now': {
    ...engine,
    scheduleArrival: (arrival) => {
      const { requestedAtMs, nowMs } = arrival;
      return engine.scheduleArrival({
        ...arrival,
        requestedAtMs: requestedAtMs === null ? null : Math.max(requestedAtMs, nowMs),
      });
    },
  },
};

/** Engines with one wrong decision that needs a clock that steps back or several kinds of queues to show. */
const wrongQueueDecisions: Readonly<Record<string, Engine>> = {
  'dead tasks come back in the order of their ids': {
    ...engine,
    compareFirstRuns: (left, right) => Number(left.id) - Number(right.id),
  },
  'arrivals follow a clock that steps back': {
    ...engine,
    scheduleArrival: (arrival) => engine.scheduleArrival({ ...arrival, lastArrivalMs: null }),
  },
  'explicit times delay later arrivals': {
    ...engine,
    scheduleArrival: (arrival) => {
      const { scheduledAtMs } = engine.scheduleArrival(arrival);
      return { scheduledAtMs, lastArrivalMs: Math.max(scheduledAtMs, arrival.lastArrivalMs ?? 0) };
    },
  },
  'a fair queue orders by scheduledAt': {
    ...engine,
    decideEligibleAtMs: (_ordering, scheduledAtMs) => scheduledAtMs,
  },
  'a discarding queue keeps its dead tasks': {
    ...engine,
    decideDeadRoute: (policy) => (policy.mode === 'discard' ? 'retain' : engine.decideDeadRoute(policy)),
  },
  'the phase of a waiting retry is scheduled': {
    ...engine,
    phaseOf: (task) => engine.phaseOf({ ...task, attempt: 0 }),
  },
  'a lease outlasts maxRunMs': {
    ...engine,
    leaseExpiryMs: (term) => engine.leaseExpiryMs({ ...term, maxRunMs: 0 }),
  },
};

/** Engines with one wrong decision about a reservation. */
const wrongLookaheadDecisions: Readonly<Record<string, Engine>> = {
  'the member that a report names becomes eligible': {
    ...engine,
    decideAdvance: (...given) => {
      const plan = engine.decideAdvance(...given);
      return { ...plan, promoted: plan.current };
    },
  },
  'a member that is not due is reserved': {
    ...engine,
    decideReservation: (task, others, terms) =>
      engine.decideReservation(task, others, { ...terms, nowMs: Infinity }),
  },
  'a report may skip a member': {
    ...engine,
    decideReport: (line, items) =>
      engine.decideReport(
        { ...line, ids: line.ids.filter((id, place) => place === 0 || items.some((item) => item.id === id)) },
        items,
      ),
  },
  'a report goes on after a failure': {
    ...engine,
    decideReport: (line, items) =>
      engine.decideReport(
        line,
        items.map((item) => (item.kind === 'fail' ? { ...item, kind: 'complete' } : item)),
      ),
  },
  'a reservation outlasts a pause': {
    ...engine,
    standingIds: (reservation, state) => engine.standingIds(reservation, { ...state, isStopped: false }),
  },
  'a reservation passes an earlier arrival': {
    ...engine,
    standingIds: (reservation, state) =>
      engine.standingIds(reservation, {
        ...state,
        others: state.others.filter(({ id }) => reservation.ids.includes(id)),
      }),
  },
  'the lapse of a reservation costs an attempt': { ...engine, possiblyRunIds: () => [] },
  'a lapse marks only the task in progress': {
    ...engine,
    possiblyRunIds: (...given) => engine.possiblyRunIds(...given).slice(0, 1),
  },
};

/** The same where it takes types, keys, a second or many moves to show. */
const wrongReservationBounds: Readonly<Record<string, Engine>> = {
  'tasks that are possibly run share a lease': {
    ...engine,
    decideReservation: (task, others, terms) =>
      engine.decideReservation(
        { ...task, isPossiblyRun: false },
        others.map((other) => ({ ...other, isPossiblyRun: false })),
        terms,
      ),
  },
  'a type that was not asked for is reserved': {
    ...engine,
    decideReservation: (task, others, terms) =>
      engine.decideReservation(task, others, { ...terms, types: undefined }),
  },
  'a member of another key is reserved': {
    ...engine,
    decideReservation: (task, others, terms) =>
      engine.decideReservation(
        task,
        others.map((other) => ({ ...other, limitKey: task.limitKey })),
        terms,
      ),
  },
  'the lookahead of the queue is ignored': { ...engine, reservationSize: ({ ofRequest }) => ofRequest },
  'a reservation never ends': {
    ...engine,
    standingIds: (reservation, state) => engine.standingIds({ ...reservation, untilMs: Infinity }, state),
  },
};

const testTimeoutMs = 120_000;
const fixedSeed = { seed: 1, numRuns: 2_000, endOnFailure: true };
const space = { threadIds: ['A'], tasksPerThread: 3, workers: 2 };
const searched = { ...wrongThreadDecisions, ...wrongLeaseDecisions };
const everyWrongEngine = { ...searched, ...wrongQueueDecisions };

describe('the search fails when', () => {
  it.each(Object.entries(searched))(
    '%s',
    (_title, wrongEngine) => {
      const { counterexample } = search(emptyWorld([searchedQueue], startMs, wrongEngine), space, 6);
      expect(showCounterexample(counterexample)).not.toBe('none');
    },
    testTimeoutMs,
  );
});

describe('the random histories fail when', () => {
  it.each(Object.entries(everyWrongEngine))(
    '%s',
    async (_title, wrongEngine) => {
      const isCorrect = fc.property(history, (events) => findDisagreement(events, wrongEngine) === null);
      await expect(fc.assert(isCorrect, fixedSeed)).rejects.toThrow('Property failed');
    },
    testTimeoutMs,
  );
});

describe('with lookahead', () => {
  it.each(Object.entries(wrongLookaheadDecisions))(
    'the search fails when %s',
    (_title, wrongEngine) => {
      expect(showCounterexample(search(hotWorld(wrongEngine), hotThread, 5).counterexample)).not.toBe('none');
    },
    testTimeoutMs,
  );

  it.each(Object.entries({ ...wrongLookaheadDecisions, ...wrongReservationBounds }))(
    'the random histories fail when %s',
    async (_title, wrongEngine) => {
      const isCorrect = fc.property(hotHistory, (events) => findDisagreement(events, wrongEngine) === null);
      await expect(fc.assert(isCorrect, fixedSeed)).rejects.toThrow('Property failed');
    },
    testTimeoutMs,
  );
});
