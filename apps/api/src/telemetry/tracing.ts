import { AsyncLocalStorage } from 'node:async_hooks';
import type { IncomingHttpHeaders } from 'node:http';
import { type NewTask, type Route, routes, type TaskDetail, traceparent } from '@spool/contracts';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { TransactionPurpose } from './transaction-kinds.js';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The route's declaration in `libs/contracts`. */
    spoolRoute?: Route;
  }
  interface FastifyRequest {
    /** The span of a traced request; null for any other. */
    span: CallSpan | null;
  }
}

/** Identifies a span, so that other spans can name it as their parent or link to it. */
export interface TraceContext {
  readonly traceId: string;
  readonly spanId: string;
  /** 1 when the trace is recorded. */
  readonly traceFlags: number;
}

const none: readonly TraceContext[] = [];
const scope = new AsyncLocalStorage<readonly TraceContext[]>();

/**
 * Returns the spans that the running code belongs to. There are several if it serves several merged calls, and none if
 * tracing is off.
 */
export const currentTraces = (): readonly TraceContext[] => scope.getStore() ?? none;

/** Runs work with these spans as the current ones. Without spans, it skips the cost of AsyncLocalStorage. */
export const inTraces = <Result>(traces: readonly TraceContext[], work: () => Result): Result =>
  traces.length === 0 && currentTraces().length === 0 ? work() : scope.run(traces, work);

/** Parses a W3C `traceparent`. Returns null if it is malformed, or if its trace id or span id is all zeros. */
export const readTraceparent = (text: string): TraceContext | null => {
  if (!traceparent.safeParse(text).success) return null;
  const [version, traceId = '', spanId = '', flags = ''] = text.split('-');
  const isInvalid = version === 'ff' || /^0+$/.test(traceId) || /^0+$/.test(spanId);
  return isInvalid ? null : { traceId, spanId, traceFlags: Number.parseInt(flags, 16) & 1 };
};

/** Matches a `traceparent` of a version after 00. Such a version may have more fields, which Spool drops. */
const laterVersion = /^(?!00|ff)[0-9a-f]{2}-([0-9a-f]{32}-[0-9a-f]{16})-([0-9a-f]{2})-[^,]*$/;

/** The `traceparent` of a request; undefined without a valid one. */
const traceparentIn = ({ traceparent: header }: IncomingHttpHeaders): string | undefined => {
  if (typeof header !== 'string') return undefined;
  const [, ids, flags = ''] = laterVersion.exec(header) ?? [];
  const text = ids === undefined ? header : `00-${ids}-0${Number.parseInt(flags, 16) & 1}`;
  return readTraceparent(text) === null ? undefined : text;
};

/** A call of a producer or a worker. */
export interface TracedCall {
  readonly operation: 'send' | 'receive' | 'settle';
  /** The name of the operation, such as `exchange`. */
  readonly name: string;
  readonly queue: string | null;
  /** The `traceparent` header of the request. */
  readonly traceparent: string | undefined;
  readonly startedAtMs: number;
}

/** The tasks that a call has handled. They are known only when the call ends. */
interface TracedTasks {
  readonly ids: readonly string[];
  readonly threadId: string | null;
  readonly traceparents: readonly string[];
}

/** The span of a call. */
export interface CallSpan {
  readonly context: TraceContext;
  addTasks(tasks: TracedTasks): void;
  end(status: number): void;
}

/** A task's wait or outcome. It is recorded in the trace of the call that enqueued the task. */
export interface TaskStep {
  readonly kind: 'wait' | 'complete' | 'fail' | 'release';
  readonly traceparent: string;
  readonly queue: string;
  readonly taskId: string;
  readonly threadId: string | null;
  readonly attempt: number;
  readonly fromMs: number;
  /** When the step ended. Null means now. */
  readonly toMs: number | null;
  /** The outcome of an attempt that ended. */
  readonly outcome?: 'completed' | 'retrying' | 'dead' | 'lapsed' | 'returned' | 'cancelled';
}

/** Sends spans to a collector of traces. */
export interface Tracing {
  readonly isOn: boolean;
  beginCall(call: TracedCall): CallSpan;
  /**
   * Runs a transaction in its own span. The span is a child of the span of the first call that the transaction serves,
   * and links to the spans of the other calls.
   */
  transaction<Result>(purpose: TransactionPurpose, work: () => Promise<Result>): Promise<Result>;
  /** Records a span for each task's wait or outcome, after the transaction has committed. */
  recordSteps(steps: readonly TaskStep[]): void;
  /** Sends the remaining spans, within a time limit. */
  close(): Promise<void>;
}

/** The no-op implementation, used when tracing is off. */
export const noTracing: Tracing = {
  isOn: false,
  beginCall: () => {
    throw new Error('Tracing is off.');
  },
  transaction: (_purpose, work) => work(),
  recordSteps: () => undefined,
  close: () => Promise.resolve(),
};

/** Adds `traceUrl` to a task that has a trace, from the template in `SPOOL_TRACE_URL`. */
export const withTraceUrl = (task: TaskDetail, template: string | null): TaskDetail =>
  template === null || task.traceId === undefined
    ? task
    : { ...task, traceUrl: template.replaceAll('{traceId}', task.traceId) };

/** Gives the request's `traceparent` to each task that has no valid `traceparent` of its own. */
export const withTraceparent = (
  headers: IncomingHttpHeaders,
  tasks: readonly NewTask[],
): readonly NewTask[] => {
  const ofRequest = traceparentIn(headers);
  if (ofRequest === undefined && tasks.every((task) => task.traceparent === undefined)) return tasks;
  return tasks.map((task) => {
    if (!('traceparent' in task)) return { traceparent: ofRequest, ...task };
    return readTraceparent(task.traceparent ?? '') === null ? { ...task, traceparent: ofRequest } : task;
  });
};

/** The traced calls of producers and workers. Keepalives are not traced: they are many, and change no task. */
const tracedRoutes = new Map<Route, Pick<TracedCall, 'operation' | 'name'>>([
  [routes.enqueueTask, { operation: 'send', name: 'enqueue' }],
  [routes.enqueueBatch, { operation: 'send', name: 'enqueue' }],
  [routes.dequeue, { operation: 'receive', name: 'dequeue' }],
  [routes.exchange, { operation: 'receive', name: 'exchange' }],
  [routes.completeTasks, { operation: 'settle', name: 'complete' }],
  [routes.completeTask, { operation: 'settle', name: 'complete' }],
  [routes.failTasks, { operation: 'settle', name: 'fail' }],
  [routes.failTask, { operation: 'settle', name: 'fail' }],
  [routes.releaseTasks, { operation: 'settle', name: 'release' }],
  [routes.releaseTask, { operation: 'settle', name: 'release' }],
]);

/** The fields that identify a task in a request or response body. The route's schemas have already validated them. */
interface TaskReference {
  readonly id?: string;
  readonly threadId?: string | null;
  readonly traceparent?: string;
}
interface TaskReferences extends TaskReference {
  readonly tasks?: readonly TaskReference[];
  readonly results?: readonly TaskReference[];
}

const referencesIn = (value: unknown): readonly TaskReference[] => {
  if (typeof value !== 'object' || value === null) return [];
  const body = value as TaskReferences;
  return body.tasks ?? body.results ?? [body];
};

const textsOf = (tasks: readonly TaskReference[], name: 'id' | 'traceparent'): string[] =>
  tasks.flatMap((task) => task[name] ?? []);

const tasksOf = (request: FastifyRequest, response: unknown): TracedTasks => {
  const tasks = referencesIn(response);
  return {
    ids: textsOf(tasks, 'id'),
    threadId: tasks[0]?.threadId ?? null,
    traceparents: [...textsOf(tasks, 'traceparent'), ...textsOf(referencesIn(request.body), 'traceparent')],
  };
};

const queueOf = (params: unknown): string | null => {
  const queue: unknown = typeof params === 'object' && params !== null ? Reflect.get(params, 'queue') : null;
  return typeof queue === 'string' ? queue : null;
};

const callOf = (request: FastifyRequest, reply: FastifyReply): TracedCall | null => {
  const route = request.routeOptions.config.spoolRoute;
  const traced = route === undefined ? undefined : tracedRoutes.get(route);
  if (traced === undefined) return null;
  return {
    ...traced,
    queue: queueOf(request.params),
    traceparent: traceparentIn(request.headers),
    startedAtMs: Date.now() - reply.elapsedTime,
  };
};

/** Starts a span for each producer or worker call. The call's transactions become children of that span. */
export const traceRequests = (server: FastifyInstance, tracing: Tracing): void => {
  server.decorateRequest('span', null);
  if (!tracing.isOn) return;
  // Start the span after the body has been read, because reading the body loses the asynchronous context.
  server.addHook('preHandler', (request, reply, done) => {
    const call = callOf(request, reply);
    if (call === null) return done();
    request.span = tracing.beginCall(call);
    return inTraces([request.span.context], done);
  });
  server.addHook('preSerialization', async (request, reply, response) => {
    if (reply.statusCode < 400) request.span?.addTasks(tasksOf(request, response));
    return response;
  });
  server.addHook('onResponse', async (request, reply) => request.span?.end(reply.statusCode));
};

/** The injection token of a replica's tracing. */
export const TRACING = Symbol('Tracing');
