import { describe, expect, it } from '@jest/globals';
import { checkOverrides, type KeyLease, type OverrideSpan } from '../src/checker/override-checks.js';

const ofKey = { queue: 'q', limitKey: 'a' };
const lease = (id: number, startedAtMs: number, more: Partial<KeyLease> = {}): KeyLease => ({
  ...ofKey,
  threadId: null,
  id,
  token: startedAtMs,
  startedAtMs,
  receivedAtMs: startedAtMs + 1,
  heldUntilMs: startedAtMs + 500,
  ...more,
});
const rate = { tasks: 1, perMs: 300, burst: 0 };
const inThread = { threadId: 'T' };

describe('The checks of overrides', () => {
  it.each<[string, Partial<OverrideSpan>, KeyLease[], string[]]>([
    ['a start during a pause', { isPaused: true }, [lease(1, 1_500)], ['L10']],
    ['starts around a pause', { isPaused: true }, [lease(1, 900), lease(2, 2_100)], []],
    ['a start of another key', { isPaused: true }, [lease(1, 1_500, { limitKey: 'b' })], []],
    ['a start beside an older lease', { maxInProgress: 1 }, [lease(1, 900), lease(2, 1_200)], ['L11']],
    ['older leases above a lowered limit', { maxInProgress: 1 }, [lease(1, 800), lease(2, 900)], []],
    ['a start after a lease', { maxInProgress: 1 }, [lease(1, 900), lease(2, 1_500)], []],
    ['starts above a rate', { rate }, [lease(1, 1_200), lease(2, 1_499)], ['L11']],
    ['starts at a rate', { rate }, [lease(1, 1_200), lease(2, 1_500)], []],
    ['a thread out of order', {}, [lease(2, 100, inThread), lease(1, 700, inThread)], ['L4']],
    ['a repeated head', {}, [lease(1, 100, inThread), lease(1, 700, inThread)], []],
  ])('judge %s', (_title, terms, leases, rules) => {
    const findings = checkOverrides([{ ...ofKey, fromMs: 1_000, toMs: 2_000, ...terms }], leases);
    expect(findings.map(({ rule }) => rule)).toEqual(rules);
  });
});
