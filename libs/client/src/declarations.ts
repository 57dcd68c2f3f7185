import type { routes } from '@spool/contracts';
import { Deadline } from './deadline.js';
import { differences } from './differences.js';
import { SpoolProblem } from './errors.js';
import type { Logger } from './logger.js';
import type { PutCondition, Queues } from './queues.js';
import { boundedRetryAfterMs, isOutage, jitteredDelayMs, wait } from './retry.js';
import type { Schedules } from './schedules.js';
import type { AnswerOf, BodyOf, CallOptions } from './transport.js';

/** The queues and schedules that an application needs, by name. */
export interface Declarations {
  /** The settings to apply to each queue. Pass `{}` to make sure only that the queue exists. */
  readonly queues?: Readonly<Record<string, BodyOf<typeof routes.putQueue>>>;
  /** Each schedule needs at least its `queue`, `task` and `specs`. */
  readonly schedules?: Readonly<Record<string, BodyOf<typeof routes.putSchedule>>>;
}

type QueueSettings = NonNullable<BodyOf<typeof routes.putQueue>>;

/** The calls that queues and schedules have in common. */
interface Configurable<Settings> {
  get(name: string, options: CallOptions): Promise<object>;
  put(name: string, settings: Settings, options: CallOptions & { condition: PutCondition }): Promise<unknown>;
  patch(name: string, settings: Settings, options: CallOptions): Promise<unknown>;
  check(
    name: string,
    request: { configuration: Settings },
    options: CallOptions,
  ): Promise<AnswerOf<typeof routes.checkQueue>>;
}

const hasCode = (error: unknown, ...codes: SpoolProblem['code'][]): boolean =>
  error instanceof SpoolProblem && codes.includes(error.code);

/** Creates or updates one queue or schedule, and is safe to repeat. Returns the settings that it changed in an existing one. */
const apply = async <Settings>(
  calls: Configurable<Settings>,
  name: string,
  settings: Settings,
  options: CallOptions,
): Promise<string[]> => {
  // Always call both `get` and `put`. If the API key lacks the scope for either call, the first deploy then fails,
  // rather than some later one.
  const found = await calls.get(name, options).catch((error: unknown) => {
    if (hasCode(error, 'queue_not_found', 'schedule_not_found')) return null;
    throw error;
  });
  try {
    await calls.put(name, settings, { ...options, condition: { onlyCreate: true } });
    return [];
  } catch (error) {
    // `precondition_failed` means that the queue or schedule exists, so go on to update it. Do the same if it exists
    // and validation failed: some settings, such as a rate's `burst`, are valid only when merged with the stored ones.
    const mayBePartial = found !== null && hasCode(error, 'validation_failed');
    if (!mayBePartial && !hasCode(error, 'precondition_failed')) throw error;
  }
  const changed = differences(settings, found ?? (await calls.get(name, options)));
  if (changed.length === 0) return [];
  // Responses hide secrets and redact payloads, so those values can look different when they are not. Ask Spool which
  // of them are unchanged.
  const same = await calls.check(name, { configuration: settings }, options).then(
    ({ unchangedSecrets }) => unchangedSecrets.map((pointer) => pointer.toLowerCase()),
    (error: unknown): string[] => {
      if (hasCode(error, 'validation_failed')) return [];
      throw error;
    },
  );
  const differing = changed.filter((pointer) => !same.includes(pointer.toLowerCase()));
  if (differing.length > 0) await calls.patch(name, settings, options);
  return differing;
};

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
  const options = { ...rest, signal: deadline.signal };
  const declare = async (subject: string, act: () => Promise<string[]>): Promise<void> => {
    const settings = await throughOutage(deadline, act).catch((error: unknown) => {
      throw naming(subject, error);
    });
    if (settings.length > 0) logger.info({ settings }, `The ${subject} is changed to its declared settings.`);
  };
  try {
    for (const [name, settings] of inCreationOrder(queues))
      await declare(`queue "${name}"`, () => apply<QueueSettings>(client.queues, name, settings, options));
    for (const [name, settings] of Object.entries(schedules))
      await declare(`schedule "${name}"`, () =>
        apply<typeof settings>(client.schedules, name, settings, options),
      );
  } finally {
    deadline.clear();
  }
};
