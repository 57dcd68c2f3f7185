import { describe, expect, it } from '@jest/globals';
import { judgeControls } from '../src/controls/negative-controls.js';
import { verdictOf } from '../src/stage.js';

const detected = { name: 'a bug', isDetected: true, detectedBy: 'R1: two at once', layers: [] };
const missed = { ...detected, isDetected: false, detectedBy: null };
const outOfReach = { ...missed, shortfall: 'reads stayed quick' };

describe('The verdict on the deliberate bugs', () => {
  it.each([
    ['held', 'each is detected', [detected, detected]],
    ['broken', 'one is missed', [detected, missed]],
    ['undecided', 'one cannot show on this machine', [detected, outOfReach]],
    ['broken', 'one is missed, and another cannot show', [missed, outOfReach]],
  ])('is "%s" if %s', (verdict, _, runs) => {
    expect(verdictOf({ minOperations: 0 }, { counts: {}, ...judgeControls(runs) })).toBe(verdict);
  });
});
