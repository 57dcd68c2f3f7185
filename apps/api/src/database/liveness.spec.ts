import { beforeEach, describe, expect, it } from '@jest/globals';
import { DatabaseUnavailable } from './database-error.js';
import { CircuitBreaker } from './liveness.js';

let nowMs: number;
let circuitBreaker: CircuitBreaker;
const connection = {};

beforeEach(() => {
  nowMs = 10_000;
  circuitBreaker = new CircuitBreaker(() => nowMs);
});

describe('An open circuit', () => {
  it('refuses calls at once, but for one trial in half a second', () => {
    circuitBreaker.trip();
    nowMs += 499;
    expect(() => circuitBreaker.admit()).toThrow(DatabaseUnavailable);
    nowMs += 1;
    expect(() => circuitBreaker.admit()).not.toThrow();
    expect(() => circuitBreaker.admit()).toThrow('does not respond');
  });

  it('closes with the first response', () => {
    circuitBreaker.trip();
    circuitBreaker.noteResponse(connection);
    for (let call = 0; call < 3; call += 1) expect(() => circuitBreaker.admit()).not.toThrow();
  });
});

describe('A connection', () => {
  it('is trusted while it is new, and once it has responded after another was lost', () => {
    circuitBreaker.distrustConnections();
    expect(circuitBreaker.isTrusted(connection)).toBe(true);
    nowMs += 1;
    circuitBreaker.noteResponse(connection);
    expect(circuitBreaker.isTrusted(connection)).toBe(true);
    nowMs += 1;
    circuitBreaker.distrustConnections();
    expect(circuitBreaker.isTrusted(connection)).toBe(false);
    expect(circuitBreaker.isTrusted({})).toBe(true);
  });
});
