import { describe, expect, it } from '@jest/globals';
import { type Installation, newInstallation } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import * as fc from 'fast-check';
import { checkHistory, type HistoryCheck } from '../src/checker/check-history.js';
import {
  collectEvidence,
  collectLineage,
  entriesOfOperations,
  type TaskFacts,
  type ThreadEvent,
  unresolvedTasks,
} from '../src/checker/evidence.js';
import { replayItems } from '../src/checker/replay.js';
import type { ServiceResult } from '../src/history.js';
import { Random } from '../src/random.js';
import { trafficQueues } from '../src/traffic/traffic-plan.js';
import { makeEntry, type Service, Simulator, wrongServices } from './simulated-service.js';

const timeoutMs = 120_000;
const calls = 120;
const clients = 5;

/** Simulates a run and checks its history with the facts that a real run has. */
const checkRun = (seed: number, service?: Service): HistoryCheck => {
  const simulation = new Simulator(new Random(seed), clients, service).run(calls);
  const { finalStates, attempts, operations, listed, undosStartedAtMs, readAtMs } = simulation;
  const lineage = collectLineage(listed, operations);
  const entries = [
    ...simulation.entries,
    ...entriesOfOperations(operations, lineage, { undosStartedAtMs, readAtMs }),
  ];
  const evidence = collectEvidence(entries, lineage);
  const unresolved = unresolvedTasks(entries, evidence, attempts);
  // A run reads a sample of the other tasks as well.
  const known = new Map([...finalStates].filter(([id]) => unresolved.has(id) || id % 3 === 0));
  return checkHistory(entries, evidence, known, trafficQueues);
};

describe('The checker', () => {
  it(
    'explains every history of a correct service, with overlapping calls and lost responses @nightly',
    async () => {
      let threads = 0;
      let undecided = 0;
      await fc.assert(
        fc.property(fc.nat(), (seed) => {
          const check = checkRun(seed);
          threads += check.threads;
          undecided += check.undecided;
          expect(check.findings).toEqual([]);
        }),
        { numRuns: 100 },
      );
      expect(undecided).toBeLessThan(threads / 20);
    },
    timeoutMs,
  );

  it.each(Object.entries(wrongServices))(
    'detects when %s @nightly',
    (_title, service) => {
      const seeds = Array.from({ length: 40 }, (_, index) => index + 1);
      expect(seeds.some((seed) => checkRun(seed, service).findings.length > 0)).toBe(true);
    },
    timeoutMs,
  );
});

/** A thread whose tasks 1 and 2 died, in this order, at 10 and 20. */
const twoDead = (): Installation => {
  const model = newInstallation([{ name: 'plain' }]);
  for (const atMs of [10, 20]) {
    perform(model, { kind: 'enqueue', tasks: [{ queue: 'plain', threadId: 'T' }] }, atMs);
    const [claimed] = perform(model, { kind: 'dequeue', queue: 'plain', workerId: 'w', max: 1 }, atMs);
    if (claimed?.status !== 'ok' || claimed.token === undefined)
      throw new Error('The task was not handed out.');
    const item = { id: claimed.id, token: claimed.token, errorType: 'E', retryable: false };
    perform(model, { kind: 'fail', items: [item] }, atMs);
  }
  return model;
};

const facts: TaskFacts = {
  finalStates: new Map(),
  enqueuedAtMs: new Map([
    [3, 50],
    [4, 50],
  ]),
  restartedAs: new Map(),
  forwardedAs: new Map(),
  sourceOf: new Map(),
  queueOf: new Map(),
  arrivedBy: new Map(),
  idOfMarker: new Map(),
  settledTokens: new Set(),
  deletedIds: new Set(),
};

const restart = (results: readonly ServiceResult[]) => {
  const entry = makeEntry([40, 60], {}, {});
  const event: ThreadEvent = { entry, isOptional: false, fromMs: 40, untilMs: 60, steps: [] };
  const items = [
    { verb: 'restart', id: 2 },
    { verb: 'restart', id: 1 },
  ] as const;
  return replayItems(twoDead(), { kind: 'items', items, results }, { event, facts });
};

describe('A call that restarts several tasks of a thread', () => {
  it('is accepted if they arrive in their old order, whatever the order of the request', () => {
    expect(
      restart([
        { status: 'ok', newId: 4 },
        { status: 'ok', newId: 3 },
      ]),
    ).toBeNull();
  });

  it('is rejected if the later of them arrives first', () => {
    expect(
      restart([
        { status: 'ok', newId: 3 },
        { status: 'ok', newId: 4 },
      ]),
    ).toBe('R29: task 2 was restarted before task 1, which first ran before it');
  });

  it('is rejected if two of them get the same new id', () => {
    expect(
      restart([
        { status: 'ok', newId: 3 },
        { status: 'ok', newId: 3 },
      ]),
    ).toBe('task 1 was restarted as 3, which is not the largest id');
  });
});

it('The undo of a restart may promote the next task, which no response shows', () => {
  const model = twoDead();
  perform(model, { kind: 'restart', ids: [1, 2] }, 50);
  const entry = makeEntry([60, 70], {}, {});
  const event: ThreadEvent = { entry, isOptional: false, fromMs: 60, untilMs: 70, steps: [] };
  const step = { kind: 'items', items: [{ verb: 'revert', id: 3 }], results: [{ status: 'ok' }] } as const;
  expect(replayItems(model, step, { event, facts })).toBeNull();
});
