import { z } from 'zod';

/**
 * The settings that released programs and data rely on. A new setting goes into none of these lists. That makes it
 * optional in the type of a queue, and it is neither stored nor sent by `spool apply` while it has its default.
 */
export const generations = {
  /** Every stored configuration has these. */
  first: [
    'maxAttempts',
    'backoff',
    'keepaliveTimeoutMs',
    'maxRunMs',
    'deadLetter',
    'retention',
    'dedupWindowMs',
    'ordering',
    'threadScope',
    'description',
  ],
  /** Every release knows these, but an old row can lack them. */
  second: ['limits', 'breaker', 'inheritPriority', 'retryOrder', 'onDeath'],
  /** Some releases do not know these. The type of a queue requires them all the same. */
  third: ['lookahead', 'push', 'ttlMs', 'onExpiry'],
} as const;

export const requiredSettings: readonly string[] = Object.values(generations).flat();
type RequiredSetting = (typeof generations)[keyof typeof generations][number];

type ResponseShape<Shape extends z.ZodRawShape> = {
  [Name in keyof Shape]: Name extends RequiredSetting ? Shape[Name] : z.ZodOptional<Shape[Name]>;
};

/** Users' tests build queues, and an older service sends none of the new settings. So those are optional in a response. */
export const withOptionalNewSettings = <Shape extends z.ZodRawShape>(shape: Shape) =>
  Object.fromEntries(
    Object.entries(shape).map(([name, setting]) => [
      name,
      requiredSettings.includes(name) ? setting : z.optional(setting),
    ]),
  ) as ResponseShape<Shape>;
