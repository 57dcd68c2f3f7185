/**
 * A size-limited summary of how a queue's latest attempts ended. Summaries from replicas can be merged in any order.
 */
import { type ErrorKeys, errorSummary, limits, type RootCause } from '@spool/contracts';
import { countsOfFailure, type ErrorCounts, mergeCounts, mostFrequentSince } from './error-counts.js';
import { dayMs, minuteMs } from './time.js';

/** What lists show in place of an error's own type and message. */
export interface ListedCause {
  /** The error's root cause, if known. Lists then show the root cause's type and message instead of the error's own. */
  readonly rootCause?: RootCause | undefined;
  /** For display only. It may quote the end of a message, so it never goes into an alert. */
  readonly headline?: string | undefined;
  /**
   * The text that all tasks of the error's group share, such as "403 Forbidden". It is set only if the headline has a
   * reason that other tasks may lack, such as "403 · Quota exceeded".
   */
  readonly sharedText?: string | undefined;
}

export interface ListedError extends ListedCause {
  readonly type: string | null;
  readonly message: string;
}

/** An error that a problem quotes for many tasks or attempts. */
export interface QuotedError extends ListedError {
  readonly limitKeys?: ErrorKeys | undefined;
  /** Whether the problem also counts other, rarer errors. */
  readonly isOneOfSeveral?: boolean | undefined;
}

export interface AttemptMark {
  readonly taskId: string;
  readonly atMs: number;
}

/** A failed attempt, with the limit key of its task. */
export interface FailureMark extends AttemptMark {
  readonly limitKey?: string | null | undefined;
}

/** The failures with the same error. The task, time and text are those of the latest failure. */
export interface ErrorTally extends AttemptMark, ListedError, ErrorCounts {
  /** Equal for errors that differ only in values, such as ids and names. */
  readonly key: string;
  /** The error group of the latest failure. A stored tally may lack it. */
  readonly group?: string | undefined;
  readonly count: number;
  readonly firstAtMs: number;
}

/** Failures without a completion between them. */
export interface Streak {
  readonly count: number;
  readonly sinceMs: number;
}

/** The recent failures of a queue, stored as JSON. The lists are newest first. */
export interface Failures {
  /**
   * The run of consecutive failures, as of the last merge of summaries. Read it through {@link streakOf}, because
   * another replica may since have ended the streak by completing a task.
   */
  readonly streak: Streak | null;
  readonly latest: readonly AttemptMark[];
  readonly errors: readonly ErrorTally[];
  /** The most recent task that died but was not kept in the DLQ. */
  readonly unkeptDeath: (AttemptMark & ListedError) | null;
}

/** The outcome of a push delivery, stored as JSON. */
export interface PushAnswer extends AttemptMark {
  readonly durationMs: number;
  readonly status: number | null;
  readonly error: { readonly type: string; readonly message: string } | null;
  /** Set if the message of `error` is cut. */
  readonly headline?: string | undefined;
  /** Set if the endpoint throttles: the replica pauses its deliveries until this time. */
  readonly restUntilMs?: number | undefined;
}

export interface AttemptSummary {
  readonly lastCompletedAtMs: number | null;
  readonly failures: Failures | null;
  /** Newest first. */
  readonly responses: readonly PushAnswer[];
}

export const noAttempts: AttemptSummary = { lastCompletedAtMs: null, failures: null, responses: [] };

/**
 * How long after a death a queue is reported as having dying tasks. If the alert stayed on for as long as the dead
 * tasks are kept, it would hide the next outage.
 */
export const dyingMs = 5 * 60_000;

/** How long an error is listed as recent. */
export const recentMs = dayMs;

const keptMarks = 20;
/** Failures that are further apart than this count as separate outages. */
const gapMs = 3_600_000;

/** A message as one short line. */
export const listedMessage = (message: string, most: number = limits.listedErrorCharacters): string => {
  const line = errorSummary(message)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  const characters = Array.from(line.slice(0, 2 * most + 1).toWellFormed());
  return characters.length > most ? `${characters.slice(0, most - 1).join('')}…` : characters.join('');
};

const newestFirst = <Mark extends AttemptMark>(marks: readonly Mark[], most: number): Mark[] =>
  marks.toSorted((left, right) => right.atMs - left.atMs).slice(0, most);

/**
 * Returns the streak of failures since the last completion. If a task completed after the stored streak began, the
 * stored count is out of date, so the streak is recounted from the short list `failures.latest`.
 */
export const streakOf = (failures: Failures | null, lastCompletedAtMs: number | null): Streak | null => {
  if (failures === null || failures.streak === null) return null;
  const afterMs = lastCompletedAtMs ?? -Infinity;
  if (failures.streak.sinceMs > afterMs) return failures.streak;
  const after = failures.latest.filter(({ atMs }) => atMs > afterMs);
  const first = after.at(-1);
  return first === undefined ? null : { count: after.length, sinceMs: first.atMs };
};

/** Merges failure streaks, given newest first. Skips a streak that ended more than `gapMs` before the newer ones. */
const joined = (runs: readonly (Streak & { readonly atMs: number })[]): Streak | null =>
  runs.reduce<Streak | null>((sum, { count, sinceMs, atMs }) => {
    if (sum === null) return { count, sinceMs };
    if (sum.sinceMs - atMs > gapMs) return sum;
    return { count: sum.count + count, sinceMs: Math.min(sum.sinceMs, sinceMs) };
  }, null);

/** Keeps the latest errors. The most frequent one of the last ten minutes stays, however many others follow it. */
const keptErrors = (errors: readonly ErrorTally[]): ErrorTally[] => {
  const [largest] = mostFrequentSince(errors, (errors[0]?.atMs ?? 0) - 10 * minuteMs);
  const others = errors.filter((error) => error !== largest).slice(0, limits.recentErrorsPerQueue - 1);
  return errors.filter((error) => error === largest || others.includes(error));
};

const mergeErrors = (tallies: readonly ErrorTally[]): ErrorTally[] =>
  keptErrors(
    [...Map.groupBy(newestFirst(tallies, Infinity), ({ key }) => key).values()].flatMap((alike) => {
      const [latest] = alike;
      const sum = joined(alike.map(({ count, firstAtMs, atMs }) => ({ count, sinceMs: firstAtMs, atMs })));
      if (latest === undefined || sum === null) return [];
      const counts = mergeCounts(alike.filter(({ atMs }) => atMs >= sum.sinceMs));
      return { ...latest, ...counts, count: sum.count, firstAtMs: sum.sinceMs };
    }),
  );

const mergeFailures = (all: readonly Failures[], lastCompletedAtMs: number | null): Failures => {
  const streaks = all.flatMap((failures) => {
    const streak = streakOf(failures, lastCompletedAtMs);
    const [latest] = failures.latest;
    return streak === null || latest === undefined ? [] : { ...latest, ...streak };
  });
  const deaths = all.flatMap(({ unkeptDeath }) => unkeptDeath ?? []);
  const marks = all.flatMap(({ latest }) => latest);
  return {
    streak: joined(newestFirst(streaks, Infinity)),
    latest: newestFirst(marks, keptMarks),
    errors: mergeErrors(all.flatMap(({ errors }) => errors)),
    unkeptDeath: newestFirst(deaths, 1)[0] ?? null,
  };
};

/** The type and message to show for an error. They come from its root cause, if that is known. */
export const namedError = (error: ListedError): ListedError => {
  const { type, message } = error.rootCause ?? error;
  return { type, message };
};

/** The summary of one failed attempt. */
export const summaryOfFailure = (
  { taskId, atMs, limitKey }: FailureMark,
  { key, group, ...error }: ListedError & Pick<ErrorTally, 'key' | 'group'>,
  isUnkeptDeath: boolean,
): AttemptSummary => ({
  ...noAttempts,
  failures: {
    streak: { count: 1, sinceMs: atMs },
    latest: [{ taskId, atMs }],
    errors: [
      {
        taskId,
        atMs,
        key,
        group,
        count: 1,
        firstAtMs: atMs,
        ...countsOfFailure({ taskId, atMs, limitKey }, isUnkeptDeath),
        ...error,
      },
    ],
    unkeptDeath: isUnkeptDeath ? { taskId, atMs, ...namedError(error) } : null,
  },
});

/** Merges summaries. If two entries have the same time, the one that comes first in `summaries` counts as newer. */
export const mergeSummaries = (summaries: readonly AttemptSummary[]): AttemptSummary => {
  const completions = summaries.flatMap(({ lastCompletedAtMs }) => lastCompletedAtMs ?? []);
  const lastCompletedAtMs = completions.length === 0 ? null : Math.max(...completions);
  const failures = summaries.flatMap((summary) => summary.failures ?? []);
  const responses = summaries.flatMap((summary) => summary.responses);
  return {
    lastCompletedAtMs,
    failures: failures.length === 0 ? null : mergeFailures(failures, lastCompletedAtMs),
    responses: newestFirst(responses, limits.pushResponses),
  };
};

const removedError: ListedError = { type: null, message: '(deleted)' };

/** Returns the entries of a summary that quote a task's error text. */
export const quotesOf = ({ failures, responses }: AttemptSummary): AttemptMark[] => {
  const death = failures?.unkeptDeath ?? null;
  const isQuoted = death !== null && (death.type !== null || death.message !== removedError.message);
  return [
    ...(failures?.errors ?? []),
    ...(isQuoted ? [death] : []),
    ...responses.filter(({ error }) => error !== null),
  ];
};

/**
 * Removes the entries in `quotes` from a summary, so that their error texts are gone. `unkeptDeath` is an exception:
 * only its text is removed. Its time drives the alert about dying tasks, which also concerns other tasks.
 */
export const withoutQuotes = (
  { lastCompletedAtMs, failures, responses }: AttemptSummary,
  quotes: ReadonlySet<AttemptMark>,
): AttemptSummary => {
  const death = failures?.unkeptDeath ?? null;
  return {
    lastCompletedAtMs,
    failures: failures && {
      ...failures,
      errors: failures.errors.filter((tally) => !quotes.has(tally)),
      unkeptDeath: death !== null && quotes.has(death) ? { ...death, ...removedError } : death,
    },
    responses: responses.filter((response) => !quotes.has(response)),
  };
};
