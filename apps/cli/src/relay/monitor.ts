import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import type { BlockedThread, BlockedThreads, Outbox, OutboxRelay } from '@spool/client/outbox';
import { Counter, Gauge, prometheusContentType, Registry } from 'prom-client';

/** Half of the time that Kubernetes gives a probe by default. */
const blockedWaitMs = 500;

const adviceFor = ({ rowId, code }: BlockedThread, table: string): string => {
  if (code === 'queue_full') return 'It goes on when the queue has room.';
  const option = table === 'spool_outbox' ? '' : ` --table ${table}`;
  const repair =
    code === 'dedup_conflict'
      ? 'Give the row a key of its own'
      : `Fix the cause that "spool relay refused${option}" names`;
  return `${repair}, or drop its task with: spool relay discard ${rowId}${option}`;
};

const describeBlocked = ({ count, threads }: BlockedThreads, table: string): string[] =>
  count === 0
    ? []
    : [
        `Blocked threads: ${count}`,
        ...threads.map(
          (thread) =>
            `The thread ${JSON.stringify(thread.threadId)} waits behind row ${thread.rowId} (${thread.code}). ${adviceFor(thread, table)}`,
        ),
      ];

/** Calls that overlap share one read. */
const shared = <Result>(read: () => Promise<Result>): (() => Promise<Result>) => {
  let reading: Promise<Result> | null = null;
  return () => (reading ??= read().finally(() => (reading = null)));
};

const readMetrics = async (outbox: Outbox<never>, relay: OutboxRelay): Promise<string> => {
  const status = await outbox.status().catch(() => null);
  const blocked = status === null ? null : await outbox.blocked().catch(() => null);
  const { isWorking, relayed, failures } = relay.activity;
  const registry = new Registry();
  const named = (name: string, help: string) => ({
    name: `spool_outbox_${name}`,
    help,
    registers: [registry],
  });
  new Gauge(named('relay_up', '1 if the last round of this relay succeeded.')).set(Number(isWorking));
  new Counter(named('relayed_total', 'Rows that this relay has sent and deleted.')).inc(relayed);
  new Counter(named('failures_total', 'Rounds of this relay that failed.')).inc(failures);
  // Zeros would say that all is well.
  if (status !== null) {
    new Gauge(named('pending_rows', 'Rows in the table.')).set(status.pending);
    new Gauge(named('refused_rows', 'Rows that are refused.')).set(status.refused);
    new Gauge(named('oldest_age_seconds', 'The age of the oldest row.')).set(status.oldestAgeMs / 1_000);
  }
  if (blocked !== null)
    new Gauge(
      named(
        'blocked_threads',
        'Threads that wait behind a refused row. /health/ready says how to free them.',
      ),
    ).set(blocked.count);
  return await registry.metrics();
};

/** Serves the health and the metrics of a relay. */
export const serveMonitor = async (
  outbox: Outbox<never>,
  relay: OutboxRelay,
  { table, ...address }: { readonly host: string; readonly port: number; readonly table: string },
): Promise<Server> => {
  // The connection takes one statement at a time.
  let previous: Promise<unknown> = Promise.resolve();
  const inTurn = <Result>(read: () => Promise<Result>): Promise<Result> => {
    const result = previous.then(read);
    previous = result.catch(() => undefined);
    return result;
  };
  const metrics = shared(() => inTurn(() => readMetrics(outbox, relay)));
  let details: string[] = [];
  const updateDetails = shared(async () => {
    const blocked = await inTurn(() => outbox.blocked()).catch(() => null);
    if (blocked !== null) details = describeBlocked(blocked, table);
  });
  // A blocked thread leaves the relay ready, because a restart would not free it.
  const readiness = async (): Promise<{ readonly status: number; readonly text: string }> => {
    await Promise.race([updateDetails(), pause(blockedWaitMs, undefined, { ref: false })]);
    const { isWorking } = relay.activity;
    const lines = [isWorking ? 'ready' : 'not ready: see the log', ...details];
    return { status: isWorking ? 200 : 503, text: `${lines.join('\n')}\n` };
  };
  const server = createServer(({ url = '' }, response) => {
    const respond = (status: number, text: string, type = 'text/plain'): void =>
      void response.writeHead(status, { 'content-type': type }).end(text);
    const [path] = url.split('?');
    if (path === '/health/live') return respond(200, 'live\n');
    if (path === '/health/ready') return void readiness().then(({ status, text }) => respond(status, text));
    if (path !== '/metrics') return respond(404, 'Use /health/live, /health/ready or /metrics.\n');
    void metrics().then((text) => respond(200, text, prometheusContentType));
  });
  await once(server.listen(address), 'listening');
  return server;
};
