import { describe, expect, it } from '@jest/globals';
import { readConfig } from '../config/config.js';
import { AddressGuard } from './address-guard.js';
import { Endpoint } from './endpoint.js';

const names = {
  'shop.example': ['93.184.215.14'],
  'api.shop.example': ['93.184.215.14'],
  'evilshop.example': ['93.184.215.14'],
  'inner.example': ['10.1.2.3'],
  'mixed.example': ['10.1.2.3', '93.184.215.14'],
  'mapped.example': ['::ffff:169.254.169.254'],
  'db.example': ['10.9.9.9'],
  localhost: ['127.0.0.1'],
};

/** Its resolver is a table, and it opens no connection. */
const guardOf = (allow: string, databaseUrl = 'mysql://spool@db.example/spool') => {
  const resolved: string[] = [];
  const config = readConfig({ DATABASE_URL: databaseUrl, SPOOL_PUSH_ALLOW: allow });
  const guard = new AddressGuard(
    config,
    () => 3_000,
    async (host) => {
      resolved.push(host);
      if (names[host] === undefined) throw new Error(`getaddrinfo ENOTFOUND ${host}`);
      return names[host].map((address) => ({ address, family: address.includes(':') ? 6 : 4 }));
    },
  );
  return { guard, resolved };
};

const everything = '*,0.0.0.0/0,::/0';

describe('The guard of addresses', () => {
  it.each([
    ['shop.example', 'shop.example'],
    ['SHOP.example.', 'shop.example'],
    ['*.shop.example', 'api.shop.example'],
    ['*', 'shop.example'],
    ['*', '93.184.215.14'],
    ['10.0.0.0/8', 'inner.example'],
    ['10.1.2.3', '10.1.2.3'],
    ['10.0.0.0/8', '::ffff:a01:203'],
    ['fd12::/16', 'fd12::1'],
    ['127.0.0.0/8', 'localhost'],
  ])('with %s allows %s', async (allow, host) => {
    expect(await guardOf(allow).guard.addressesOf(host, 443)).toHaveLength(1);
  });

  it.each([
    ['', '127.0.0.1'],
    ['shop.example', 'api.shop.example'],
    ['*.shop.example', 'evilshop.example'],
    ['*.shop.example', 'shop.example'],
    ['inner.example', 'inner.example'],
    ['localhost', 'localhost'],
    ['*', '::ffff:7f00:1'],
    ['*', '64:ff9b::a01:203'],
    ['*', '2002:a01:203::'],
    ['*', '100.64.0.1'],
    ['*', 'fd12::1'],
    ['10.2.0.0/16', 'inner.example'],
    ['::/0', '::ffff:a01:203'],
  ])('with "%s" refuses %s, and names the setting', async (allow, host) => {
    expect(await guardOf(allow).guard.refusalOf(host, 443)).toContain('SPOOL_PUSH_ALLOW');
  });

  it.each([
    ['169.254.169.254', 80],
    ['mapped.example', 80],
    ['64:ff9b::a9fe:a9fe', 80],
    ['fe80::1', 80],
    ['fd00:ec2::254', 80],
    ['0.0.0.0', 80],
    ['::', 80],
    ['127.0.0.1', 3_000],
    ['127.8.8.8', 3_000],
    ['::1', 3_000],
    ['10.9.9.9', 3_306],
    ['db.example', 3_306],
  ])('never allows %s at port %d', async (host, port) => {
    expect(await guardOf(everything).guard.refusalOf(host, port)).toContain('is never reached');
  });

  it('tells the ports of Spool and a local database from the same ports elsewhere', async () => {
    const { guard } = guardOf(everything, 'mysql://spool@localhost:4000/spool');
    expect(await guard.refusalOf('::1', 4_000)).toContain('the database');
    expect([await guard.refusalOf('10.1.2.3', 4_000), await guard.refusalOf('10.1.2.3', 3_000)]).toEqual([
      null,
      null,
    ]);
  });

  it('knows the database in every form of its URL', async () => {
    const { guard } = guardOf(everything, '"jdbc:mysql://spool@shop#east:100%@localhost:4000/spool"');
    expect(await guard.refusalOf('::1', 4_000)).toContain('the database');
  });

  it('returns only the allowed addresses of a name', async () => {
    expect(await guardOf('mixed.example').guard.addressesOf('mixed.example', 443)).toEqual([
      { address: '93.184.215.14', family: 4 },
    ]);
  });

  it('resolves no name that cannot be allowed, and a name once for concurrent calls', async () => {
    const { guard, resolved } = guardOf('shop.example');
    await Promise.all(
      ['inner.example', 'shop.example', 'shop.example'].map((host) => guard.refusalOf(host, 443)),
    );
    expect(resolved).toEqual(['shop.example']);
  });

  it('is asked by an endpoint for each connection, so a name that it cannot resolve is not contacted', async () => {
    const post = { headers: {}, body: Buffer.from('{}'), timeoutMs: 60_000 };
    const { guard, resolved } = guardOf('*');
    expect(await new Endpoint('http://gone.invalid/', guard).post(post)).toEqual({
      kind: 'unreachable',
      message: 'getaddrinfo ENOTFOUND gone.invalid',
    });
    expect(resolved).toEqual(['gone.invalid']);
  });

  it.each([
    ['*', 'shop.example', /^allowed$/],
    ['outside.example', 'outside.example', /^allowed$/],
    ['0.0.0.0/0', 'outside.example', /not in SPOOL_PUSH_ALLOW/],
    ['*', 'mixed.example', /not a public address/],
    [everything, 'mapped.example', /never reached/],
  ])('with "%s" says of %s behind a proxy: %p', async (allow, host, refusal) => {
    const message = await guardOf(allow)
      .guard.checkForProxy(host, 443)
      .then(
        () => 'allowed',
        (error) => error.message,
      );
    expect(message).toMatch(refusal);
  });

  it.each(['http://shop.example', '10.0.0.0/33', 'shop.example:443', '10.0.0', 'a*.example', '10.0.0.0/'])(
    'refuses the entry %s at the start',
    (entry) => {
      expect(() => guardOf(entry)).toThrow('SPOOL_PUSH_ALLOW must be');
    },
  );
});
