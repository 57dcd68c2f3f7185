/** A change can name the state that its caller saw. Spool refuses the change if that state has changed. */
import { z } from 'zod';
import { limits } from './limits.js';
import { wholeNumber } from './scalars.js';
import { timestampIn } from './time.js';

const refusal = 'If that has changed, Spool refuses the call with `conflict`.';
const text = z.string().max(Math.max(limits.reasonCharacters, limits.noteCharacters));
const number = wholeNumber(0, Number.MAX_SAFE_INTEGER);

const terms = {
  since: timestampIn,
  setBy: text,
  setByName: text.optional().describe('Spool does not compare it.'),
  reason: text.nullable(),
  until: timestampIn
    .nullable()
    .optional()
    .describe('Leave it out if workers may extend the pause. It must then still have an end.'),
};

export const seenKeyPause = z
  .strictObject(terms)
  .nullable()
  .optional()
  .describe(`The \`pause\` of the key as you saw it, or null if you saw none. ${refusal}`);

export const seenKeyLimits = z
  .strictObject({
    ...terms,
    until: timestampIn.nullable().optional(),
    maxInProgress: number.optional(),
    rate: z.strictObject({ tasks: number, perMs: number, burst: number }).optional(),
  })
  .nullable()
  .optional()
  .describe(`The \`limits\` of the key as you saw them, or null if you saw none. ${refusal}`);

export const seenPause = z
  .strictObject({
    paused: z.boolean(),
    reason: text.nullable().describe('The `pauseReason` of a queue, or the `note` of a schedule.'),
    version: number,
    updatedAt: timestampIn,
  })
  .optional()
  .describe('The state that you saw. After a later pause or resume, Spool refuses the call with `conflict`.');
export type SeenPause = z.output<typeof seenPause>;

export const seenBreaker = z
  .strictObject({ state: z.enum(['closed', 'open']), since: timestampIn.nullable(), reason: text.nullable() })
  .optional()
  .describe(`These members of \`breakerStatus\` as you saw them. ${refusal}`);
export type SeenBreaker = z.output<typeof seenBreaker>;

const quoted = (reason: string | null): string => (reason ? ` (${reason})` : '');
const timeOf = (at: string | null): number | null => (at === null ? null : Date.parse(at));

type SeenTerms = z.output<typeof seenKeyLimits>;

/** The pause or the limits of a key, as a response has them. */
type Terms =
  | (Omit<NonNullable<SeenTerms>, 'since' | 'until'> & {
      readonly since: string;
      readonly until: string | null;
    })
  | null;

const valuesOf = ({ setBy, reason, maxInProgress, rate }: NonNullable<Terms | SeenTerms>): string =>
  JSON.stringify([setBy, reason, maxInProgress, rate?.tasks, rate?.perMs, rate?.burst]);

/** A second pause keeps `since`, so the time alone says too little. */
const areSeenTerms = (present: Terms, seen: SeenTerms): boolean => {
  if (seen === undefined) return true;
  if (seen === null || present === null) return seen === present;
  const isSameEnd = seen.until === undefined || seen.until === timeOf(present.until);
  return isSameEnd && seen.since === timeOf(present.since) && valuesOf(seen) === valuesOf(present);
};

/** What a request saw of a key. It says nothing about a part that it leaves out. */
export interface SeenOverride {
  readonly pause?: z.output<typeof seenKeyPause>;
  readonly limits?: SeenTerms;
}

/** Says how a key differs from what a request saw; null if it does not. */
export const unseenChangeOfKey = (
  { pause, limits: own }: Readonly<Record<'pause' | 'limits', Terms>>,
  seen: SeenOverride,
): string | null => {
  // A worker only moves the end of a pause. Whoever has removed the end has decided something new.
  const hasLostEnd =
    seen.pause?.since !== undefined && seen.pause.until === undefined && pause?.until === null;
  if (hasLostEnd || !areSeenTerms(pause, seen.pause))
    return pause === null
      ? 'The pause of the key has ended meanwhile.'
      : `The key has got a new pause meanwhile${quoted(pause.reason)}.`;
  if (areSeenTerms(own, seen.limits)) return null;
  return own === null
    ? 'The limits of the key have ended meanwhile.'
    : `The key has got new limits meanwhile${quoted(own.reason)}.`;
};

/** Says how the pause of a queue or a schedule differs from what a request saw; null if it does not. */
export const unseenChangeOfPause = (
  noun: 'queue' | 'schedule',
  present: NonNullable<SeenPause>,
  seen: SeenPause,
): string | null => {
  if (seen === undefined) return null;
  // A second pause with the same reason shows only in the time, unless a change of the configuration explains that.
  const isUntouched = present.updatedAt === seen.updatedAt || present.version !== seen.version;
  if (isUntouched && present.paused === seen.paused && present.reason === seen.reason) return null;
  return present.paused
    ? `The ${noun} has got a new pause meanwhile${quoted(present.reason)}.`
    : `The ${noun} has been resumed meanwhile.`;
};

/** Says how a breaker differs from what a request saw; null if it does not. */
export const unseenChangeOfBreaker = (
  { state, since, reason }: NonNullable<SeenBreaker>,
  seen: SeenBreaker,
): string | null =>
  seen === undefined || (seen.state === state && seen.since === since && seen.reason === reason)
    ? null
    : `The breaker has changed meanwhile, and is ${state}${quoted(reason)}.`;
