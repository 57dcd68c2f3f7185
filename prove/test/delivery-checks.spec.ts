import { describe, expect, it } from '@jest/globals';
import { checkDeliveries, type Delivery } from '../src/checker/delivery-checks.js';

const accepted = (position: number, startedAtMs: number, tookMs = 5): Delivery => ({
  position,
  startedAtMs,
  endedAtMs: startedAtMs + tookMs,
  isAccepted: true,
});
const failed = (...given: Parameters<typeof accepted>): Delivery => ({
  ...accepted(...given),
  isAccepted: false,
});
const repeatsBoth = [accepted(0, 0), accepted(1, 10), accepted(0, 20), accepted(1, 30)];

describe('The checks of pushed threads', () => {
  it.each<[string, number, Delivery[], string[]]>([
    ['retries', 0, [failed(0, 0), accepted(0, 10), accepted(0, 20), accepted(1, 30)], []],
    [
      'a retry beside its first attempt',
      0,
      [failed(0, 0, 50), accepted(0, 10), accepted(1, 60)],
      ['overlap'],
    ],
    ['a retry beside a handler that is late', 0, [failed(0, 0, 101), accepted(0, 10), accepted(1, 60)], []],
    ['a task that passes a retry', 0, [failed(0, 0), accepted(1, 10), accepted(0, 20)], ['order']],
    [
      'a task before the response to the last',
      0,
      [accepted(0, 0, 50), accepted(1, 10)],
      ['overlap', 'order'],
    ],
    ['a step back without lookahead', 0, repeatsBoth, ['order']],
    ['a repeated reservation', 1, repeatsBoth, []],
    ['a task that only failed', 0, [accepted(0, 0), failed(1, 10)], ['lost']],
  ])('judge %s', (_, lookahead, deliveries, rules) => {
    const findings = checkDeliveries({ threadId: 'a', lookahead, enqueued: 2, deliveries }, 100);
    expect(findings.map(({ rule }) => rule)).toEqual(rules);
  });
});
