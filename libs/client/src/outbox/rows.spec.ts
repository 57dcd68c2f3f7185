import { describe, expect, it } from '@jest/globals';
import { needingThread, relayWindowMs, sentWindows } from '@spool/test-bed/support/outbox-rows.js';
import { checkRow } from './rows.js';

describe('An outbox row that is no JSON object', () => {
  it.each([
    ['{"dedupKey":"k","payload":[4111,NaN]}', 'is not valid JSON'],
    [" {'dedupKey': 'k', 'payload': 4111}", 'is not valid JSON'],
    ['{"dedupKey":"k","payload":"4111\n"}', 'is not valid JSON'],
    ['\uFEFF{"dedupKey":"k","payload":4111}', 'begins with a byte order mark'],
    ['[4111]', 'must be one JSON object'],
  ])('is refused with its cause and without its content: %j', (text, cause) => {
    const row = { id: '1', queue: 'q', threadHex: null, bytes: new TextEncoder().encode(text) };
    const checked = checkRow(row, 60_000);

    expect(checked).toEqual({ refusal: expect.stringContaining(`invalid_json: The task ${cause}.`) });
    expect(JSON.stringify(checked)).not.toContain('4111');
  });
});

describe('The keys of an outbox row', () => {
  const check = (text: string, threadHex: string | null) =>
    checkRow({ id: '1', queue: 'q', threadHex, bytes: new TextEncoder().encode(text) }, relayWindowMs);

  it('decide which window the relay raises', () => {
    for (const [text, windows] of sentWindows) {
      const { dedupWindowMs, outboxWindowMs } = check(text, '74').task;
      expect({ text, dedupWindowMs, outboxWindowMs }).toEqual({ text, ...windows });
    }
  });

  it('allow replace and debounce only in a thread', () => {
    for (const text of needingThread) {
      expect(check(text, null)).toEqual({ refusal: expect.stringMatching(/^invalid_dedup_mode: /) });
      expect(check(text, '74')).toMatchObject({ task: { threadId: 't' } });
    }
  });
});
