import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { findFreePort } from '@spool/test-bed/replica.js';
import { installKeycloak, keycloakEnvironment } from './install.js';

/** A real Keycloak on loopback. It keeps its data when it is stopped and started again. */
export class KeycloakServer {
  private readonly secret = randomUUID();
  private running: ChildProcess | null = null;

  private constructor(
    private readonly folder: string,
    private readonly port: number,
  ) {}

  static async createIn(folder: string): Promise<KeycloakServer> {
    await cp(await installKeycloak(), folder, { recursive: true });
    return new KeycloakServer(folder, await findFreePort());
  }

  /** For a browser's cookies, `localhost` is another site than Spool's `127.0.0.1`. */
  get url(): string {
    return `http://localhost:${this.port}`;
  }

  async start(): Promise<void> {
    const env = {
      ...keycloakEnvironment(),
      KC_CACHE: 'local',
      KC_HOSTNAME: this.url,
      KC_HTTP_ENABLED: 'true',
      KC_HTTP_HOST: '127.0.0.1',
      KC_HTTP_PORT: String(this.port),
      KC_BOOTSTRAP_ADMIN_CLIENT_ID: 'tests',
      KC_BOOTSTRAP_ADMIN_CLIENT_SECRET: this.secret,
    };
    const child = spawn(path.join(this.folder, 'bin', 'kc.sh'), ['start', '--optimized'], { env });
    this.running = child.once('exit', () => (this.running = null));
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output += text));
    while (!(await this.adminToken().catch(() => undefined))) {
      if (this.running === null) throw new Error(`Keycloak did not start:\n${output}`);
      await pause(500);
    }
  }

  async stop(): Promise<void> {
    if (this.running === null) return;
    this.running.kill();
    await once(this.running, 'exit');
  }

  /** Calls the REST API behind Keycloak's admin console. Returns the body, or else the id of what was created. */
  async call<Body = string>(method: string, address: string, body?: object): Promise<Body> {
    const response = await fetch(`${this.url}/admin/realms${address}`, {
      method,
      headers: { authorization: `Bearer ${await this.adminToken()}`, 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${address} got ${response.status}: ${text}`);
    return (response.headers.get('location')?.split('/').at(-1) ?? JSON.parse(text || 'null')) as Body;
  }

  private async adminToken(): Promise<string | undefined> {
    const response = await fetch(`${this.url}/realms/master/protocol/openid-connect/token`, {
      method: 'POST',
      body: new URLSearchParams({
        grant_type: 'client_credentials',
        client_id: 'tests',
        client_secret: this.secret,
      }),
    });
    return ((await response.json()) as { access_token?: string }).access_token;
  }
}
