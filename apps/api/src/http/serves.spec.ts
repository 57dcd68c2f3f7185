import { describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import { z } from 'zod';
import { type RequestIssue, SpoolError } from '../shared/spool-error.js';
import { validate } from './serves.js';

const issuesOf = (schema: z.ZodType, input: unknown): readonly RequestIssue[] => {
  try {
    validate(schema, input);
  } catch (error) {
    if (error instanceof SpoolError) return error.extras.errors ?? [];
    throw error;
  }
  return [];
};

describe('validate', () => {
  it('gives each issue a JSON Pointer', () => {
    const tasks = [{ payload: 1 }, { payload: 1, maxAttempts: 0 }];
    expect(issuesOf(routes.enqueueBatch.body, { tasks })).toEqual([
      { path: '/tasks/1/maxAttempts', message: expect.any(String) },
    ]);
  });

  it('gives each unknown member its own issue, and escapes its name', () => {
    const given = JSON.parse('{"a/b":1,"c~d":2,"__proto__":3}');
    expect(issuesOf(z.strictObject({}), given).map((issue) => issue.path)).toEqual([
      '/a~1b',
      '/c~0d',
      '/__proto__',
    ]);
  });

  it('names what is missing', () => {
    expect(issuesOf(routes.signIn.body, undefined)).toEqual([
      { path: '', message: 'A JSON body is required.' },
    ]);
    expect(issuesOf(routes.signIn.body, { username: 'admin' })).toEqual([
      { path: '/password', message: '"password" is required.' },
    ]);
  });

  it('returns a hundred issues at most', () => {
    const tasks = Array.from({ length: 300 }, () => ({ surplus: 1 }));
    expect(issuesOf(routes.enqueueBatch.body, { tasks })).toHaveLength(100);
  });

  it('points into a payload', () => {
    expect(issuesOf(routes.enqueueTask.body, { payload: { list: [1, 2 ** 60] } })).toEqual([
      { path: '/payload/list/1', message: expect.stringContaining('2^53') },
    ]);
  });
});
