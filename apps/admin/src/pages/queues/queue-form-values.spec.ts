import { describe, expect, it } from '@jest/globals';
import { issueMessage, queueConfiguration } from '@spool/contracts';
import { configurationForm, defaultValues, formValuesOf } from './queue-form-values.js';

const issuesOf = (change: Partial<ReturnType<typeof defaultValues>>) => {
  const { error } = configurationForm.safeParse({ ...defaultValues(), ...change }, { error: issueMessage });
  return error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
};

describe('the form of a queue’s configuration', () => {
  it('parses the default values to the defaults of the contract', () => {
    expect(configurationForm.parse(defaultValues())).toEqual(queueConfiguration.parse({}));
  });

  it('parses the values of a configuration to the same configuration', () => {
    const configuration = queueConfiguration.parse({
      maxAttempts: 3,
      backoff: { type: 'fixed', initialMs: 1_500, jitter: 0.5 },
      deadLetter: { mode: 'forward', queue: 'morgue' },
      retention: { completedMs: 0 },
      maxRunMs: 3_600_000,
      ttlMs: 90_500,
      onExpiry: 'cancel',
      breaker: { failureRatio: 0.25, rampMs: 1_500, refundAttempts: false, errorTypes: ['HTTP_503', 'a, b'] },
      description: 'Hooks',
    });

    expect(configurationForm.parse(formValuesOf(configuration))).toEqual(configuration);
  });

  it('reports the issues of the contract by field', () => {
    expect(issuesOf({ maxAttempts: '0' })).toEqual(['maxAttempts: This must be at least 1.']);
    expect(issuesOf({ backoff: { ...defaultValues().backoff, initialMs: '2 h', maxMs: '1 h' } })).toEqual([
      'backoff.maxMs: "maxMs" must be at least "initialMs".',
    ]);
    expect(issuesOf({ deadLetter: { mode: 'forward', queue: '' } })).toEqual([
      'deadLetter.queue: Forwarding needs "queue": the queue that receives dead tasks.',
    ]);
  });

  it('reports invalid durations and numbers', () => {
    expect(issuesOf({ keepaliveTimeoutMs: 'soon', maxAttempts: 'many' })).toEqual([
      'maxAttempts: Write a whole number, such as 1000 or 1,000.',
      'keepaliveTimeoutMs: Write a number and ms, s, min, h or d: 30 s, 1.5 h or 1,000 ms.',
    ]);
  });
});
