import { describe, expect, it } from '@jest/globals';
import { EchoedSecrets, secretsOf } from './echoed-secrets.js';

const url = new URL('https://shop:p%C3%A4ss%20word@shop.example/tasks?token=a%2Bb%2Fc%3D%3D&v=1&to=<me&you>');
const long = 'x-y.'.repeat(1_000);
const headers = {
  authorization: 'Bearer ey.J9',
  cookie: 'session=c00kie; lang=en',
  'x-login': `Basic ${Buffer.from('clerk:open:sesame').toString('base64')}`,
  'x-env': 'prod',
  'x-long': long,
};
const secrets = new EchoedSecrets(secretsOf(url, headers));
const shown = (text: string, use: 'error' | 'result' = 'error'): string =>
  secrets.removeFrom(Buffer.from(text), use).toString();

describe('A response', () => {
  it.each([
    [`Moved to /tasks/${url.search}`, 'Moved to /tasks/?(hidden)'],
    ['<a href="?token=a%2Bb%2Fc%3D%3D&amp;v=1&amp;to=&lt;me&amp;you&gt;">', '<a href="?(hidden)">'],
    ['/login?next=%2Ftasks%3Ftoken%3Da%252Bb%252Fc%253D%253D', '/login?next=%2Ftasks%3F(hidden)'],
    ['{"token":"a+b\\/c\\u003d="}', '{"token":"(hidden)"}'],
    ['wrong: a b/c==', 'wrong: (hidden)'],
    ['päss word, p\\u00e4ss+word, p&#228;ss&#x20;word', '(hidden), (hidden), (hidden)'],
    [`Basic ${Buffer.from('shop:päss word').toString('base64')}`, 'Basic (hidden)'],
    ['The token ey.J9 has expired; c00kie too', 'The token (hidden) has expired; (hidden) too'],
    ['No user clerk with open:sesame', 'No user (hidden) with (hidden)'],
    [`<${long}>`, '<(hidden)>'],
    ['Error 1 in 🧵 en', 'Error 1 in 🧵 en'],
  ])('loses the secrets that it repeats (%#)', (text, expected) => {
    expect(shown(text)).toBe(expected);
  });

  it('keeps a short value in a result', () => {
    expect(shown('{"env":"prod","by":"Bearer ey.J9"}', 'result')).toBe('{"env":"prod","by":"(hidden)"}');
  });
});

describe('A result', () => {
  const echoes = new EchoedSecrets(['12345678', 'nightly-key', 'ends-with\\', '4711,4712', 'say "päss"']);
  const hidden = (text: string): string => echoes.removeFrom(Buffer.from(text), 'result').toString();

  it.each([
    ['{"account":12345678,"next":1}', { account: '(hidden)', next: 1 }],
    ['12345678', '(hidden)'],
    ['[-12345678.5, 0.12345678e3]', ['-(hidden).5', '0.(hidden)e3']],
    ['[1,4711,4712,2]', [1, '(hidden)', '(hidden)', 2]],
    [String.raw`["\nightly-key", "å"]`, ['(hidden)', 'å']],
    [String.raw`["å ends-with\\", "\u006eightly-key"]`, ['å (hidden)', '(hidden)']],
    [String.raw`["ends-with\"", 1]`, ['(hidden)', 1]],
    [JSON.stringify([JSON.stringify({ key: 'say "päss"' })]), ['{"key":"(hidden)"}']],
    ['{"12345678":1,"nightly-key" :2}', { '(hidden)': 1, '(hidden) 2': 2 }],
    ['{"12345678":1,"(hidden)":2}', { '(hidden) 2': 1, '(hidden)': 2 }],
    ['[{"12345678":1},{"12345678":2}]', [{ '(hidden)': 1 }, { '(hidden)': 2 }]],
  ])('stays JSON without its secrets: %s', (text, expected) => {
    expect(JSON.parse(hidden(text))).toEqual(expected);
  });

  it('keeps the spelling of everything else', () => {
    const others = String.raw`1.0, 9007199254740993, "\u00e5 \ud800 å", null`;
    expect(hidden(`[ "12345678", ${others} ]`)).toBe(`[ "(hidden)", ${others} ]`);
  });

  it('loses its secrets where it is not JSON', () => {
    expect(hidden('OK 12345678')).toBe('OK (hidden)');
  });
});
