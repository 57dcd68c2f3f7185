import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { failureOf } from './worker-texts.js';

const bytesOf = (text: string | null): number => Buffer.byteLength(text ?? '', 'utf8');

describe('An error that a worker reports', () => {
  it('is kept unchanged', () => {
    const error = {
      message: 'No answer\n\twithin 10 s',
      type: 'TimeoutError',
      stack: 'TimeoutError\n    at send (a.js:1:2)',
    };
    expect(failureOf(error)).toMatchObject({ ...error, lapsed: false });
  });

  it('needs neither a type nor a stack, and may be empty', () => {
    expect(failureOf({ message: '' })).toMatchObject({ message: '', type: null, stack: null });
    expect(failureOf({ message: 'x', type: '', stack: null })).toMatchObject({ type: null, stack: null });
  });

  it('loses control characters except line breaks and tabs', () => {
    expect(failureOf({ message: 'a\u0000b\u001b[31mc\u0085d\r\n\te' }).message).toBe('ab[31mcd\r\n\te');
  });

  it('has unpaired surrogates replaced', () => {
    expect(failureOf({ message: 'a\ud800b', type: '\udc00' })).toMatchObject({
      message: 'a\ufffdb',
      type: '\ufffd',
    });
  });

  it.each(['x', 'é', '你', '😀'])('is truncated to the limit between characters such as %s', (character) => {
    const long = character.repeat(limits.errorStackBytes);
    const { message, stack } = failureOf({ message: long, stack: `${long}\0end` });
    expect(message).toBe(character.repeat(limits.errorMessageBytes / bytesOf(character)));
    expect(bytesOf(stack)).toBeLessThanOrEqual(limits.errorStackBytes);
    expect(bytesOf(stack)).toBeGreaterThan(limits.errorStackBytes - 8);
    expect(stack).toMatch(new RegExp(`^${character}+\\n.*left out.*\\n[.]{3}${character}+end$`, 'u'));
  });

  it('has a type of at most 200 characters', () => {
    expect([...(failureOf({ message: '', type: '😀'.repeat(500) }).type ?? '')]).toHaveLength(200);
  });
});
