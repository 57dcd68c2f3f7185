import { describe, expect, it } from '@jest/globals';
import { describeIssue, inConsoleWords } from './console-words.js';

describe('a message of the service', () => {
  it.each([
    ['"maxMs" must be at least "initialMs".', 'The maximum delay must be at least the first delay.'],
    [
      'Rotate it after that time, or with "overlapMs" 0, which invalidates both secrets at once.',
      'Rotate it after that time, or choose “not at all” for the old secret, which invalidates both secrets at once.',
    ],
    [
      'The queue "myOrders" is full, and "limits.maxLive" is 3.',
      'The queue "myOrders" is full, and the maximum size is 3.',
    ],
    ['/filter/ids This must have at most 5 items.', 'This must have at most 5 items.'],
    ['There is no queue "a". To create it, use PUT /v1/queues/a.', 'There is no queue "a".'],
    ['Schedule "dailyRun" enqueues into "myQueue".', 'Schedule "dailyRun" enqueues into "myQueue".'],
  ])('%s is put into the console’s words', (message, words) => {
    expect(inConsoleWords(message)).toBe(words);
  });

  it.each([
    ['/filter/ids/3', 'No.', 'Task ids: No.'],
    ['/keepaliveTimeoutMs', 'This must be at least 1000.', 'Keepalive timeout: This must be at least 1 s.'],
    ['', 'No.', 'No.'],
  ])('names the value at %j in words', (path, message, words) => {
    expect(describeIssue({ path, message })).toBe(words);
  });
});
