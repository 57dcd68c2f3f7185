import { beforeEach, describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import { testCaller } from '../../test/support/callers.js';
import { SpoolError } from '../shared/spool-error.js';
import { type LoadClass, loadClassOf } from './load-class.js';
import { LoadShedder } from './load-shedder.js';
import { RateLimit } from './rate-limits.js';
import { logResponse } from './request-log.js';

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

describe('loadClassOf', () => {
  it('sorts the routes', () => {
    expect(loadClassOf(routes.completeTasks)).toBe('settling');
    expect(loadClassOf(routes.keepaliveTask)).toBe('settling');
    expect(loadClassOf(routes.dequeue)).toBe('waiting');
    expect(loadClassOf(routes.enqueueTask)).toBe('other');
    expect(loadClassOf(routes.signIn)).toBe('public');
    expect(loadClassOf(routes.ready)).toBe('health');
    expect(loadClassOf(undefined)).toBe('other');
  });
});

let nowMs: number;
let limit: RateLimit;

beforeEach(() => {
  nowMs = 0;
  limit = new RateLimit(10, 'key', () => nowMs);
});

/** The number of admitted requests, and the wait in the last rejection. */
const attempt = (times: number, subject = 'a', loadClass: LoadClass = 'other') => {
  let passed = 0;
  let waitSeconds = 0;
  for (let request = 0; request < times; request += 1) {
    try {
      limit.take(subject, loadClass);
      passed += 1;
    } catch (error) {
      if (!(error instanceof SpoolError) || error.code !== 'rate_limited') throw error;
      waitSeconds = error.extras.retryAfterSeconds ?? 0;
    }
  }
  return { passed, waitSeconds };
};

describe('RateLimit', () => {
  it('lets a second’s worth through at once, and then what time earns, of each subject', () => {
    expect(attempt(25)).toEqual({ passed: 10, waitSeconds: 0.1 });
    expect(attempt(5, 'b').passed).toBe(5);
    nowMs = 500;
    expect(attempt(25).passed).toBe(5);
    nowMs = 60_000;
    expect(attempt(25).passed).toBe(10);
  });

  it('refuses settling last: a second’s worth later than anything else', () => {
    attempt(10);
    expect(attempt(25, 'a', 'settling')).toEqual({ passed: 10, waitSeconds: 0.1 });
    nowMs = 1_000;
    expect(attempt(1).passed).toBe(0);
    expect(attempt(25, 'a', 'settling').passed).toBe(10);
  });

  it('limits nothing where there is no limit', () => {
    limit = new RateLimit(0, 'key', () => nowMs);
    expect(attempt(1_000).passed).toBe(1_000);
  });

  it('keeps a bounded number of subjects, the latest ones', () => {
    attempt(10);
    for (let other = 0; other < 50_000; other += 1) attempt(1, `other-${other}`);
    expect(attempt(1).passed).toBe(1);
    expect(attempt(10, 'other-49999').passed).toBe(9);
  });
});

interface Line {
  readonly level: string;
  readonly fields: object;
  readonly text: string;
}

const lineOf = (statusCode: number, elapsedTime: number, slowMs = 2_000): Line | undefined => {
  const lines: Line[] = [];
  const writerOf = (level: string) => (fields: object, text: string) =>
    void lines.push({ level, fields, text });
  const request = {
    method: 'POST',
    url: '/v1/queues/orders/pause?code=secret',
    caller: testCaller(['read']),
    routeOptions: { config: { spoolRoute: routes.pauseQueue } },
    log: { debug: writerOf('debug'), info: writerOf('info'), warn: writerOf('warn') },
  };
  logResponse(request, { statusCode, elapsedTime }, slowMs);
  return lines[0];
};

describe('The log line of a response', () => {
  it('is for debugging', () => {
    expect(lineOf(200, 12)).toEqual({
      level: 'debug',
      fields: {
        method: 'POST',
        path: '/v1/queues/orders/pause',
        route: '/v1/queues/:queue/pause',
        status: 200,
        ms: 12,
        caller: 'key:test',
      },
      text: 'A request ended',
    });
  });

  it('is there for everybody where a right was missing', () => {
    const line = lineOf(403, 12);
    expect([line?.level, line?.text]).toEqual(['info', 'A caller lacked a permission']);
    expect(line?.fields).toMatchObject({ caller: 'key:test', route: '/v1/queues/:queue/pause', status: 403 });
  });

  it('warns of what was slow', () => {
    expect(lineOf(200, 2_000)).toMatchObject({ level: 'warn', text: 'A request was slow' });
    expect(lineOf(403, 2_000)).toMatchObject({ level: 'warn' });
  });
});
