import {
  queueBreaker,
  type QueueBreaker,
  queueConfiguration,
  type QueueConfiguration,
} from '@spool/contracts';
import { z } from 'zod';
import { limit, limitValuesOf } from '../../features/queues/limit-values.js';
import { formatExactDuration } from '../../ui/format.js';
import {
  decimal,
  duration,
  optionalDuration,
  optionalNumber,
  wholeNumber,
} from '../../ui/forms/field-values.js';

const choice = z.string();

const flag = choice.transform((text) => text === 'true');

const breakerSettings = z.object({
  minAttempts: wholeNumber,
  failureRatio: decimal,
  windowMs: duration,
  probeEveryMs: duration,
  rampMs: duration,
  refundAttempts: flag,
  errorTypes: z.string().transform((text) => text.split('\n').filter((line) => line !== '')),
});

type BreakerValues = z.input<typeof breakerSettings>;

/** The fields of a breaker that is off are hidden, so they must have no issues. */
const breaker = z
  .custom<BreakerValues & { mode: string }>()
  .transform(({ mode, ...values }) => (mode === 'on' ? values : null))
  .pipe(breakerSettings.nullable());

const breakerValuesOf = (settings: QueueBreaker): BreakerValues => ({
  minAttempts: String(settings.minAttempts),
  failureRatio: String(settings.failureRatio),
  windowMs: formatExactDuration(settings.windowMs),
  probeEveryMs: formatExactDuration(settings.probeEveryMs),
  rampMs: formatExactDuration(settings.rampMs),
  refundAttempts: String(settings.refundAttempts),
  errorTypes: settings.errorTypes.join('\n'),
});

/** A queue's configuration as texts of a form. They are parsed and then validated by the schema of the contract. */
export const configurationForm = z
  .object({
    maxAttempts: wholeNumber,
    backoff: z.object({
      type: choice,
      initialMs: duration,
      factor: decimal,
      maxMs: duration,
      jitter: decimal,
    }),
    keepaliveTimeoutMs: duration,
    maxRunMs: duration,
    deadLetter: z
      .object({ mode: choice, queue: z.string() })
      .transform(({ mode, queue }) => (mode === 'forward' && queue !== '' ? { mode, queue } : { mode })),
    retention: z.object({
      completedMs: duration,
      deadMs: duration,
      keepDead: flag,
      cancelledMs: optionalDuration,
    }),
    dedupWindowMs: duration,
    ttlMs: optionalDuration.transform((ms) => ms ?? null),
    onExpiry: choice,
    ordering: choice,
    retryOrder: choice,
    onDeath: choice,
    inheritPriority: flag,
    lookahead: wholeNumber,
    breaker,
    limits: limit.extend({
      maxLive: optionalNumber,
      perKey: limit.transform((given) =>
        (given.maxInProgress ?? given.rate) === undefined ? undefined : given,
      ),
    }),
    threadScope: choice,
    description: z.string(),
  })
  .transform((given): unknown => given)
  .pipe(queueConfiguration);

/** The values of the form's fields. */
export type ConfigurationValues = z.input<typeof configurationForm>;

/** Returns the values that show a configuration. */
export const formValuesOf = (configuration: QueueConfiguration): ConfigurationValues => ({
  maxAttempts: String(configuration.maxAttempts),
  backoff: {
    type: configuration.backoff.type,
    initialMs: formatExactDuration(configuration.backoff.initialMs),
    factor: String(configuration.backoff.factor),
    maxMs: formatExactDuration(configuration.backoff.maxMs),
    jitter: String(configuration.backoff.jitter),
  },
  keepaliveTimeoutMs: formatExactDuration(configuration.keepaliveTimeoutMs),
  maxRunMs: formatExactDuration(configuration.maxRunMs),
  deadLetter: { mode: configuration.deadLetter.mode, queue: configuration.deadLetter.queue ?? '' },
  retention: {
    completedMs: formatExactDuration(configuration.retention.completedMs),
    deadMs: formatExactDuration(configuration.retention.deadMs),
    keepDead: String(configuration.retention.keepDead === true),
    cancelledMs:
      configuration.retention.cancelledMs === undefined
        ? ''
        : formatExactDuration(configuration.retention.cancelledMs),
  },
  dedupWindowMs: formatExactDuration(configuration.dedupWindowMs),
  ttlMs: configuration.ttlMs === null ? '' : formatExactDuration(configuration.ttlMs),
  onExpiry: configuration.onExpiry,
  ordering: configuration.ordering,
  retryOrder: configuration.retryOrder,
  onDeath: configuration.onDeath,
  inheritPriority: String(configuration.inheritPriority),
  lookahead: String(configuration.lookahead),
  limits: {
    ...limitValuesOf(configuration.limits),
    maxLive: String(configuration.limits.maxLive ?? ''),
    perKey: limitValuesOf(configuration.limits.perKey),
  },
  breaker: {
    ...breakerValuesOf(configuration.breaker ?? queueBreaker.parse({})),
    mode: configuration.breaker === null ? 'off' : 'on',
  },
  threadScope: configuration.threadScope,
  description: configuration.description,
});

/** Returns the values of the default configuration. */
export const defaultValues = (): ConfigurationValues => formValuesOf(queueConfiguration.parse({}));
