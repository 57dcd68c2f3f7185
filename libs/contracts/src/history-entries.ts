/** Puts the parts of a thread's history in one order, so that the strip, the page, the command and the export agree. */
import { compareTaskIds } from './scalars.js';
import type { ThreadEvent } from './thread-event.js';
import type { StripGap, StripTask, ThreadStrip } from './thread-strip.js';
import type { ThreadHistory, ThreadRun } from './thread.js';

/** An attempt, or an event. Only an event has a `kind`. */
export type HistoryEntry = ThreadRun | ThreadEvent;

type Place = readonly [time: string, taskId: string];

/** Times in responses have one length, so they sort as text. */
const oldestFirst = ([leftAt, leftId]: Place, [rightAt, rightId]: Place): number =>
  Number(leftAt > rightAt) - Number(leftAt < rightAt) || compareTaskIds(leftId, rightId);

const afterAllTimes = '~';

const placeOfEntry = (entry: HistoryEntry): Place =>
  'kind' in entry ? [entry.at, entry.taskId ?? '0'] : [entry.endedAt ?? afterAllTimes, entry.taskId];

/** The attempts and events of a page, newest first. An event comes before the attempt that led to it. */
export const entriesOf = ({ items, events = [] }: Pick<ThreadHistory, 'items' | 'events'>): HistoryEntry[] =>
  [...events, ...items].sort((left, right) => oldestFirst(placeOfEntry(right), placeOfEntry(left)));

const placeInStrip = (one: StripTask | StripGap): Place =>
  'kind' in one ? [one.at, one.taskId] : [one.endedAt ?? afterAllTimes, one.id];

/** The ended tasks and the gaps of a strip, oldest first. Only a gap has a `kind`. */
export const pastOfStrip = ({
  ended,
  gaps = [],
}: Pick<ThreadStrip, 'ended' | 'gaps'>): (StripTask | StripGap)[] =>
  [...ended, ...gaps].sort((left, right) => oldestFirst(placeInStrip(left), placeInStrip(right)));
