import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { at, documentedSettings, read, runnerOf } from './support.ts';

const compose = runnerOf('compose');
const password = String.raw`p@ss/w:o?r#d 100% it's "\n" $HOME`;

/** The services of a file as Compose starts them. Its output doubles every dollar sign. */
const servicesOf = (file: string, variables = {}): Record<string, unknown> => {
  const env = { ...process.env, SPOOL_DATABASE_PASSWORD: password, ...variables };
  const output = compose(['--file', `docker/${file}`, 'config', '--format', 'json'], { env });
  return (JSON.parse(output.replaceAll('$$', '$')) as { services: Record<string, unknown> }).services;
};

/** The password and the options that the image's own entrypoint receives from that of the service. */
const passedToImage = (database: unknown): string[] => {
  const folder = mkdtempSync(path.join(tmpdir(), 'spool-compose-'));
  try {
    const script = '#!/bin/sh\nprintf "%s\\n" "$MYSQL_PASSWORD" "$@"\n';
    writeFileSync(path.join(folder, 'docker-entrypoint.sh'), script, { mode: 0o700 });
    const [program = '', ...options] = [at(database, 'entrypoint'), at(database, 'command')]
      .flat()
      .map(String);
    const env = {
      PATH: `${folder}${path.delimiter}${process.env['PATH']}`,
      MYSQL_PASSWORD: String(at(database, 'environment.MYSQL_PASSWORD')),
    };
    return execFileSync(program, options, { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
      .trimEnd()
      .split('\n');
  } finally {
    rmSync(folder, { recursive: true });
  }
};

describe.each([
  ['compose.yaml', ['spool']],
  ['compose.replicas.yaml', ['spool-1', 'spool-2', 'spool-3']],
])('docker/%s', (file, replicas) => {
  const services = servicesOf(file);

  it('builds the image once, and does not pull it for the other replicas', () => {
    const others = replicas.filter((name) => at(services[name], 'build') === undefined);
    expect(others).toEqual(replicas.slice(1));
    for (const name of others) expect(services[name]).toMatchObject({ image: 'spool', pull_policy: 'never' });
  });

  it.each(replicas)('gives %s documented settings, and the password apart from the URL', (name) => {
    const environment = at(services[name], 'environment') ?? {};
    expect(environment).toMatchObject({
      DATABASE_URL: 'mysql://spool@database:3306/spool',
      SPOOL_DATABASE_PASSWORD: password,
    });
    expect(documentedSettings).toEqual(expect.arrayContaining(Object.keys(environment)));
  });

  it('gives the image of MySQL the password as the content of an SQL string', () => {
    const { database } = services;
    const escaped = String.raw`p@ss/w:o?r#d 100% it''s "\\n" $HOME`;
    expect(passedToImage(database)).toEqual([escaped, at(database, 'command')].flat());
  });
});

describe('docker/compose.oceanbase.yaml', () => {
  it('has the Spool of compose.yaml on a seekdb that reports nothing and has no port outside', () => {
    const { database, spool } = servicesOf('compose.oceanbase.yaml');
    expect(database).toMatchObject({ environment: { ROOT_PASSWORD: password, TELEMETRY_ENABLED: 'false' } });
    expect(at(database, 'ports')).toBeUndefined();
    expect(spool).toMatchObject({
      image: 'spool',
      environment: { DATABASE_URL: 'mysql://root@database:2881/spool', SPOOL_DATABASE_PASSWORD: password },
    });
  });
});

describe.each([
  ['compose.yaml', 'http://spool:3000'],
  ['compose.replicas.yaml', 'http://proxy:8080'],
  ['compose.oceanbase.yaml', 'http://spool:3000'],
])('The relay of docker/%s', (file, url) => {
  it('is off by default', () => {
    expect(servicesOf(file)).not.toHaveProperty('relay');
  });

  it('gets its settings unchanged, and listens where the health check calls', () => {
    const outbox = {
      SPOOL_OUTBOX_DATABASE_URL: 'postgresql+psycopg://relay@db.example/shop?sslmode=prefer',
      SPOOL_OUTBOX_DATABASE_PASSWORD: password,
    };
    const { relay } = servicesOf(file, { COMPOSE_PROFILES: 'relay', SPOOL_RELAY_API_KEY: 'key', ...outbox });
    expect(relay).toMatchObject({
      command: 'spool relay --host 0.0.0.0 --port 9464 --table spool_outbox'.split(' '),
      environment: { SPOOL_URL: url, SPOOL_API_KEY: 'key', PORT: '9464', ...outbox },
    });
    expect(relay).not.toHaveProperty('ports');
  });
});

describe('docker/haproxy.cfg', () => {
  it('names the replicas of Compose, which drain before they stop', () => {
    const services = servicesOf('compose.replicas.yaml');
    const servers = [...read('docker/haproxy.cfg').matchAll(/^ {2}server (\S+) \1:3000$/gm)];
    const delays = servers.map(([, name = '']) => at(services[name], 'environment.SPOOL_DRAIN_DELAY_MS'));
    expect(delays).toEqual(['4000', '4000', '4000']);
  });
});
