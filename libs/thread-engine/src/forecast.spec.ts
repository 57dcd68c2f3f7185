import { describe, expect, it } from '@jest/globals';
import { forecastThread, type Proposal, type ThreadCopy } from './forecast.js';

const nowMs = 25;
const [dead, first, second, third] = [
  { id: '1', scheduledAtMs: 10 },
  { id: '2', scheduledAtMs: 10 },
  { id: '3', scheduledAtMs: 20 },
  { id: '4', scheduledAtMs: 30 },
] as const;
const usual: ThreadCopy = {
  members: [third, first, second],
  currentId: '2',
  isInProgress: false,
  isPinned: false,
  isHeld: false,
  deadTaskId: null,
};
const restart: Proposal = { kind: 'restart', tasks: [dead], requestedAtMs: null };
const forward: Proposal = { kind: 'reschedule', tasks: [third], scheduledAtMs: 0 };

describe('The forecast of a thread that runs 2 3 4', () => {
  it.each<[string, Partial<ThreadCopy>, Proposal, string]>([
    ['R9: a restart follows what is due', {}, restart, '2 3 1 4; 2 passes 1; 3 passes 1'],
    [
      'R22: a restart ends no hold of an operator',
      { isHeld: true },
      restart,
      'held 2 3 1 4; 2 passes 1; 3 passes 1',
    ],
    ['R23: the holding task returns in front', { isHeld: true, deadTaskId: '1' }, restart, '1 2 3 4'],
    [
      'R23: it ends the hold beside another restart, which passes tasks that arrived before it',
      { isHeld: true, deadTaskId: '9' },
      {
        ...restart,
        tasks: [
          { id: '8', scheduledAtMs: 10 },
          { id: '9', scheduledAtMs: 10 },
        ],
      },
      '9 2 3 8 4; 9 passes 2,3,8,4; 8 passes 4',
    ],
    ['no change keeps the order', {}, { kind: 'nothing' }, '2 3 4'],
    ['R3: an earlier time displaces the head', {}, forward, '4 2 3; 4 passes 2,3'],
    ['R3: it interrupts no run', { isInProgress: true }, forward, '2 4 3; 4 passes 3'],
    ['R24: it passes no pinned head', { isPinned: true }, forward, '2 4 3; 4 passes 3'],
    ['R8: a deletion frees the thread', { isInProgress: true }, { kind: 'delete', tasks: [first] }, '3 4'],
    ['R10: the thread can end', {}, { kind: 'delete', tasks: usual.members }, ''],
    ['R22: a hold keeps the order', {}, { kind: 'hold' }, 'held 2 3 4'],
    ['R22: a release does too', { isHeld: true }, { kind: 'release' }, '2 3 4'],
  ])('%s', (_rule, given, proposal, expected) => {
    const { before, after, isHeld, overtakes } = forecastThread({ ...usual, ...given }, proposal, nowMs);
    const passed = overtakes.map(({ taskId, passes }) => `; ${taskId} passes ${passes.join()}`);
    expect(before).toStrictEqual(['2', '3', '4']);
    expect(`${isHeld ? 'held ' : ''}${after.join(' ')}${passed.join('')}`).toBe(expected);
  });
});

it('A forecast counts no overtake for a task that was already in front of an earlier arrival', () => {
  const copy = { ...usual, currentId: '4', isInProgress: true };
  expect(forecastThread(copy, { kind: 'hold' }, nowMs)).toMatchObject({
    after: ['4', '2', '3'],
    overtakes: [],
  });
});
