import { describe, expect, it } from '@jest/globals';
import type { z } from 'zod';
import { limits } from './limits.js';
import { issueMessage } from './problem.js';
import { queueConfiguration } from './queue.js';
import { newTaskBatch } from './new-task.js';

const dayMs = 86_400_000;

const issuePaths = (given: unknown): string[] | undefined =>
  queueConfiguration.safeParse(given).error?.issues.map(({ path }) => path.join('/'));

describe('A queue’s configuration', () => {
  it('has the documented defaults', () => {
    expect(queueConfiguration.parse({})).toEqual({
      maxAttempts: 5,
      backoff: { type: 'exponential', initialMs: 1_000, factor: 2, maxMs: 3_600_000, jitter: 0 },
      keepaliveTimeoutMs: 30_000,
      maxRunMs: 0,
      deadLetter: { mode: 'retain' },
      retention: { completedMs: dayMs, deadMs: 30 * dayMs, keepDead: true },
      dedupWindowMs: 600_000,
      ordering: 'scheduled',
      retryOrder: 'compete',
      onDeath: 'advance',
      limits: {},
      inheritPriority: false,
      lookahead: 0,
      ttlMs: null,
      onExpiry: 'die',
      push: null,
      breaker: null,
      threadScope: 'installation',
      description: '',
    });
  });

  it('does not change when it is complete and parsed again', () => {
    const complete = queueConfiguration.parse({
      deadLetter: { mode: 'forward', queue: 'graves' },
      ordering: 'fair',
    });
    expect(queueConfiguration.parse(complete)).toEqual(complete);
  });

  it('has a default maxMs that is never below initialMs', () => {
    expect(queueConfiguration.parse({ backoff: { initialMs: 2 * 3_600_000 } }).backoff.maxMs).toBe(
      2 * 3_600_000,
    );
    expect(queueConfiguration.parse({ backoff: { initialMs: 0, maxMs: 0 } }).backoff.maxMs).toBe(0);
  });

  it.each<[string, object]>([
    ['maxAttempts', { maxAttempts: limits.attempts }],
    ['backoff', { backoff: { initialMs: dayMs, factor: 10, maxMs: 30 * dayMs, jitter: 1 } }],
    ['keepaliveTimeoutMs', { keepaliveTimeoutMs: 1_000 }],
    ['maxRunMs', { maxRunMs: 30 * dayMs }],
    ['retention', { retention: { completedMs: 0, deadMs: 400 * dayMs } }],
    ['dedupWindowMs', { dedupWindowMs: 0 }],
    ['description', { description: 'x'.repeat(500) }],
  ])('accepts the bounds of %s', (_, given) => {
    expect(queueConfiguration.parse(given)).toMatchObject(given);
  });

  it.each<[object, string]>([
    [{ maxAttempts: 0 }, 'maxAttempts'],
    [{ maxAttempts: 1_001 }, 'maxAttempts'],
    [{ backoff: { type: 'linear' } }, 'backoff/type'],
    [{ backoff: { initialMs: dayMs + 1 } }, 'backoff/initialMs'],
    [{ backoff: { factor: 0.5 } }, 'backoff/factor'],
    [{ backoff: { factor: 11 } }, 'backoff/factor'],
    [{ backoff: { maxMs: 30 * dayMs + 1 } }, 'backoff/maxMs'],
    [{ backoff: { initialMs: 2, maxMs: 1 } }, 'backoff/maxMs'],
    [{ backoff: { jitter: 1.1 } }, 'backoff/jitter'],
    [{ keepaliveTimeoutMs: 999 }, 'keepaliveTimeoutMs'],
    [{ keepaliveTimeoutMs: dayMs + 1 }, 'keepaliveTimeoutMs'],
    [{ maxRunMs: 999 }, 'maxRunMs'],
    [{ deadLetter: { mode: 'forward' } }, 'deadLetter/queue'],
    [{ deadLetter: { mode: 'retain', queue: 'graves' } }, 'deadLetter/queue'],
    [{ retention: { deadMs: 400 * dayMs + 1 } }, 'retention/deadMs'],
    [{ dedupWindowMs: 30 * dayMs + 1 }, 'dedupWindowMs'],
    [{ ordering: 'random' }, 'ordering'],
    [{ threadScope: 'tenant' }, 'threadScope'],
    [{ description: 'x'.repeat(501) }, 'description'],
    [{ paused: true }, ''],
  ])('is refused with %j', (given, path) => {
    expect(issuePaths(given)).toEqual([path]);
  });
});

const errorOf = (schema: z.ZodType, input: unknown): unknown =>
  schema.safeParse(input, { error: issueMessage }).error;

describe('The messages of issues', () => {
  it.each([
    [{ maxAttempts: 0 }, 'This must be at least 1.'],
    [{ maxAttempts: 1_001 }, 'This must be at most 1000.'],
    [{ maxAttempts: 1.5 }, 'This must be a whole number.'],
    [{ description: 'x'.repeat(501) }, 'This must have at most 500 characters.'],
    [{ ordering: 'random' }, 'This must be one of "scheduled", "fair".'],
    [{ retention: 5 }, 'This must be an object.'],
  ])('name the requirement: %j', (configuration, message) => {
    expect(errorOf(queueConfiguration, configuration)).toMatchObject({ issues: [{ message }] });
  });

  it('use the singular for one item', () => {
    expect(errorOf(newTaskBatch, { tasks: [] })).toMatchObject({
      issues: [{ message: 'This must have at least 1 item.' }],
    });
  });
});

describe('a breaker', () => {
  const types = Array.from({ length: 20 }, () => 'x'.repeat(200));

  it.each<[string, unknown[], unknown[]]>([
    ['minAttempts', [1, 1_000_000], [0, 1_000_001]],
    ['failureRatio', [0.001, 1], [0, 50]],
    ['windowMs', [1, 86_400_000], [0, 86_400_001]],
    ['probeEveryMs', [1, 86_400_000], [0, 86_400_001]],
    ['rampMs', [0, 86_400_000], [-1, 86_400_001]],
    ['errorTypes', [[], types], [[''], ['x'.repeat(201)], [...types, 'x']]],
  ])('bounds %s', (name, valid, invalid) => {
    const isValid = (value: unknown) => queueConfiguration.safeParse({ breaker: { [name]: value } }).success;
    expect([...valid, ...invalid].filter(isValid)).toEqual(valid);
  });
});
