import { describe, expect, it } from '@jest/globals';
import {
  checkToken,
  decideTakeBack,
  tokenStateAfter,
  tokenStateOf,
  type SettledOutcome,
  type TokenRecord,
  type TokenState,
} from './lease.js';

const live = (given: Partial<TokenRecord> = {}): TokenRecord => ({
  currentToken: '7',
  ended: null,
  hasFailedAttempt: false,
  ...given,
});
const ended = (token: string | null, outcome: 'completed' | 'dead', hasFailedAttempt = false) =>
  live({ currentToken: null, ended: { token, outcome }, hasFailedAttempt });
const settled = (outcome: string) => ({ kind: 'already_settled', outcome });

describe('A token', () => {
  it.each([
    ['of an unknown task', null, { kind: 'task_not_found' }],
    ['that holds the lease', live(), { kind: 'current' }],
    ['of an earlier lease', live({ currentToken: '8' }), { kind: 'lease_lost' }],
    ['that lapsed or was released', live({ currentToken: null }), { kind: 'lease_lost' }],
    [
      'that failed, before the retry',
      live({ currentToken: null, hasFailedAttempt: true }),
      settled('retrying'),
    ],
    [
      'that failed, in a later attempt',
      live({ currentToken: '8', hasFailedAttempt: true }),
      settled('retrying'),
    ],
    ['that completed the task', ended('7', 'completed'), settled('completed')],
    ['that failed the last attempt', ended('7', 'dead', true), settled('dead')],
    [
      'that failed before another token completed the task',
      ended('8', 'completed', true),
      settled('retrying'),
    ],
    ['of a task that another token completed', ended('8', 'completed'), { kind: 'lease_lost' }],
    ['of a task that died of a lapse', ended(null, 'dead'), { kind: 'lease_lost' }],
  ] as const)('%s', (_, record, check) => {
    expect(checkToken(tokenStateOf(record, '7'), '7')).toEqual(check);
  });
});

const held: TokenState = { exists: true, currentToken: '7', settledOutcome: null };

describe('A token in a later item of a batch', () => {
  it.each<[string, SettledOutcome | null, string, object]>([
    [
      'gets the outcome of its own settlement',
      'completed',
      '7',
      { kind: 'already_settled', outcome: 'completed' },
    ],
    ['is lost after its own release', null, '7', { kind: 'lease_lost' }],
    ['is lost if another token settled the task', 'dead', '6', { kind: 'lease_lost' }],
  ])('%s', (_title, settledOutcome, token, expected) => {
    expect(
      checkToken(tokenStateAfter(held, { token: '7', settledOutcome, isTaskKept: true }, token), token),
    ).toEqual(expected);
  });

  it.each(['6', '7'])('finds no task that ended without a record: token %s', (token) => {
    const state = tokenStateAfter(
      held,
      { token: '7', settledOutcome: 'completed', isTaskKept: false },
      token,
    );
    expect(checkToken(state, token)).toEqual({ kind: 'task_not_found' });
  });

  it('keeps its earlier outcome if another token settled the task', () => {
    const earlier: TokenState = { ...held, settledOutcome: 'retrying' };
    const state = tokenStateAfter(earlier, { token: '7', settledOutcome: 'dead', isTaskKept: true }, '6');
    expect(checkToken(state, '6')).toEqual({ kind: 'already_settled', outcome: 'retrying' });
  });
});

describe('A task that an operator takes back', () => {
  it.each([
    ['without a lease', { leaseStartedAtMs: null }, 'task_not_in_progress'],
    ['of any lease', {}, 'fails'],
    ['of the lease that is meant', { meantStartedAtMs: 5 }, 'fails'],
    ['of a later lease', { meantStartedAtMs: 4 }, 'lease_lost'],
    ['without its attempt', { countsAttempt: false }, 'returns'],
  ])('%s', (_, given, decision) => {
    const any = { leaseStartedAtMs: 5, meantStartedAtMs: null, countsAttempt: true };
    expect(decideTakeBack({ ...any, ...given })).toBe(decision);
  });
});

it('R12: a task that the bearer may not see has no token and no outcome', () => {
  expect(tokenStateOf(null, '1')).toEqual({ exists: false, currentToken: null, settledOutcome: null });
});
