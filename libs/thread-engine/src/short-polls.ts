/**
 * Decides when workers that poll without a wait ask for a note (L9, see `turns.ts`).
 *
 * Such a worker is absent when its room becomes free, so the room stays unused until the worker's next poll. It
 * therefore gets a note only if it polls often, and after a long gap it gets no new note for a while.
 *
 * Workers with a `waitMs` of at most 150 join the line when a replica refuses their types twice within a second, and
 * leave it a second after the last refusal.
 */
import { briefNoteMs, maxNotes } from './turns.js';

/** A caller that does not wait for tasks is kept waiting for at most this long when its claim yields. */
export const longestYieldMs = 150;
/** After room was kept through a long gap between two polls, the other workers have it for this many such gaps. */
const restFactor = 4;
/** Asking for a note costs a search and a write, so frequent polls do not ask every time. */
const askEveryMs = 250;

/** A poll at a limit. `refused` and `noted` mean that the limit has stopped it, without or with a note. */
export interface ShortPoll {
  readonly atMs: number;
  readonly outcome: 'passed' | 'refused' | 'noted';
}

/** What a replica knows about the polls for one set of types in one queue. */
export interface PollHistory extends ShortPoll {
  readonly asksForNote: boolean;
  /** When the workers last asked for a note. Null if a poll has passed since. */
  readonly askedAtMs: number | null;
  readonly restsUntilMs: number;
}

export const afterPoll = (last: PollHistory | undefined, poll: ShortPoll): PollHistory => {
  if (last === undefined) return { asksForNote: false, askedAtMs: null, restsUntilMs: poll.atMs, ...poll };
  const { atMs, outcome } = poll;
  const gapMs = atMs - last.atMs;
  const hasLostNote = (last.asksForNote || last.outcome === 'noted') && outcome !== 'noted';
  const keptMs = Math.min(gapMs, briefNoteMs);
  const restsUntilMs =
    hasLostNote && gapMs > longestYieldMs ? last.atMs + keptMs + restFactor * keptMs : last.restsUntilMs;
  if (outcome === 'passed') return { asksForNote: false, askedAtMs: null, restsUntilMs, ...poll };
  const asksForNote =
    last.outcome !== 'passed' &&
    gapMs < briefNoteMs &&
    (outcome === 'noted' || atMs >= restsUntilMs) &&
    (last.askedAtMs === null || atMs - last.askedAtMs >= askEveryMs);
  return { asksForNote, askedAtMs: asksForNote ? atMs : last.askedAtMs, restsUntilMs, ...poll };
};

/** A refused poll of one worker, and the number of tasks that it has asked for. */
export interface RefusedPoll {
  readonly workerId: string;
  readonly max: number;
  readonly atMs: number;
}

/** More workers than notes change nothing. */
const maxRefused = maxNotes.ofTypes;

/** The latest refusal of each worker that still polls. A brief note keeps room for the sum of their `max`. */
export const withRefusal = (earlier: readonly RefusedPoll[], poll: RefusedPoll): RefusedPoll[] =>
  [
    poll,
    ...earlier.filter(({ workerId, atMs }) => workerId !== poll.workerId && poll.atMs - atMs < briefNoteMs),
  ].slice(0, maxRefused);
