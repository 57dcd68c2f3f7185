// @nightly It simulates several hundred installations.
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import type { QueueLimits } from '../src/room.js';
import { type Run, type Scenario, simulate } from './turn-simulation.js';

const rate = { tasks: 20, perMs: 1_000, burst: 0 };
const allLimits: QueueLimits[] = [
  { maxInProgress: 1 },
  { maxInProgress: 5 },
  { rate },
  { rate: { ...rate, burst: 5 } },
  { perKey: { maxInProgress: 1 } },
  { perKey: { maxInProgress: 3 } },
  { perKey: { rate } },
  { maxInProgress: 2, perKey: { maxInProgress: 1 } },
  { rate, perKey: { maxInProgress: 1 } },
];

const steps = (min: number, max: number) =>
  fc.integer({ min: min / 5, max: max / 5 }).map((step) => 5 * step);
const replicas = fc.integer({ min: 0, max: 2 });
const settings = fc.record({
  limits: fc.constantFrom(...allLimits),
  phasesMs: fc.tuple(steps(0, 45), steps(0, 45), steps(0, 45)),
  places: fc.tuple(replicas, replicas, replicas, replicas),
  taskMs: fc.constantFrom(25, 40, 150),
  atMs: steps(100, 1_500),
  olderReplica: replicas,
});
const forAll = (check: (drawn) => void) => fc.assert(fc.property(settings, check), { numRuns: 30 });

const backlog = (type: string, more = {}) => ({ type, count: 1_000, limitKey: 'a', ...more });
const ofType = (runs: readonly Run[], type: string): Run[] => runs.filter((run) => run.type === type);

/** Workers with free slots for the given types, the first of which has a backlog. */
const scenarioOf = ({ limits, phasesMs, places, taskMs }, types, arrivals): Scenario => ({
  limits,
  phasesMs,
  untilMs: 4_000,
  workers: types.map((type, index) => ({ type, replica: places[index], slots: 8, taskMs })),
  arrivals: [backlog('a'), ...arrivals],
});
const rateAlone = (drawn): number => simulate(scenarioOf(drawn, ['a'], [])).length;

/** The longest time from `fromMs` on in which no task of the type starts. */
const longestWaitMs = (runs: readonly Run[], type: string, fromMs: number, untilMs: number): number => {
  const starts = [fromMs, ...ofType(runs, type).map(({ startMs }) => startMs), untilMs];
  return Math.max(...starts.slice(1).map((startMs, index) => startMs - starts[index]));
};

describe('L9, in a simulation of three replicas', () => {
  it("starts an idle worker's task behind a backlog at the next free slot or token", () =>
    forAll((drawn) => {
      const runs = simulate(scenarioOf(drawn, ['a', 'b'], [backlog('b', { count: 1, atMs: drawn.atMs })]));
      expect(ofType(runs, 'b')[0]?.startMs - drawn.atMs).toBeLessThanOrEqual(650 + drawn.taskMs);
    }));

  it('starts an urgent task without waiting for the end of a turn', () =>
    forAll((drawn) => {
      const urgent = backlog('c', { count: 1, atMs: drawn.atMs, priority: 0 });
      const runs = simulate(scenarioOf(drawn, ['a', 'b', 'c'], [backlog('b'), urgent]));
      expect(ofType(runs, 'c')[0]?.startMs - drawn.atMs).toBeLessThanOrEqual(160 + drawn.taskMs);
    }));

  it.each([2, 3, 4])('lets none of %i busy types wait much longer than a second', (count) =>
    forAll((drawn) => {
      const types = ['a', 'b', 'c', 'd'].slice(0, count);
      const later = types.slice(1).map((type) => backlog(type, { atMs: drawn.atMs }));
      const runs = simulate(scenarioOf(drawn, types, later));
      for (const type of types)
        expect(longestWaitMs(runs, type, drawn.atMs, 4_000)).toBeLessThanOrEqual(
          1_000 + count * drawn.taskMs,
        );
    }),
  );

  it.each([
    { limits: { rate: { ...rate, burst: 5 } }, phasesMs: [0, 0, 0], places: [0, 0, 0, 0], atMs: 100 },
    { limits: { perKey: { rate: { ...rate, burst: 5 } } }, phasesMs: [5, 0, 45], places: [1, 2], atMs: 140 },
    { limits: { perKey: { maxInProgress: 3 } }, phasesMs: [0, 15, 15], places: [2, 0, 1, 0], atMs: 205 },
  ])('serves a type whose polls keep step with the tokens or tasks: %j', ({ atMs, ...drawn }) => {
    const types = ['a', 'b', 'c', 'd'].slice(0, drawn.places.length);
    const later = types.slice(1).map((type) => backlog(type, { atMs }));
    const runs = simulate(scenarioOf({ taskMs: 25, ...drawn }, types, later));
    for (const type of types) expect(longestWaitMs(runs, type, atMs, 4_000)).toBeLessThanOrEqual(1_100);
  });

  it('keeps four fifths of the rate of one type for two busy types', () =>
    forAll((drawn) => {
      const runs = simulate(scenarioOf(drawn, ['a', 'b'], [backlog('b')]));
      expect(runs.length / rateAlone(drawn)).toBeGreaterThanOrEqual(0.8);
    }));

  it('gives a less urgent type no room while more urgent tasks and their workers wait', () =>
    forAll((drawn) => {
      const lessUrgent = backlog('b', { priority: 9, atMs: drawn.atMs });
      const scenario = scenarioOf(drawn, ['a', 'b'], [lessUrgent, backlog('a'), backlog('a')]);
      const late = ofType(simulate(scenario), 'b').filter(({ startMs }) => startMs > drawn.atMs + 400);
      expect(late).toEqual([]);
    }));

  it('costs nothing for a type without a worker, or with an idle worker and no task', () =>
    forAll((drawn) => {
      const orphans = [backlog('b', { priority: 0, count: 5 }), backlog('b')];
      expect(simulate(scenarioOf(drawn, ['a', 'c'], orphans))).toHaveLength(rateAlone(drawn));
    }));

  it('costs only its own slot for a type whose only worker is busy', () =>
    forAll((drawn) => {
      const busy = { type: 'b', replica: drawn.places[1], slots: 1, taskMs: 60_000 };
      const withTasks = (count: number) => {
        const scenario = scenarioOf(drawn, ['a'], [backlog('b', { count, priority: 0 })]);
        return simulate({ ...scenario, workers: [busy, ...scenario.workers] }).length;
      };
      expect(withTasks(100)).toBe(withTasks(1));
    }));

  it("gives a worker without types its tasks in the queue's order, beside workers that take turns", () =>
    forAll((drawn) => {
      const runs = simulate(
        scenarioOf(drawn, ['a', 'b', null], [backlog('b'), backlog('c', { priority: 4, count: 9 })]),
      );
      const own = runs.filter(({ worker }) => worker.type === null);
      const inOrder = own.toSorted(
        (left, right) => left.rank - right.rank || Number(left.id) - Number(right.id),
      );
      expect([own, ofType(runs, 'c').length]).toEqual([inOrder, 9]);
    }));

  it('exceeds no limit, also beside a replica that knows no turns', () =>
    forAll((drawn) => {
      const scenario = scenarioOf(
        drawn,
        ['a', 'b', 'c', null],
        [backlog('b'), backlog('c', { priority: 4, count: 20 })],
      );
      const runs = simulate({ ...scenario, olderReplica: drawn.olderReplica });
      const most = (countAt: (atMs: number) => number) =>
        Math.max(...runs.map(({ startMs }) => countAt(startMs)));
      for (const { maxInProgress = Infinity, rate: limit } of [drawn.limits, drawn.limits.perKey ?? {}]) {
        expect(
          most((at) => runs.filter((run) => run.startMs <= at && at < run.endMs).length),
        ).toBeLessThanOrEqual(maxInProgress);
        if (limit === undefined) continue;
        expect(
          most((at) => runs.filter((run) => run.startMs <= at && at < run.startMs + limit.perMs).length),
        ).toBeLessThanOrEqual(limit.tasks + limit.burst);
      }
    }));

  it("keeps room for a dead replica's notes for little more than a second", () =>
    forAll((drawn) => {
      const scenario = scenarioOf(
        { ...drawn, places: [0, 1, 1, 1] },
        ['a', 'b', 'c', 'd'],
        ['b', 'c', 'd'].map((type) => backlog(type)),
      );
      const runs = simulate({ ...scenario, death: { replica: 1, atMs: drawn.atMs } });
      const afterwards = runs.filter(({ startMs }) => startMs >= drawn.atMs);
      expect(longestWaitMs(afterwards, 'a', drawn.atMs, 4_000)).toBeLessThanOrEqual(1_200 + drawn.taskMs);
    }));
});

it('L9: three types with slow tasks behind each other are served in strict rotation', () =>
  forAll((drawn) => {
    const slow = { ...drawn, limits: { maxInProgress: 1 }, taskMs: 950 + drawn.taskMs };
    const runs = simulate({
      ...scenarioOf(slow, ['a', 'b', 'c'], [backlog('b'), backlog('c')]),
      untilMs: 15_000,
    });
    const turns = runs
      .filter(({ type, startMs }, index) => startMs > 2_000 && type !== runs[index - 1]?.type)
      .map(({ type }) => type);
    expect(turns.length).toBeGreaterThan(9);
    expect(turns.slice(3)).toEqual(turns.slice(0, -3));
  }));
