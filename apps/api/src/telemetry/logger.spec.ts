import { describe, expect, it } from '@jest/globals';
import { pino } from 'pino';
import { QueryFailedError } from 'typeorm';
import { createLogger, NestLogger } from './logger.js';

const lineOf = (fields: object): Record<string, unknown> => {
  let line = '';
  createLogger('info', { write: (text) => (line = text) }).error(fields, 'It went wrong');
  return JSON.parse(line);
};

describe('The log', () => {
  it('is JSON lines with level names and UTC times', () => {
    expect(lineOf({ requestId: 'r1' })).toEqual({
      level: 'error',
      time: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
      requestId: 'r1',
      msg: 'It went wrong',
    });
  });

  it('omits the parameters of statements, which may be payloads', () => {
    const driverError = Object.assign(new Error('Lost connection'), {
      sql: "INSERT 'a payload'",
      code: 'ECONNRESET',
    });
    const { err } = lineOf({ err: new QueryFailedError('INSERT ?', ['a payload'], driverError) });
    expect(err).toMatchObject({ type: 'QueryFailedError', message: 'Lost connection', code: 'ECONNRESET' });
    expect(JSON.stringify(err)).not.toContain('payload');
  });

  it('omits headers, which contain secrets', () => {
    const line = lineOf({ headers: { authorization: 'Bearer spool_x', cookie: 'session' } });
    expect(JSON.stringify(line)).not.toMatch(/spool_x|session/);
  });
});

const linesOf = (write: (logger: NestLogger) => void): Record<string, unknown>[] => {
  const lines: string[] = [];
  const sink = { write: (line: string) => void lines.push(line) };
  write(new NestLogger(pino({ level: 'trace', base: null, timestamp: false }, sink)));
  return lines.map((line): Record<string, unknown> => JSON.parse(line));
};

describe('NestLogger', () => {
  it('writes the lines of Nest with their context, routine ones as debug', () => {
    expect(linesOf((logger) => logger.log('Mapped a route', 'RoutesResolver'))).toEqual([
      { level: 20, context: 'RoutesResolver', msg: 'Mapped a route' },
    ]);
  });

  it('writes errors with their stack', () => {
    const [line] = linesOf((logger) => logger.error(new Error('broken'), 'Scheduler'));
    expect(line).toMatchObject({ level: 50, context: 'Scheduler', msg: 'broken' });
    expect(line?.['err']).toMatchObject({ stack: expect.stringContaining('broken') });
    expect(linesOf((logger) => logger.error('broken', 'at line 1', 'Scheduler'))).toEqual([
      { level: 50, context: 'Scheduler', stack: 'at line 1', msg: 'broken' },
    ]);
  });
});
