import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { findDisagreement, history, hotHistory } from './random-histories.js';

const historiesTimeoutMs = 300_000;

describe.each([
  [200, ''],
  [1_200, ' @nightly'],
])('%i random histories of many threads, free tasks and three kinds of queues%s', (histories) => {
  it(
    'engine and model agree after every command',
    async () => {
      await fc.assert(
        fc.property(history, (events) => {
          expect(findDisagreement(events)).toBeNull();
        }),
        { numRuns: histories },
      );
    },
    historiesTimeoutMs,
  );

  it(
    'also where most leases reserve members',
    async () => {
      await fc.assert(
        fc.property(hotHistory, (events) => {
          expect(findDisagreement(events)).toBeNull();
        }),
        { numRuns: histories / 2 },
      );
    },
    historiesTimeoutMs,
  );
});
