import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { Outbox, OutboxRelay } from '@spool/client/outbox';
import { Counter, Gauge, prometheusContentType, Registry } from 'prom-client';

const readMetrics = async (outbox: Outbox<never>, relay: OutboxRelay): Promise<string> => {
  const status = await outbox.status().catch(() => null);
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
  return await registry.metrics();
};

/** Serves the health and the metrics of a relay. */
export const serveMonitor = async (
  outbox: Outbox<never>,
  relay: OutboxRelay,
  address: { readonly host: string; readonly port: number },
): Promise<Server> => {
  // Requests that overlap share one count of the table.
  let reading: Promise<string> | null = null;
  const server = createServer(({ url = '' }, response) => {
    const respond = (status: number, text: string, type = 'text/plain'): void =>
      void response.writeHead(status, { 'content-type': type }).end(text);
    const [path] = url.split('?');
    if (path === '/health/live') return respond(200, 'live\n');
    if (path === '/health/ready')
      return relay.activity.isWorking ? respond(200, 'ready\n') : respond(503, 'not ready: see the log\n');
    if (path !== '/metrics') return respond(404, 'Use /health/live, /health/ready or /metrics.\n');
    reading ??= readMetrics(outbox, relay).finally(() => (reading = null));
    void reading.then((text) => respond(200, text, prometheusContentType));
  });
  await once(server.listen(address), 'listening');
  return server;
};
