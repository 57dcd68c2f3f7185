/** Which calls must share a transaction (ADR 52), and which did. */
import { jest } from '@jest/globals';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import { TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import type { Call } from './calls.js';
import type { Stage } from './stage.js';

export interface StagedCall {
  readonly stage: Stage;
  readonly call: Call;
}

/** Calls that arrive together begin in one transaction if this is the same for them. Null promises nothing. */
const sharingOf = ({ stage, call }: StagedCall, spansQueues: boolean): string | null => {
  const { verb, queue } = call;
  if (verb === 'settle') return 'worker';
  if (!stage.state.queues.has(queue)) return null;
  if (verb === 'enqueue') {
    if (runsAlone(call)) return null;
    return spansQueues ? 'enqueue' : `enqueue ${queue}`;
  }
  const mayReserve = queue === stage.queue && stage.has('lookahead') && (call.dequeue?.lookahead ?? 0) > 0;
  if (spansQueues && !mayReserve) return 'worker';
  return call.items === undefined ? null : `exchange ${queue} ${call.dequeue?.types?.join()}`;
};

const runsAlone = ({ hasJoin = false, tasks = [] }: Call): boolean =>
  hasJoin || tasks.some(({ dedupMode }) => dedupMode !== undefined);

/** A dequeue first joins the long poll of its queue, which has one claim at a time. */
const waitsInLongPoll = ({ stage, call }: StagedCall, earlier: readonly StagedCall[]): boolean =>
  call.items === undefined &&
  call.dequeue !== undefined &&
  (stage.has('waitingCaller') ||
    earlier.some(({ call: { queue, items, dequeue } }) => queue === call.queue && !items && dequeue));

/** The numbers of calls that must share transactions, largest first. */
export const expectedSharing = ({ application }: TestSpool, calls: readonly StagedCall[]): number[] => {
  const { spansQueues, separated } = application.app.get(TaskTransactions);
  // On a busy machine, a slow statement of the set-up can set a queue apart. So does a call that runs alone, until its answer.
  const isApart = ({ stage }: StagedCall): boolean =>
    [...stage.state.queues.keys()].some((queue) => separated.has(queue)) ||
    calls.some((other) => other.stage === stage && runsAlone(other.call));
  const sharing = calls.filter((one, place) => !isApart(one) && !waitsInLongPoll(one, calls.slice(0, place)));
  return [...Map.groupBy(sharing, (one) => sharingOf(one, spansQueues))]
    .flatMap(([key, { length }]) => (key === null || length < 2 ? [] : length))
    .sort((left, right) => right - left);
};

export interface Transactions {
  /** The number of callers of each transaction, largest first. */
  readonly callers: readonly number[];
  readonly hasOverlap: boolean;
}

/** Records transactions until the returned function is called. */
export const watchTransactions = ({ application }: TestSpool): (() => Transactions) => {
  const transactions = application.app.get(TaskTransactions);
  const run = transactions.run.bind(transactions);
  const callers: number[] = [];
  let running = 0;
  let hasOverlap = false;
  const spy = jest.spyOn(transactions, 'run').mockImplementation((purpose, work) => {
    callers.push(purpose.callers ?? 1);
    running += 1;
    hasOverlap ||= running > 1;
    return run(purpose, work).finally(() => (running -= 1));
  });
  return () => {
    spy.mockRestore();
    return { callers: callers.sort((left, right) => right - left), hasOverlap };
  };
};
