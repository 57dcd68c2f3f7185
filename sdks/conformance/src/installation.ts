import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { SpoolClient } from '@spool/client';
import { type Replica, type ReplicaOptions, startReplica } from '@spool/test-bed/replica.js';
import { createConnection } from 'mysql2/promise';

const execute = async (serverUrl: string, statement: string): Promise<void> => {
  const connection = await createConnection(serverUrl);
  try {
    await connection.query(statement);
  } finally {
    await connection.end();
  }
};

/** One Spool process with a database of its own. */
export class Installation {
  private constructor(
    private running: Replica,
    private readonly options: ReplicaOptions,
    private readonly dropDatabase: () => Promise<void>,
  ) {}

  static async start(serverUrl: string, directory: string): Promise<Installation> {
    const name = `spool_conformance_${randomBytes(6).toString('hex')}`;
    const apiKey = `spool_conformance_${randomBytes(32).toString('hex')}`;
    await execute(serverUrl, `CREATE DATABASE ${name} CHARACTER SET utf8mb4`);
    const options = {
      databaseUrl: new URL(`/${name}`, serverUrl).href,
      dataDirectory: path.join(directory, name),
      apiKey,
      environment: { SPOOL_API_KEY: apiKey },
    };
    return new Installation(await startReplica(options), options, () =>
      execute(serverUrl, `DROP DATABASE ${name}`),
    );
  }

  get replica(): Replica {
    return this.running;
  }

  get apiKey(): string {
    return this.options.apiKey;
  }

  /** An administrator who bypasses the proxy, and reads payloads and results as text. */
  get client(): SpoolClient {
    return new SpoolClient({
      url: this.running.url,
      apiKey: this.options.apiKey,
      json: 'text',
      retry: { idempotencyKeys: true },
    });
  }

  /** Kills Spool, and starts it again. The port changes, because another process may take the old one. */
  async crash({ leaseGraceMs = 0 } = {}): Promise<void> {
    await this.running.kill();
    const environment = { ...this.options.environment, SPOOL_LEASE_GRACE_MS: String(leaseGraceMs) };
    this.running = await startReplica({ ...this.options, environment });
  }

  async close(): Promise<void> {
    await this.running.kill();
    await this.dropDatabase();
  }
}
