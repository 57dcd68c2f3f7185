import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';

const program = new URL('relay-program.js', import.meta.url);
const stallMs = [200, 900] as const;
const batch = z.object({ tasks: z.array(z.object({ outboxKey: z.string() })) });

/** What has happened to the relays of one table. */
export class RelayRecord {
  kills = 0;
  stalls = 0;
  /** How many rows Spool has confirmed a second time. */
  repeats = 0;
  readonly confirmedKeys = new Set<string>();
  readonly errors: string[] = [];
}

interface Surroundings {
  readonly installation: Installation;
  readonly databaseUrl: string;
  readonly record: RelayRecord;
  readonly isTroubled: () => boolean;
}

/**
 * A relay process behind a gateway to random replicas. The gateway holds some requests back, so that the other relay
 * gets ahead. It also kills the relay after Spool has stored a batch, and before the relay can delete the rows.
 */
export class TroubledRelay {
  private child: ChildProcess | null = null;

  constructor(
    private readonly around: Surroundings,
    private readonly random: Random,
  ) {}

  /** Runs the relay until `work` ends, and starts it again after each kill. */
  async runDuring(work: Promise<unknown>): Promise<void> {
    const { databaseUrl, record } = this.around;
    const forwards: Promise<unknown>[] = [];
    const gateway = createServer((request, response) => {
      forwards.push(
        this.forward(request).then(
          ({ status, type, body }) => response.writeHead(status, { 'content-type': type }).end(body),
          () => response.destroy(),
        ),
      );
    });
    await once(gateway.listen(0, '127.0.0.1'), 'listening');
    const { port } = z.object({ port: z.number() }).parse(gateway.address());
    const ended = Promise.allSettled([work]).then(() => 'ended' as const);
    for (let isOver = false; !isOver;) {
      const child = fork(program, [`http://127.0.0.1:${port}`, databaseUrl], {
        stdio: 'ignore',
        execArgv: [],
      });
      const exit = once(child, 'exit');
      this.child = child;
      isOver = (await Promise.race([exit, ended])) === 'ended';
      if (!isOver && !child.killed) record.errors.push(`a relay ended by itself, with ${child.exitCode}`);
      child.kill('SIGKILL');
      await exit;
    }
    gateway.close().closeAllConnections();
    await Promise.all(forwards);
  }

  private async forward(request: IncomingMessage) {
    const { installation, record, isTroubled } = this.around;
    const { child, random } = this;
    const sent = await text(request);
    if (isTroubled() && random.happens(20)) {
      record.stalls += 1;
      await pause(random.between(...stallMs));
    }
    const url = installation.urlOf(random.pick(installation.runningIndexes) ?? 0);
    if (url === null) throw new Error('No replica runs.');
    const response = await fetch(`${url}${request.url}`, {
      method: 'POST',
      headers: { ...installation.credentials, 'content-type': 'application/json' },
      body: sent,
    });
    const body = await response.text();
    if (response.ok) {
      for (const { outboxKey } of batch.parse(JSON.parse(sent)).tasks) {
        if (record.confirmedKeys.has(outboxKey)) record.repeats += 1;
        record.confirmedKeys.add(outboxKey);
      }
      if (isTroubled() && random.happens(8) && child?.kill('SIGKILL') === true) record.kills += 1;
    }
    return { status: response.status, type: response.headers.get('content-type') ?? 'text/plain', body };
  }
}
