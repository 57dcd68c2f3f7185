import type { Task } from '@spool/contracts';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { brand } from './errors.js';
import { assertSerializable, isRecord } from './json.js';
import { JsonText, valueOf } from './json-text.js';
import type { SpoolClient } from './spool-client.js';
import type { FinalTask, FollowUp, NewJoin, NewTask } from './tasks.js';
import type { CallOptions } from './transport.js';
import { namingTask } from './waiting.js';
import { NonRetryableError, UnusableResultError } from './worker/errors.js';
import { watchingGenerator } from './worker/generator-handlers.js';
import { lazyResultErrorOf } from './worker/lazy-results.js';
import type { Handler, HandlerLimits, HandlersByType, WorkerTask } from './worker/options.js';
import { storedResultOf } from './worker/stored-values.js';
import { finishedResultOf } from './worker/worker-task.js';

/** The schemas for one task type. They can come from any library that implements Standard Schema. */
export interface JobDefinition {
  readonly payload: StandardSchemaV1;
  readonly result?: StandardSchemaV1;
}

/** A map from task type to job definition. */
export type JobDefinitions = Readonly<Record<string, JobDefinition>>;

/** The options of {@link defineJobs}. */
export interface JobsOptions {
  /**
   * Where the schemas are applied. Defaults to `both`. A side that skips validation reads values without the schema's
   * defaults and transformations.
   */
  readonly validate?: 'both' | 'producer' | 'worker' | 'none';
}

type Part = keyof JobDefinition;
type TypeOf<Definitions> = keyof Definitions & string;

/** The input or output type of a job's schema. Spool stores the input, and readers get the parsed output. */
type ValueOf<Job, Name extends Part, Side extends 'input' | 'output'> =
  Job extends Record<Name, infer Schema extends StandardSchemaV1>
    ? NonNullable<Schema['~standard']['types']>[Side]
    : unknown;

/** The fields of a new task beside its type and payload. */
export type JobOptions = Omit<NewTask, 'type' | 'payload'>;

/** A task to enqueue, whose type and payload match one of the job definitions. */
export type NewJob<Definitions> = {
  [Type in TypeOf<Definitions>]: JobOptions & {
    readonly type: Type;
    readonly payload: ValueOf<Definitions[Type], 'payload', 'input'>;
  };
}[TypeOf<Definitions>];

/**
 * A follow-up, or a join's final task. If its type is in `Definitions`, its payload must match that definition. A task
 * of any other type must name its `queue`.
 */
type NextJob<Definitions, Type> = {
  readonly type?: Type;
  readonly payload: unknown;
} & (Type extends TypeOf<Definitions>
  ? { readonly payload: ValueOf<Definitions[Type], 'payload', 'input'> }
  : { readonly queue: string });

type AnyType = string | null | undefined;

/** A task as the handler of a job sees it. */
export interface JobTask<Definitions, Payload> extends WorkerTask<Payload> {
  /**
   * Adds a follow-up task. If its type is in `Definitions`, its payload is validated. A task of any other type must
   * name its `queue`.
   */
  followUp<const Type extends AnyType = undefined>(
    this: void,
    task: Omit<FollowUp, 'type' | 'payload'> & NextJob<Definitions, Type>,
  ): void;
}

type JobHandler<Definitions, Job> = (
  task: JobTask<Definitions, ValueOf<Job, 'payload', 'output'>>,
) => ValueOf<Job, 'result', 'input'> | Promise<ValueOf<Job, 'result', 'input'>>;

/** Handlers for some or all of the jobs. */
export type JobHandlers<Definitions> = {
  readonly [Type in keyof Definitions]?:
    | JobHandler<Definitions, Definitions[Type]>
    | (HandlerLimits & { readonly handle: JobHandler<Definitions, Definitions[Type]> });
};

/**
 * A handler that has been wrapped with validation. Its task need not have `followUp`, so that a test can pass a
 * hand-made task. The type is written as a method because TypeScript checks method parameters loosely (bivariantly), so
 * an ordinary `Handler`, which requires `followUp`, is still assignable to it.
 */
type ValidatingHandler = {
  handle(task: Omit<WorkerTask, 'followUp'> & Partial<Pick<WorkerTask, 'followUp'>>): unknown;
}['handle'];
type ValidatingHandlers = Readonly<
  Record<string, ValidatingHandler | (HandlerLimits & { readonly handle: ValidatingHandler })>
>;

interface Defined {
  readonly definitions: JobDefinitions;
}

/** The task that the handler of a job gets: `TaskOf<typeof jobs, 'order.charge'>`. */
export type TaskOf<Of extends Defined, Type extends keyof Of['definitions']> = JobTask<
  Of['definitions'],
  ValueOf<Of['definitions'][Type], 'payload', 'output'>
>;
/** The value that the handler of a job must return: `ResultOf<typeof jobs, 'order.charge'>`. */
export type ResultOf<Of extends Defined, Type extends keyof Of['definitions']> = ValueOf<
  Of['definitions'][Type],
  'result',
  'input'
>;
/** The producer that `jobs.queue()` returns: `QueueOf<typeof jobs>`. */
export type QueueOf<Of extends Defined> = JobQueue<Of['definitions']>;

const issueText = ({ path = [], message }: StandardSchemaV1.Issue): string => {
  const names = path.map((segment) => String(typeof segment === 'object' ? segment.key : segment));
  return names.length === 0 ? message : `${names.join('.')}: ${message}`;
};

/** A payload or result does not match its schema. If this happens in a worker, the task dies without a retry. */
export class JobValidationError extends NonRetryableError {
  static {
    brand(this, 'JobValidationError');
  }

  override readonly name: string = 'JobValidationError';
  /** The id of the awaited task, if `waitFor` or `enqueueAndWait` threw this error. */
  declare readonly taskId?: string;

  constructor(
    readonly type: string,
    readonly part: Part,
    readonly issues: readonly StandardSchemaV1.Issue[],
  ) {
    super(`The ${part} of "${type}" is invalid: ${issues.map(issueText).join('; ')}`);
  }
}

/** The task that you waited for has ended without completing, for example because it died. */
export class JobFailedError extends Error {
  static {
    brand(this, 'JobFailedError');
  }

  override readonly name = 'JobFailedError';
  /** The id of the awaited task, if `waitFor` or `enqueueAndWait` threw this error. */
  declare readonly taskId?: string;

  constructor(readonly task: Task) {
    super(`Task ${task.id} is ${task.state}${task.error === undefined ? '.' : `: ${task.error.message}`}`);
  }
}

/** The task that you waited for has completed, but its result could not be stored. Do not enqueue it again. */
export class JobResultError extends Error {
  static {
    brand(this, 'JobResultError');
  }

  override readonly name = 'JobResultError';
  /** The id of the awaited task, if `waitFor` or `enqueueAndWait` threw this error. */
  declare readonly taskId?: string;

  constructor(readonly task: Task) {
    super(`Task ${task.id} has completed, but its result is missing. ${task.resultError}`);
  }
}

/**
 * Converts a value to JSON and back, so that the writer validates what the reader will get. A schema that JSON cannot
 * satisfy, such as `z.date()`, then fails early, in the writer.
 */
const asStored = (value: unknown, part: Part): unknown => {
  if (value === undefined) return undefined;
  assertSerializable(value, `/${part}`);
  return JSON.parse(JSON.stringify(value));
};

const valueIn = (parsed: StandardSchemaV1.Result<unknown>, type: string, part: Part): unknown => {
  if (parsed.issues !== undefined) throw new JobValidationError(type, part, parsed.issues);
  return parsed.value;
};

/**
 * Warns if a schema is not a Standard Schema, which untyped JavaScript allows. It does not throw, because the program's
 * other jobs may still work.
 */
const warnOfUnusableSchemas = (type: string, definition: JobDefinition): void => {
  for (const part of ['payload', 'result'] as const) {
    const schema: Partial<StandardSchemaV1> | null | undefined = definition[part];
    if (schema === undefined || typeof schema?.['~standard']?.validate === 'function') continue;
    const message = `The ${part} of "${type}" has no Standard Schema, so its tasks will fail and be retried.`;
    process.emitWarning(message, { type: 'SpoolWorker' });
  }
};

/** Types of tasks with their schemas, shared by producers and workers. */
export class Jobs<Definitions extends JobDefinitions = JobDefinitions> {
  readonly #validatesInProducer: boolean;
  readonly #validatesInWorker: boolean;

  constructor(
    readonly definitions: Definitions,
    { validate = 'both' }: JobsOptions = {},
  ) {
    this.#validatesInProducer = validate === 'both' || validate === 'producer';
    this.#validatesInWorker = validate === 'both' || validate === 'worker';
  }

  /** Returns an object that enqueues these jobs into the queue `name`. */
  queue(client: SpoolClient, name: string): JobQueue<Definitions> {
    return new JobQueue(client, name, this);
  }

  /** Wraps handlers with validation, for a worker's `handlers` option. Throws a RangeError for an unknown job type. */
  handlers(handlers: JobHandlers<Definitions>): ValidatingHandlers;
  handlers(handlers: object): HandlersByType {
    const validating = Object.entries(handlers as HandlersByType).map(([type, handler]) => {
      const { handle, ...limits } = typeof handler === 'function' ? { handle: handler } : handler;
      return [
        type,
        { ...limits, handle: this.#validating(type, this.#validatingFollowUps(watchingGenerator(handle))) },
      ] as const;
    });
    return Object.fromEntries(validating);
  }

  /**
   * Validates a new task and returns it, for an outbox or a schedule. Rejects with a JobValidationError.
   * `examples/src/place-order.ts` in Spool's repository writes such a task to an outbox.
   */
  async task(job: NewJob<Definitions>): Promise<NewTask> {
    if (this.#validatesInProducer) await this.#parse(job.type, 'payload', asStored(job.payload, 'payload'));
    return job;
  }

  /**
   * Validates a follow-up or a join's final task. A task of an unknown type is accepted only if it names its `queue`.
   * Rejects with a JobValidationError if the payload is invalid.
   */
  async validate(task: FinalTask): Promise<void> {
    if (this.#validatesInProducer && isRecord(task)) await this.#checkNext(task);
  }

  /**
   * The result of a task that has ended. Rejects with a JobFailedError unless it is COMPLETED, and with a
   * JobResultError if its result could not be stored.
   */
  resultOf<Type extends TypeOf<Definitions>>(
    type: Type,
    task: Task,
  ): Promise<ValueOf<Definitions[Type], 'result', 'output'>>;
  async resultOf(type: string, task: Task): Promise<unknown> {
    if (task.type !== type)
      throw new RangeError(`Task ${task.id} has the type "${task.type}", not "${type}".`);
    if (task.state !== 'COMPLETED') throw new JobFailedError(task);
    if (task.resultError !== undefined) throw new JobResultError(task);
    return this.#validatesInProducer ? this.#parse(type, 'result', task.result) : valueOf(task.result);
  }

  #validating(type: string, handle: Handler): Handler {
    const hasResult = this.#definitionOf(type).result !== undefined;
    if (!this.#validatesInWorker)
      return (task) =>
        handle(
          task.payload instanceof JsonText ? Object.assign(task, { payload: task.payload.parse() }) : task,
        );
    warnOfUnusableSchemas(type, this.#definitionOf(type));
    return async (task) => {
      // Replace the payload in place. A copy of the task would take its signal.
      const call = handle(Object.assign(task, { payload: await this.#parse(type, 'payload', task.payload) }));
      const result = await finishedResultOf(task, call);
      if (hasResult) await this.#validateResult(type, result);
      return result;
    };
  }

  /**
   * Wraps a handler so that its follow-ups are validated. Asynchronous schemas are awaited after the handler's work.
   */
  #validatingFollowUps(handle: Handler): Handler {
    if (!this.#validatesInProducer) return handle;
    return async (task) => {
      const add = task.followUp;
      const pending: Promise<unknown>[] = [];
      const followUp = (next: FollowUp): void => {
        const checking = isRecord(next) ? this.#checkNext(next) : undefined;
        // Avoids an unhandled rejection if the schema rejects while the handler still runs.
        checking?.catch(() => undefined);
        add(next);
        if (checking !== undefined) pending.push(checking);
      };
      const result = await finishedResultOf(task, handle(Object.assign(task, { followUp })));
      for (const checking of pending) await checking;
      return result;
    };
  }

  /**
   * Validates a follow-up or a join's final task. A task of an unknown type is accepted only if it names its `queue`.
   * Returns a promise only if the schema is asynchronous.
   */
  #checkNext({ type, payload, queue }: FollowUp): Promise<unknown> | undefined {
    const isDefined = typeof type === 'string' && Object.hasOwn(this.definitions, type);
    if (!isDefined && queue !== undefined) return undefined;
    if (!isDefined)
      throw new RangeError(
        `No job has the type "${type}": define it, or name the "queue" of the task. The defined types are: ${Object.keys(this.definitions).join(', ')}.`,
      );
    const parsed = this.#definitionOf(type).payload['~standard'].validate(asStored(payload, 'payload'));
    const check = (result: StandardSchemaV1.Result<unknown>) => void valueIn(result, type, 'payload');
    return 'then' in parsed ? parsed.then(check) : check(parsed);
  }

  /**
   * Validates the result as it will be stored. A result that cannot be stored completes its task with a `resultError`.
   * If it may be unstarted work, the task completes only if its schema requires no result.
   */
  async #validateResult(type: string, result: unknown): Promise<void> {
    const { value, loss } = storedResultOf(result);
    if (loss === null) await this.#parse(type, 'result', value);
    const lazy = loss === null ? null : lazyResultErrorOf(result, false);
    if (lazy === null) return;
    await this.#parse(type, 'result', undefined).catch(() => {
      throw new UnusableResultError(lazy);
    });
  }

  #definitionOf(type: string): JobDefinition {
    const definition = Object.hasOwn(this.definitions, type) ? this.definitions[type] : undefined;
    if (definition !== undefined) return definition;
    throw new RangeError(
      `No job has the type "${type}". The defined types are: ${Object.keys(this.definitions).join(', ')}.`,
    );
  }

  async #parse(type: string, part: Part, data: unknown): Promise<unknown> {
    const value = valueOf(data);
    const schema = this.#definitionOf(type)[part];
    if (schema === undefined) return value;
    return valueIn(await schema['~standard'].validate(value), type, part);
  }
}

/**
 * Defines task types with schemas for their payloads and results. Share the returned object between producers and
 * workers, so that both get the same types and validation.
 *
 * Spool stores the payload as the producer passed it. The handler gets the payload after the schema has applied its
 * defaults and transformations. For example, JSON turns a `Date` into a string, and `z.coerce.date()` turns that
 * string back into a `Date` for the handler. Without typed jobs, a payload has the type `unknown`.
 *
 * In a worker, an invalid payload or result makes the task die at once, because a retry would fail in the same way.
 * If the schema itself throws an error, the mistake is in your program and not in the task, so the task is retried.
 *
 * To declare handlers or producers in other files, use the types {@link TaskOf}, {@link ResultOf} and
 * {@link QueueOf}.
 *
 * @see `docs/guides/workers.md#typed-jobs`
 */
export const defineJobs = <Definitions extends JobDefinitions>(
  definitions: Definitions,
  options?: JobsOptions,
): Jobs<Definitions> => new Jobs(definitions, options);

/** Enqueues typed jobs into one queue, and waits for their results. */
export class JobQueue<Definitions extends JobDefinitions = JobDefinitions> {
  constructor(
    readonly client: SpoolClient,
    readonly name: string,
    private readonly jobs: Jobs<Definitions>,
  ) {}

  /** Enqueues a job. If the payload is invalid, the call rejects with a JobValidationError and sends nothing. */
  async enqueue<Type extends TypeOf<Definitions>>(
    type: Type,
    payload: ValueOf<Definitions[Type], 'payload', 'input'>,
    fields: JobOptions = {},
    options?: CallOptions,
  ) {
    return this.client.tasks.enqueue(this.name, await this.jobs.task({ ...fields, type, payload }), options);
  }

  /** Enqueues up to 1,000 jobs, all or nothing. */
  async enqueueBatch(jobs: readonly NewJob<Definitions>[], options?: CallOptions) {
    const tasks = await Promise.all(jobs.map((job) => this.jobs.task(job)));
    return this.client.tasks.enqueueBatch(this.name, tasks, options);
  }

  /**
   * Enqueues 1 to 1,000 jobs as a join, whose final task is enqueued once they have all ended. The final task must name
   * its `queue`, unless its type is in `Definitions`.
   */
  async enqueueJoin<const Type extends AnyType = undefined>(
    jobs: readonly NewJob<Definitions>[],
    join: NewJoin<Omit<FinalTask, 'type' | 'payload'> & NextJob<Definitions, Type>>,
    options?: CallOptions,
  ) {
    const tasks = await Promise.all(jobs.map((job) => this.jobs.task(job)));
    await this.jobs.validate(join.task);
    return this.client.tasks.enqueueJoin(this.name, tasks, join, options);
  }

  /** Enqueues a job, and waits for its result as {@link waitFor} does. */
  async enqueueAndWait<Type extends TypeOf<Definitions>>(
    type: Type,
    payload: ValueOf<Definitions[Type], 'payload', 'input'>,
    fields: JobOptions = {},
    options?: CallOptions,
  ): Promise<ValueOf<Definitions[Type], 'result', 'output'>> {
    const task = await this.jobs.task({ ...fields, type, payload });
    const ended = await this.client.tasks.enqueueAndWait(this.name, task, options);
    return namingTask(ended.id, this.jobs.resultOf(type, ended));
  }

  /**
   * Waits for the result of a job. Rejects with a JobFailedError if the task ends without completing, and with a
   * JobResultError if it has completed but its result could not be stored.
   */
  async waitFor<Type extends TypeOf<Definitions>>(
    type: Type,
    id: string,
    options?: CallOptions,
  ): Promise<ValueOf<Definitions[Type], 'result', 'output'>> {
    return namingTask(id, this.jobs.resultOf(type, await this.client.tasks.waitFor(id, options)));
  }
}
