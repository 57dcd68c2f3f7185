import { beforeEach, describe, expect, it } from '@jest/globals';
import { SpoolError } from '../shared/spool-error.js';
import type { LoadClass } from './load-class.js';
import { LoadShedder } from './load-shedder.js';

const refusal = 'more requests than it can hold';
const limits = { requests: 4, bodyBytes: 100, publicBodyBytes: 10 };
let load: LoadShedder;

beforeEach(() => {
  load = new LoadShedder(limits);
});

const codeOf = (work: () => void): string => {
  try {
    work();
  } catch (error) {
    if (error instanceof SpoolError) return error.code;
    throw error;
  }
  return 'accepted';
};

/** Fills a class with requests, each of another caller. */
const fill = (loadClass: LoadClass, count: number) =>
  Array.from({ length: count }, (_, index) => load.admit(loadClass, `${loadClass}-${index}`));

describe('LoadShedder', () => {
  it('refuses requests above the limit, and admits again when one has ended', () => {
    const [first] = fill('other', 4);
    expect(() => load.admit('other', 'another')).toThrow(refusal);
    first?.end();
    first?.end();
    expect(() => load.admit('other', 'another')).not.toThrow();
    expect(load.openRequests).toBe(4);
  });

  it('rejects bodies above the limit, and releases the bytes of an ended request', () => {
    const share = load.admit('other', 'one');
    share.addBytes(60);
    expect(() => load.admit('other', 'another').addBytes(60)).toThrow(refusal);
    share.end();
    expect(load.heldBytes).toBe(0);
    load.admit('other', 'one').addBytes(100);
    expect(load.heldBytes).toBe(100);
  });

  it('leaves as many requests to others as one caller has', () => {
    const [first] = [load.admit('waiting', 'one'), load.admit('waiting', 'one')];
    expect(codeOf(() => load.admit('waiting', 'one'))).toBe('rate_limited');
    load.admit('waiting', 'two');
    expect(codeOf(() => load.admit('waiting', 'two'))).toBe('rate_limited');
    expect(codeOf(() => load.admit('waiting', 'three'))).toBe('accepted');
    expect(codeOf(() => load.admit('waiting', 'four'))).toBe('unavailable');
    first?.end();
    expect(codeOf(() => load.admit('waiting', 'four'))).toBe('accepted');
  });

  it('leaves as many bytes to others as one caller has', () => {
    const hoarder = load.admit('other', 'one');
    hoarder.addBytes(45);
    expect(codeOf(() => hoarder.addBytes(10))).toBe('rate_limited');
    expect(codeOf(() => load.admit('other', 'one').addBytes(10))).toBe('rate_limited');
    expect(codeOf(() => load.admit('other', 'two').addBytes(50))).toBe('accepted');
  });

  it('counts a request of an address as its caller’s, once it is known', () => {
    for (const caller of ['one', 'two', 'three']) load.admit('other', 'address').assign(caller);
    const last = load.admit('other', 'address');
    expect(codeOf(() => last.assign('one'))).toBe('rate_limited');
    expect(load.openRequests).toBe(4);
    last.end();
    expect(load.openRequests).toBe(3);
  });

  it('keeps sign-ins apart from the bodies of others, and health checks from both', () => {
    load.admit('other', 'one').addBytes(100);
    fill('other', 3);
    expect(codeOf(() => load.admit('public', 'address').addBytes(10))).toBe('accepted');
    fill('public', 3);
    expect(codeOf(() => load.admit('public', 'another').addBytes(1))).toBe('unavailable');
    expect(codeOf(() => load.admit('health', 'address'))).toBe('accepted');
  });

  it('settles tasks when everything else is refused', () => {
    load.admit('other', 'one').addBytes(100);
    fill('other', 3);
    expect(() => load.admit('other', 'another')).toThrow(refusal);
    for (const share of fill('settling', 8)) share.addBytes(12);
    expect(() => load.admit('settling', 'another')).toThrow(refusal);
  });

  it('does not let waiting workers crowd out producers', () => {
    fill('waiting', 4);
    expect(() => load.admit('waiting', 'another')).toThrow(refusal);
    expect(() => load.admit('other', 'another')).not.toThrow();
  });
});
