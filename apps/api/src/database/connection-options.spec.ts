import { describe, expect, it } from '@jest/globals';
import { connectionOptionsOf } from './connection-options.js';

const url = 'mysql://spool@database.example/spool';
const trusting = (ca: string) => connectionOptionsOf({ url, tls: { mode: 'verify-ca', ca } }).ssl;

describe('The TLS options, for each of which the driver builds a context', () => {
  it('are one object for all connections with equal settings', () => {
    expect(trusting('first')).toBe(trusting('first'));
    const toRds = () => connectionOptionsOf({ url: `${url}?ssl=Amazon RDS` }).ssl;
    expect(toRds()?.ca).not.toHaveLength(0);
    expect(toRds()).toBe(toRds());
  });

  it('follow a change of the certificates or of the mode', () => {
    expect([trusting('first')?.ca, trusting('second')?.ca]).toEqual(['first', 'second']);
    const { ssl } = connectionOptionsOf({ url, tls: { mode: 'verify-identity', ca: 'second' } });
    expect(ssl).toMatchObject({ ca: 'second', verifyIdentity: true });
  });
});
