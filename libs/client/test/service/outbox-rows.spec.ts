import { describe, expect, it } from '@jest/globals';
import { needingThread, relayWindowMs, sentWindows } from '@spool/test-bed/support/outbox-rows.js';
import { checkRow } from '../../src/outbox/rows.js';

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
