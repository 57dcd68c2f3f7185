import { describe, expect, it } from '@jest/globals';
import { routes } from '@spool/contracts';
import { loadClassOf } from './load-class.js';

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
