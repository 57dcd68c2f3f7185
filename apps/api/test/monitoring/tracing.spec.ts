// @slow Tracing is optional.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { context, propagation, SpanKind } from '@opentelemetry/api';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { Worker } from '@spool/client';
import { z } from 'zod';
import { lapseAtOnce, until } from '@spool/test-bed/support/eventually.js';
import { freshName, startSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { recordOf, untilSettled } from '@spool/test-bed/support/worker-processes.js';

const attribute = z.object({
  key: z.string(),
  value: z.object({
    stringValue: z.string().optional(),
    intValue: z.union([z.number(), z.string()]).optional(),
  }),
});
const link = z.object({ traceId: z.string(), spanId: z.string() });
const exportedSpan = z.object({
  traceId: z.string(),
  spanId: z.string(),
  parentSpanId: z.string().optional(),
  name: z.string(),
  kind: z.number(),
  startTimeUnixNano: z.string(),
  endTimeUnixNano: z.string(),
  attributes: z.array(attribute),
  links: z.array(link).default([]),
});
const request = z.object({
  resourceSpans: z.array(
    z.object({
      resource: z.object({ attributes: z.array(attribute) }),
      scopeSpans: z.array(z.object({ spans: z.array(exportedSpan) })),
    }),
  ),
});

const namesAndValues = (attributes: readonly z.output<typeof attribute>[]): Record<string, string | number> =>
  Object.fromEntries(
    attributes.map(({ key, value }) => [key, value.stringValue ?? Number(value.intValue ?? Number.NaN)]),
  );

/** A received span. */
interface ReceivedSpan extends Omit<z.output<typeof exportedSpan>, 'attributes'> {
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly durationMs: number;
}

/** Receives traces by OTLP over HTTP, as a collector does. */
interface TraceCollector {
  readonly url: string;
  /** The received spans, unordered. */
  readonly spans: readonly ReceivedSpan[];
  /** The received requests as text. */
  text(): string;
  /** The names of the services that sent spans. */
  readonly services: ReadonlySet<string>;
  /** The path and the content type of each request. */
  readonly requests: ReadonlySet<string>;
  close(): Promise<void>;
}

const nanosAMs = 1_000_000n;

/** Starts a collector on a free port. */
const startTraceCollector = async (): Promise<TraceCollector> => {
  const spans: ReceivedSpan[] = [];
  const services = new Set<string>();
  const requests = new Set<string>();
  let text = '';
  const take = (body: string): void => {
    text += body;
    for (const { resource, scopeSpans } of request.parse(JSON.parse(body)).resourceSpans) {
      services.add(String(namesAndValues(resource.attributes)['service.name']));
      for (const received of scopeSpans.flatMap((scope) => scope.spans)) {
        const durationMs = Number(
          (BigInt(received.endTimeUnixNano) - BigInt(received.startTimeUnixNano)) / nanosAMs,
        );
        spans.push({ ...received, durationMs, attributes: namesAndValues(received.attributes) });
      }
    }
  };
  const server = createServer((incoming, response) => {
    const chunks: Buffer[] = [];
    incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
    incoming.on('end', () => {
      requests.add(`${incoming.url} ${incoming.headers['content-type']}`);
      if (incoming.url === '/v1/traces') take(Buffer.concat(chunks).toString('utf8'));
      response.setHeader('content-type', 'application/json').end('{}');
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The collector has no port.');
  return {
    url: `http://127.0.0.1:${address.port}`,
    spans,
    services,
    requests,
    text: () => text,
    close: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
};

const secret = 'a value for the worker only';

const newTrace = (flags = '01') => {
  const traceId = randomBytes(16).toString('hex');
  const spanId = randomBytes(8).toString('hex');
  return { traceId, spanId, traceparent: `00-${traceId}-${spanId}-${flags}` };
};

let collector: TraceCollector;
let spool: TestSpool;
let calls: TaskCalls;
const queue = freshName('queue');
const threadId = freshName('thread');
const producer = newTrace();
const consumer = newTrace();
const batched = newTrace();
const unrecorded = newTrace('00');
const lapsing = newTrace();
const inWorker = newTrace();
let taskId: string;
let lapsedId: string;

const callIn = (trace: { traceparent: string }) => {
  const headers = { traceparent: trace.traceparent };
  return new TaskCalls((method, path, body) => spool.call(method, path, body, headers));
};

/** Makes the calls that are traced. */
const makeTracedCalls = async (): Promise<void> => {
  await calls.putQueue(queue, { maxAttempts: 2, backoff: { type: 'fixed', initialMs: 0 } });

  ({ id: taskId } = await callIn(producer).enqueue(queue, { threadId, payload: secret }));
  const first = await callIn(consumer).takeOne(queue);
  expect(first.traceparent).toBe(producer.traceparent);
  await callIn(consumer).fail([first], { error: { message: secret } });
  await callIn(consumer).complete([await callIn(consumer).takeOne(queue)], { result: secret });

  await calls.enqueueBatch(queue, [
    { traceparent: batched.traceparent },
    {},
    { traceparent: unrecorded.traceparent },
  ]);
  await calls.complete(await calls.dequeue(queue, { max: 3 }));

  ({ id: lapsedId } = await calls.enqueue(queue, { traceparent: lapsing.traceparent }));
  await calls.takeOne(queue);
  await lapseAtOnce(spool, [lapsedId]);
  await until('the lapse', async () => (await calls.task(lapsedId)).state === 'ENQUEUED');
  await workOff(inWorker.traceparent);
};

/** The replica sends its remaining spans when it stops. */
beforeAll(async () => {
  collector = await startTraceCollector();
  spool = await startSpool({ environment: { OTEL_EXPORTER_OTLP_ENDPOINT: collector.url } });
  calls = new TaskCalls(spool.call);
  await makeTracedCalls().finally(() => spool.close());
});

/** Runs a worker with the tracing of its README and its own tracer. */
const workOff = async (traceparent: string): Promise<void> => {
  const exporter = new OTLPTraceExporter({ url: `${collector.url}/v1/traces` });
  const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  const tracer = provider.getTracer('a worker');
  propagation.setGlobalPropagator(new W3CTraceContextPropagator());
  const other = freshName('queue');
  await calls.putQueue(other);
  await calls.enqueue(other, { traceparent });
  const worker = new Worker({
    url: spool.url,
    apiKey: spool.apiKey,
    queue: other,
    handlers: () => 'done',
    onRun: (task, run) => {
      const caller = propagation.extract(context.active(), task);
      const options = { kind: SpanKind.CONSUMER, attributes: { 'messaging.message.id': task.id } };
      return tracer.startActiveSpan(`process ${task.queue}`, options, caller, (span) =>
        run().finally(() => span.end()),
      );
    },
  });
  const record = recordOf(worker);
  void worker.start();
  await untilSettled(record, 1);
  await worker.stop();
  await provider.shutdown();
  propagation.disable();
};

afterAll(() => collector.close());

const inTrace = ({ traceId }: { traceId: string }): ReceivedSpan[] =>
  collector.spans
    .filter((span) => span.traceId === traceId)
    .sort((left, right) => Number(BigInt(left.startTimeUnixNano) - BigInt(right.startTimeUnixNano)));

const outline = (spans: readonly ReceivedSpan[]): string[] =>
  spans.map(({ name, attributes }) =>
    [name, attributes['messaging.operation.name'], attributes['spool.outcome']].filter(Boolean).join(' '),
  );

describe('A trace', () => {
  it('follows a task from its producer through the queue and each attempt to its end', () => {
    const spans = inTrace(producer);
    expect(outline(spans).sort()).toEqual(
      [
        `send ${queue} enqueue`,
        'transaction enqueue',
        `wait ${queue} wait`,
        `settle ${queue} fail retrying`,
        `wait ${queue} wait`,
        `settle ${queue} complete completed`,
      ].sort(),
    );
    const about = spans.filter(({ name }) => !name.startsWith('transaction'));
    for (const { attributes } of about)
      expect(attributes).toMatchObject({
        'messaging.system': 'spool',
        'messaging.destination.name': queue,
        'messaging.message.id': taskId,
        'spool.thread.id': threadId,
      });
    const attempts = spans.flatMap(({ attributes }) => attributes['spool.attempt'] ?? []);
    expect(attempts.map(String).sort()).toEqual(['1', '1', '2', '2']);
    const ownSpans = about.filter(({ name }) => !name.startsWith('transaction'));
    for (const { parentSpanId } of ownSpans) expect(parentSpanId).toBe(producer.spanId);
  });

  it('has the transaction within its call', () => {
    const [send] = inTrace(producer).filter(({ name }) => name.startsWith('send'));
    const [transaction] = inTrace(producer).filter(({ name }) => name.startsWith('transaction'));
    expect(transaction?.parentSpanId).toBe(send?.spanId);
    expect(transaction?.durationMs).toBeLessThanOrEqual((send?.durationMs ?? 0) + 1);
  });

  it('of a worker has its calls, with links to their tasks', () => {
    const spans = inTrace(consumer);
    expect(outline(spans).filter((line) => !line.startsWith('transaction'))).toEqual([
      `receive ${queue} dequeue`,
      'settle fail',
      `receive ${queue} dequeue`,
      'settle complete',
    ]);
    const links = spans.filter(({ name }) => name.startsWith('receive')).map((span) => span.links);
    expect(links).toEqual(
      [1, 2].map(() => [expect.objectContaining({ traceId: producer.traceId, spanId: producer.spanId })]),
    );
  });

  it('of a batch is each task’s own, linked from the call', () => {
    const [send] = collector.spans.filter(
      ({ name, attributes }) => name === `send ${queue}` && attributes['messaging.batch.message_count'] === 3,
    );
    expect(send?.links.map(({ traceId }) => traceId)).toEqual([batched.traceId, unrecorded.traceId]);
    expect(outline(inTrace(batched))).toEqual([`wait ${queue} wait`, `settle ${queue} complete completed`]);
  });

  it('continues in the worker', () => {
    const spans = inTrace(inWorker);
    const names = spans.map(({ name }) => name.split(' ')[0]);
    expect(names).toEqual(['wait', 'process', 'settle']);
    for (const { parentSpanId } of spans) expect(parentSpanId).toBe(inWorker.spanId);
  });

  it('that its producer does not record has no spans', () => {
    expect(inTrace(unrecorded)).toEqual([]);
  });

  it('has a lapse', () => {
    expect(outline(inTrace(lapsing))).toContain(`settle ${queue} fail lapsed`);
  });

  it('has no payloads, results and errors, and names the service', () => {
    expect(collector.text()).not.toContain(secret);
    expect(collector.services).toContain('spool');
  });
});

describe('The variables of OpenTelemetry', () => {
  /** What a collector receives from a replica that enqueues and dequeues one task of a trace. */
  const exportWith = async (
    variables: (url: string) => Record<string, string>,
    trace = newTrace(),
  ): Promise<TraceCollector> => {
    const own = await startTraceCollector();
    const environment = { OTEL_EXPORTER_OTLP_ENDPOINT: own.url, ...variables(own.url) };
    const replica = await startSpool({ environment });
    try {
      const replicaCalls = new TaskCalls(replica.call);
      await replicaCalls.putQueue(queue);
      await replica.call(
        'POST',
        `/v1/queues/${queue}/tasks`,
        { payload: null },
        { traceparent: trace.traceparent },
      );
      await replicaCalls.takeOne(queue);
    } finally {
      await replica.close();
      await own.close();
    }
    return own;
  };

  it('send protobuf to the endpoint for traces as it is written', async () => {
    const { requests } = await exportWith((url) => ({
      OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: `${url}/spans`,
      OTEL_EXPORTER_OTLP_PROTOCOL: 'http/protobuf',
    }));
    expect([...requests]).toEqual(['/spans application/x-protobuf']);
  });

  it('record nothing with always_off, although the caller records', async () => {
    expect((await exportWith(() => ({ OTEL_TRACES_SAMPLER: 'always_off' }))).spans).toEqual([]);
  });

  it('record with always_on what the caller does not, within the limits', async () => {
    const variables = { OTEL_TRACES_SAMPLER: 'always_on', OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: '3' };
    const { spans } = await exportWith(() => variables, unrecorded);
    const traced = spans.filter(({ traceId }) => traceId === unrecorded.traceId);
    expect(outline(traced).sort()).toEqual([`send ${queue} enq`, 'transaction enqueue', `wait ${queue} wai`]);
  });
});
