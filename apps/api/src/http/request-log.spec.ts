import { describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import { testCaller } from '../../test/support/test-caller.js';
import { logResponse } from './request-log.js';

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
    id: 'r1',
    log: { level: 'debug', debug: writerOf('debug'), info: writerOf('info'), warn: writerOf('warn') },
  };
  logResponse(request, { statusCode, elapsedTime }, slowMs);
  return lines[0];
};

describe('The log line of a response', () => {
  it('is for debugging', () => {
    expect(lineOf(200, 12)).toEqual({
      level: 'debug',
      fields: {
        requestId: 'r1',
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
