/** Sends groups of calls together, and finds what is wrong with their answers, their transactions and the tables. */
import { isDeepStrictEqual } from 'node:util';
import { expect } from '@jest/globals';
import type { Choices } from '@spool/test-bed/support/choices.js';
import { freshName, type TestSpool } from '@spool/test-bed/support/spool.js';
import { untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { type Answer, type Call, send } from './calls.js';
import { claim, type Leeway, type State } from './model.js';
import { type Answered, findSerialOrder } from './serial-order.js';
import type { Shape } from './shapes.js';
import { expectedSharing, watchTransactions } from './sharing.js';
import { allTraits, Stage, type Trait } from './stage.js';
import { readStored, storedOfModel } from './stored.js';

/** The shapes of the calls on one stage. */
export interface Scene {
  readonly shapes: readonly Shape[];
  readonly traits?: readonly Trait[];
}

/** Calls that arrive together. */
export type Group = readonly Scene[];

/** Half of the stages are plain, because plain queues have ways of their own. The others get up to three traits. */
export const drawTraits = ({ below, oneOf }: Choices): Trait[] =>
  below(2) === 0 ? [] : Array.from({ length: 1 + below(3) }, () => oneOf(allTraits));

const answerWithinMs = 10_000;

const inTime = async <Value>(promise: Promise<Value>, awaited: () => unknown): Promise<Value> => {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    const fail = (): void =>
      reject(new Error(`No answer within ${answerWithinMs} ms: ${JSON.stringify(awaited())}`));
    timer = setTimeout(fail, answerWithinMs);
  });
  return await Promise.race([promise, late]).finally(() => clearTimeout(timer));
};

/** A scene with its stage, and what has happened there. */
class Performance {
  readonly stage: Stage;
  readonly answered: Answered[] = [];
  private hasOverlap = false;
  private waiting: { readonly call: Call; readonly answer: Promise<Answer> } | undefined;
  private readonly disconnect = new AbortController();

  constructor(readonly scene: Scene) {
    const needs = scene.shapes.flatMap((shape) => shape.needs);
    this.stage = new Stage([...new Set([...needs, ...(scene.traits ?? [])])]);
  }

  get title(): string {
    return `${this.scene.shapes.map(({ name }) => name).join(' + ')} [${this.stage.traits.join()}]`;
  }

  async setUp(spool: TestSpool): Promise<void> {
    await this.stage.setUp(spool);
    if (!this.stage.has('waitingCaller')) return;
    const call = { verb: 'exchange', queue: this.stage.queue, dequeue: { max: 1, waitMs: 30_000 } } as const;
    this.waiting = { call, answer: send(spool, call, this.disconnect.signal) };
    await untilWaiting(spool, call.queue);
  }

  /** The waiting caller must get a task, unless some order leaves none for it. */
  async endWait(): Promise<void> {
    if (this.waiting === undefined) return;
    const { call, answer } = this.waiting;
    const leavesNothing = (state: State): boolean => claim(state, call, { claimed: [] }, false);
    if (this.explain(leavesNothing) !== null) this.disconnect.abort();
    this.answered.push({
      call,
      answer: await inTime(answer, () => [
        `${this.title}: the waiting caller, or a wrong answer in`,
        this.answered,
      ]),
    });
  }

  noteOverlap(hasOverlap: boolean): void {
    // The claims of a waiting caller run at any time.
    this.hasOverlap = hasOverlap || this.waiting !== undefined;
  }

  explain(isEnd?: (state: State) => boolean): State | null {
    const hasCompany = this.scene.shapes.length > 1 || this.waiting !== undefined;
    const leeway: Leeway = { hasCompany, hasOverlap: this.hasOverlap };
    return findSerialOrder(this.stage.state, this.answered, leeway, isEnd);
  }
}

interface Findings {
  readonly faults: string[];
  /** The number of groups in which calls had to share a transaction. */
  sharingGroups: number;
}

const perform = async (
  spool: TestSpool,
  group: readonly Performance[],
  findings: Findings,
): Promise<void> => {
  const titles = group.map(({ title }) => title);
  const calls = group.flatMap(({ stage, scene, answered }) =>
    scene.shapes.map(({ callOn }) => ({ stage, answered, call: callOn(stage, freshName('call')) })),
  );
  const expected = expectedSharing(spool, calls);
  const stopWatching = watchTransactions(spool);
  const sent = calls.map(async ({ answered, call }) =>
    answered.push({ call, answer: await send(spool, call) }),
  );
  await inTime(Promise.all(sent), () => titles);
  const { callers, hasOverlap } = stopWatching();
  if (expected.length > 0) findings.sharingGroups += 1;
  if (expected.some((count, place) => count > (callers[place] ?? 0)))
    findings.faults.push(
      `${titles.join(' | ')}: transactions of ${callers.join()} calls, not of ${expected.join()}`,
    );
  for (const one of group) one.noteOverlap(hasOverlap);
  await Promise.all(group.map((one) => one.endWait()));
};

/** The stages of so many groups are set up and read together, which saves most of their transactions. */
const groupsAtOnce = 25;
const shownFaults = 5;

/** Runs the groups one after the other. Returns the share of them in which calls had to share a transaction. */
export const expectSerialAnswers = async (spool: TestSpool, groups: readonly Group[]): Promise<number> => {
  const findings: Findings = { faults: [], sharingGroups: 0 };
  for (let from = 0; from < groups.length; from += groupsAtOnce) {
    const some = groups
      .slice(from, from + groupsAtOnce)
      .map((group) => group.map((scene) => new Performance(scene)));
    const all = some.flat();
    await Promise.all(all.map((one) => one.setUp(spool)));
    for (const group of some) await perform(spool, group, findings);
    const storedOf = await readStored(
      spool,
      all.flatMap(({ stage }) => [...stage.state.queues.keys()]),
    );
    for (const group of some)
      for (const one of group) {
        const stored = storedOf(one.stage.state);
        if (one.explain((state) => isDeepStrictEqual(storedOfModel(state), stored)) !== null) continue;
        const modelled = one.explain();
        const detail =
          modelled === null
            ? `no serial order gives ${JSON.stringify(one.answered)}`
            : `the tables have ${JSON.stringify(stored)}, not ${JSON.stringify(storedOfModel(modelled))}`;
        findings.faults.push(`${one.title}, among ${group.map(({ title }) => title).join(' | ')}: ${detail}`);
      }
  }
  expect(findings.faults.slice(0, shownFaults)).toEqual([]);
  return findings.sharingGroups / groups.length;
};

export const pairsOf = (shapes: readonly Shape[]): Shape[][] =>
  shapes.flatMap((one, place) => shapes.slice(place).map((other) => [one, other]));

/** A pair in a drawn order, on one stage or on two. */
export const groupOfPair = (pair: readonly Shape[], choices: Choices, isOnOneStage: boolean): Group => {
  const shapes = choices.below(2) === 0 ? pair : [...pair].reverse();
  return (isOnOneStage ? [shapes] : shapes.map((shape) => [shape])).map((ofStage) => ({
    shapes: ofStage,
    traits: drawTraits(choices),
  }));
};

/** Up to three stages with three to five calls each. */
export const drawGroup = (shapes: readonly Shape[], choices: Choices): Group =>
  Array.from({ length: 1 + choices.below(3) }, () => ({
    shapes: Array.from({ length: 3 + choices.below(3) }, () => choices.oneOf(shapes)),
    traits: drawTraits(choices),
  }));
