import type { DeclarationResult, routes } from '@spool/contracts';
import { Deadline } from './deadline.js';
import { SpoolProblem } from './errors.js';
import type { Logger } from './logger.js';
import type { Queues } from './queues.js';
import { boundedRetryAfterMs, isOutage, jitteredDelayMs, wait } from './retry.js';
import type { Schedules } from './schedules.js';
import type { BodyOf, CallOptions } from './transport.js';

/** The queues and schedules that an application needs, by name. */
export interface Declarations {
  /** The settings to apply to each queue. Pass `{}` to make sure only that the queue exists. */
  readonly queues?: Readonly<Record<string, BodyOf<typeof routes.putQueue>>>;
  /** Each schedule needs at least its `queue`, `task` and `specs`. */
  readonly schedules?: Readonly<Record<string, BodyOf<typeof routes.putSchedule>>>;
}

type QueueSettings = NonNullable<BodyOf<typeof routes.putQueue>>;

/** Sorts the queues so that a queue that receives dead tasks is created before the queues that forward them. */
const inCreationOrder = (queues: NonNullable<Declarations['queues']>) => {
  const left = new Map(Object.entries(queues));
  const take = (name: string | null | undefined): [string, QueueSettings][] => {
    if (typeof name !== 'string' || !left.has(name)) return [];
    const settings = left.get(name) ?? {};
    left.delete(name);
    return [...take(settings.deadLetter?.queue), [name, settings]];
  };
  return Object.keys(queues).flatMap(take);
};

const naming = (subject: string, error: unknown): unknown => {
  if (!(error instanceof SpoolProblem)) return error;
  const { code, status, title, requestId, errors, retryAfterMs } = error;
  const advice = code === 'forbidden' ? ' Declarations need an API key with the scopes admin and read.' : '';
  const detail = `Cannot declare the ${subject}. ${error.detail}${advice}`;
  return new SpoolProblem({ code, status, title, detail, requestId, errors, retryAfterMs });
};

const outageDelays = { initialMs: 100, maxMs: 2_000 };

const throughOutage = async <Result>(deadline: Deadline, act: () => Promise<Result>): Promise<Result> => {
  for (let failures = 1; ; failures += 1) {
    try {
      return await act();
    } catch (error) {
      if (!deadline.aborted && !isOutage(error)) throw error;
      const retryAfterMs = boundedRetryAfterMs(error);
      const delayMs = jitteredDelayMs(failures, outageDelays, { random: Math.random(), retryAfterMs });
      await wait(delayMs, deadline.signal);
      deadline.signal.throwIfAborted();
    }
  }
};

/** Applies declarations. Unchanged settings are not written, so restarting the application adds no audit entry. */
export const applyDeclarations = async (
  client: { readonly queues: Queues; readonly schedules: Schedules },
  { queues = {}, schedules = {}, ...others }: Declarations,
  {
    timeoutMs,
    signal,
    logger,
    ...rest
  }: CallOptions & { readonly timeoutMs: number; readonly logger: Logger },
): Promise<void> => {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`Declarations have "queues" and "schedules", but no "${unknown}".`);
  if (Array.isArray(queues) || Array.isArray(schedules))
    throw new TypeError('Declare queues and schedules by name, such as { queues: { orders: {} } }.');
  const deadline = new Deadline(timeoutMs, signal);
  // A declaration is safe to repeat, and one idempotency key cannot serve several requests.
  const headers = Object.entries(rest.headers ?? {}).filter(
    ([name]) => name.toLowerCase() !== 'idempotency-key',
  );
  const options = { ...rest, headers: Object.fromEntries(headers), signal: deadline.signal };
  const declare = async (subject: string, act: () => Promise<DeclarationResult>): Promise<void> => {
    const { outcome, changes } = await throughOutage(deadline, act).catch((error: unknown) => {
      throw naming(subject, error);
    });
    const settings = changes.map(({ path }) => path);
    if (outcome === 'changed')
      logger.info({ settings }, `The ${subject} is changed to its declared settings.`);
  };
  try {
    for (const [name, settings] of inCreationOrder(queues))
      await declare(`queue "${name}"`, () => client.queues.declare(name, settings, {}, options));
    for (const [name, settings] of Object.entries(schedules))
      await declare(`schedule "${name}"`, () => client.schedules.declare(name, settings, {}, options));
  } finally {
    deadline.clear();
  }
};
