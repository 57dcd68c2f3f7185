import { describe, expect, it } from '@jest/globals';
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
