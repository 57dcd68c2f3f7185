import { describe, expect, it } from '@jest/globals';
import { clientNameOf } from './mail.js';

describe('The name in EHLO', () => {
  it.each([
    ['web-1.shop.example', 'https://spool.example/', 'web-1.shop.example'],
    ['3f2a9c', 'https://spool.example:8443/', 'spool.example'],
    ['3f2a9c', 'http://127.0.0.1:3000/', 'mail.example'],
    ['3f2a9c', 'http://[::1]:3000/', 'mail.example'],
    ['3f2a9c', 'http://localhost:3000/', 'mail.example'],
  ])('on the machine %s with the address %s is %s', (machine, origin, name) => {
    expect(clientNameOf({ machine, origin, from: 'spool@mail.example' })).toBe(name);
  });
});
