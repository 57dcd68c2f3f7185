import {
  type Context,
  diag,
  DiagLogLevel,
  type Link,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  trace,
  type Tracer,
} from '@opentelemetry/api';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { detectResources, envDetector, resourceFromAttributes } from '@opentelemetry/resources';
import {
  AlwaysOnSampler,
  BatchSpanProcessor,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace';
import type { Logger } from 'pino';
import type { Sampling, TracingSettings } from '../config/tracing-settings.js';
import { withDeadline } from '../shared/time.js';
import {
  type CallSpan,
  currentTraces,
  inTraces,
  readTraceparent,
  type TaskStep,
  type TraceContext,
  type TracedCall,
  type Tracing,
} from './tracing.js';
import type { TransactionPurpose } from './transaction-kinds.js';

export interface TracingOptions extends TracingSettings {
  readonly version: string;
  readonly logger: Logger;
}

const closeTimeoutMs = 2_000;
const mostLinks = 128;

const parentOf = (context: TraceContext | null | undefined): Context =>
  context === null || context === undefined
    ? ROOT_CONTEXT
    : trace.setSpanContext(ROOT_CONTEXT, { ...context, isRemote: true });

const linksTo = (contexts: readonly TraceContext[]): Link[] =>
  contexts.slice(0, mostLinks).map((context) => ({ context }));

const linksToTasks = (traceparents: readonly string[]): Link[] =>
  linksTo([...new Set(traceparents)].slice(0, mostLinks).flatMap((text) => readTraceparent(text) ?? []));

const system = { 'messaging.system': 'spool' };
const destination = (queue: string | null) => (queue === null ? {} : { 'messaging.destination.name': queue });
const inThread = (threadId: string | null) => (threadId === null ? {} : { 'spool.thread.id': threadId });

const kinds = { send: SpanKind.PRODUCER, receive: SpanKind.CLIENT, settle: SpanKind.CLIENT } as const;

const samplerFor = ({ ratio, followsParent }: Sampling): Sampler => {
  const root = ratio === 1 ? new AlwaysOnSampler() : new TraceIdRatioBasedSampler(ratio);
  return followsParent ? new ParentBasedSampler({ root }) : root;
};

const providerFor = ({ url, encoding, sampling, batches, limits, version }: TracingOptions): TracerProvider =>
  new TracerProvider({
    resource: resourceFromAttributes({ 'service.name': 'spool', 'service.version': version }).merge(
      detectResources({ detectors: [envDetector] }),
    ),
    sampler: samplerFor(sampling),
    spanLimits: limits,
    spanProcessors: [
      new BatchSpanProcessor({
        ...batches,
        exporter: encoding === 'json' ? new JsonExporter({ url }) : new ProtobufExporter({ url }),
      }),
    ],
  });

/**
 * Sends spans through OpenTelemetry. Their attributes follow its semantic conventions for messaging systems. No span
 * contains a task's payload.
 */
export class OpenTelemetry implements Tracing {
  readonly isOn = true;
  private readonly provider: TracerProvider;
  private readonly tracer: Tracer;
  private readonly followsParent: boolean;

  constructor(options: TracingOptions) {
    const { logger } = options;
    const warn = (message: string): void =>
      logger.warn({ detail: message.slice(0, 500) }, 'Traces are not sent');
    const diagLogger = {
      warn,
      error: warn,
      info: () => undefined,
      debug: () => undefined,
      verbose: () => undefined,
    };
    diag.setLogger(diagLogger, { logLevel: DiagLogLevel.WARN, suppressOverrideMessage: true });
    this.followsParent = options.sampling.followsParent;
    this.provider = providerFor(options);
    this.tracer = this.provider.getTracer('spool', options.version);
  }

  beginCall({ operation, name, queue, traceparent, startedAtMs }: TracedCall): CallSpan {
    const attributes = {
      ...system,
      ...destination(queue),
      'messaging.operation.type': operation,
      'messaging.operation.name': name,
    };
    const caller = traceparent === undefined ? null : readTraceparent(traceparent);
    const options = { kind: kinds[operation], attributes, startTime: startedAtMs };
    const span = this.tracer.startSpan(
      queue === null ? operation : `${operation} ${queue}`,
      options,
      parentOf(caller),
    );
    return {
      context: span.spanContext(),
      addTasks: ({ ids, threadId, traceparents }) => {
        const [only] = ids;
        if (ids.length === 1 && only !== undefined)
          span.setAttributes({ 'messaging.message.id': only, ...inThread(threadId) });
        else span.setAttribute('messaging.batch.message_count', ids.length);
        span.addLinks(linksToTasks(traceparents));
      },
      end: (status) => {
        span.setAttribute('http.response.status_code', status);
        if (status >= 500) span.setStatus({ code: SpanStatusCode.ERROR });
        span.end();
      },
    };
  }

  async transaction<Result>(
    { kind, callers = 1 }: TransactionPurpose,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const [parent, ...others] = currentTraces();
    if (parent === undefined) return await work();
    const attributes = { 'db.system.name': 'mysql', 'db.operation.name': kind, 'spool.callers': callers };
    const span = this.tracer.startSpan(
      `transaction ${kind}`,
      { kind: SpanKind.CLIENT, attributes, links: linksTo(others) },
      parentOf(parent),
    );
    return await this.runInSpan(span, () => inTraces([span.spanContext()], work));
  }

  recordSteps(steps: readonly TaskStep[]): void {
    const links = linksTo(currentTraces());
    for (const step of steps) this.recordStep(step, links);
  }

  async close(): Promise<void> {
    await withDeadline(this.provider.shutdown(), closeTimeoutMs).catch(() => undefined);
  }

  private async runInSpan<Result>(span: Span, work: () => Promise<Result>): Promise<Result> {
    try {
      return await work();
    } catch (error) {
      // Record only the error's name, because its message may contain parameters of a statement.
      span.setAttribute('error.type', error instanceof Error ? error.name : 'unknown');
      span.setStatus({ code: SpanStatusCode.ERROR });
      throw error;
    } finally {
      span.end();
    }
  }

  private recordStep(step: TaskStep, links: readonly Link[]): void {
    const parent = readTraceparent(step.traceparent);
    if (parent === null || (this.followsParent && parent.traceFlags === 0)) return;
    const isWait = step.kind === 'wait';
    const attributes = {
      ...system,
      ...destination(step.queue),
      'messaging.message.id': step.taskId,
      ...inThread(step.threadId),
      'spool.attempt': step.attempt,
      'messaging.operation.name': step.kind,
      ...(isWait ? {} : { 'messaging.operation.type': 'settle' }),
      ...(step.outcome === undefined ? {} : { 'spool.outcome': step.outcome }),
    };
    const span = this.tracer.startSpan(
      `${isWait ? 'wait' : 'settle'} ${step.queue}`,
      {
        kind: isWait ? SpanKind.INTERNAL : SpanKind.CLIENT,
        attributes,
        startTime: step.fromMs,
        links: [...links],
      },
      parentOf(parent),
    );
    span.end(step.toMs ?? Math.max(step.fromMs, Date.now()));
  }
}
