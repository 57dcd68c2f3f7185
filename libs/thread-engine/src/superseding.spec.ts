import { expect, it } from '@jest/globals';
import { decidePlaces, decideSuperseding, takesPlace } from './superseding.js';

const untouched = {
  state: 'waiting',
  mayHaveRun: false,
  isDisplaced: false,
  isSameWork: true,
  isInJoin: false,
  isWindowOpen: true,
} as const;

it.each([
  [{}, 'replace'],
  [{ isWindowOpen: false }, 'replace'],
  [{ isSameWork: false }, 'replace'],
  [{ isInJoin: true }, 'replace'],
  [{ isSameWork: false, isWindowOpen: false }, 'leave'],
  [{ isInJoin: true, isWindowOpen: false }, 'leave'],
  [{ mayHaveRun: true }, 'cancel'],
  [{ isDisplaced: true }, 'cancel'],
  [{ mayHaveRun: true, isSameWork: false }, 'leave'],
  [{ state: 'with-worker' }, 'mark'],
  [{ state: 'with-worker', isInJoin: true }, 'leave'],
  [{ state: 'ended', isWindowOpen: false }, 'mark'],
  [{ state: 'ended', isSameWork: false }, 'leave'],
])('the decision about an older task with %j is %s', (older, decision) => {
  expect(decideSuperseding({ ...untouched, ...older })).toBe(decision);
});

it('gives each place a millisecond of its own, in the order of the thread', () => {
  const members = (...pairs) => pairs.map(([id, scheduledAtMs]) => ({ id, scheduledAtMs }));
  expect(decidePlaces(members(['4', 20], ['2', 10], ['3', 11], ['1', 10]))).toEqual(
    members(['1', 10], ['2', 11], ['3', 12], ['4', 20]),
  );
});

it.each([
  [{ dedupMode: 'replace' }, true],
  [{ dedupMode: 'replace', delayMs: 0 }, true],
  [{ dedupMode: 'replace', scheduledAt: 100 }, true],
  [{ dedupMode: 'replace', scheduledAt: 101 }, false],
  [{ dedupMode: 'replace', delayMs: 1 }, false],
  [{ dedupMode: 'debounce' }, false],
])('a task with %j takes a place: %s', (task, expected) => expect(takesPlace(task, 100)).toBe(expected));
