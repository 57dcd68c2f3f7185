/** Kubernetes without a node, on loopback. Its controllers create pods, and no pod runs. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { findFreePort } from '../system/free-port.ts';

const startTimeoutMs = 100_000;

export class ControlPlane {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'spool-kubernetes-'));
  private readonly kubeconfig = path.join(this.folder, 'kubeconfig');
  /** Variables such as HELM_KUBEAPISERVER would lead to the developer's own cluster, so none is passed on. */
  private readonly env = { HOME: this.folder, KUBECONFIG: this.kubeconfig };
  private readonly servers: { child: ChildProcess; closed: Promise<unknown> }[] = [];
  private readonly programs: string;
  private log = '';

  constructor(programs: string) {
    this.programs = programs;
  }

  /** Runs a client in the repository and returns its output. It throws the error output. */
  async run(client: 'helm' | 'kubectl', options: readonly string[], input = ''): Promise<string> {
    const running = promisify(execFile)(
      path.join(this.programs, client),
      ['--kubeconfig', this.kubeconfig, ...options],
      {
        cwd: new URL('../..', import.meta.url),
        env: this.env,
      },
    );
    // A client that ends without reading reports its own error.
    running.child.stdin?.on('error', () => undefined).end(input);
    return (await running).stdout;
  }

  async start(): Promise<void> {
    const etcd = `http://127.0.0.1:${await findFreePort()}`;
    const peer = `http://127.0.0.1:${await findFreePort()}`;
    const port = await findFreePort();
    this.writeCredentials(port);
    this.serve('etcd', [
      `--listen-client-urls=${etcd}`,
      `--advertise-client-urls=${etcd}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
      '--unsafe-no-fsync',
    ]);
    this.serve('kube-apiserver', [
      `--etcd-servers=${etcd}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      // The reconciler refuses a loopback address.
      '--endpoint-reconciler-type=none',
      `--secure-port=${port}`,
      '--cert-dir=.',
      '--token-auth-file=tokens.csv',
      '--authorization-mode=RBAC',
      '--service-cluster-ip-range=10.96.0.0/16',
      `--service-account-issuer=https://127.0.0.1:${port}`,
      '--service-account-key-file=accounts.key',
      '--service-account-signing-key-file=accounts.key',
    ]);
    await this.untilFound('/readyz');
    this.serve('kube-controller-manager', [
      `--kubeconfig=${this.kubeconfig}`,
      '--secure-port=0',
      '--leader-elect=false',
      '--controllers=deployment,replicaset,job,serviceaccount,garbagecollector',
    ]);
    await this.untilFound('/api/v1/namespaces/default/serviceaccounts/default');
  }

  async stop(): Promise<void> {
    for (const { child } of this.servers) child.kill('SIGKILL');
    await Promise.all(this.servers.map(({ closed }) => closed));
    rmSync(this.folder, { recursive: true, force: true });
  }

  private writeCredentials(port: number): void {
    const token = randomUUID();
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(
      path.join(this.folder, 'accounts.key'),
      privateKey.export({ type: 'pkcs1', format: 'pem' }),
    );
    writeFileSync(path.join(this.folder, 'tokens.csv'), `${token},test,test,system:masters\n`);
    const name = 'test';
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        { name, cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority': 'apiserver.crt' } },
      ],
      users: [{ name, user: { token } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
      'current-context': name,
    };
    writeFileSync(this.kubeconfig, JSON.stringify(config), { mode: 0o600 });
  }

  private serve(program: string, options: string[]): void {
    const child = spawn(path.join(this.programs, program), options, {
      cwd: this.folder,
      env: this.env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const record = (text: unknown) => (this.log = `${this.log}${String(text)}`.slice(-8_000));
    child.on('error', record).stderr.on('data', record);
    this.servers.push({ child, closed: new Promise((resolve) => child.on('close', resolve)) });
  }

  private async untilFound(resource: string): Promise<void> {
    const deadline = performance.now() + startTimeoutMs;
    for (;;) {
      try {
        await this.run('kubectl', ['get', '--raw', resource]);
        return;
      } catch (cause) {
        if (performance.now() > deadline || this.servers.some(({ child }) => child.exitCode !== null))
          throw new Error(`Kubernetes did not start:\n${this.log}`, { cause });
        await pause(500);
      }
    }
  }
}
