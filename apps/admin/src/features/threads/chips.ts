/** A strip draws consecutive equal tasks once, with their count. An expired task is struck through. */
import {
  counted,
  formatCount,
  pastOfStrip,
  type OneStrip,
  type StripGap,
  type StripTask,
  type ThreadStrip,
} from '@spool/contracts';
import { formatDuration, formatRelativeTime, minuteMs, shortenId } from '../../ui/format.js';
import type { Shorten } from '../../ui/text/short-names.js';
import type { TaskStatus } from '../tasks/task-status.js';
import { describeGapCause, describeGapKind, eventStatuses } from './event-text.js';

export type DrawnStrip = ThreadStrip & Pick<OneStrip, 'outside'>;

type NamedTask = Pick<StripTask, 'id' | 'queue' | 'type'>;

/** One task, or equal neighbours. */
export interface Chip {
  readonly kind: 'chip';
  /** The one of its tasks that is nearest to the front; null for tasks that the operator may not read. */
  readonly task: NamedTask | null;
  /** How the task has left the thread, if it is none of the strip's ended tasks. */
  readonly gap?: StripGap;
  readonly name: string;
  /** The name as it is drawn, if that is shorter. */
  readonly shortName?: string;
  readonly status: TaskStatus;
  readonly note: string;
  readonly isExpired?: true;
  readonly count: number;
}

/** Idle time, or tasks that are not drawn. */
export interface Label {
  readonly kind: 'label';
  readonly text: string;
  /** Describes those of its tasks that did not complete. */
  readonly gaps?: string;
  readonly count: number;
}

export type Piece = Chip | Label;

/** Each side begins at the front. */
export interface Pieces {
  readonly ended: readonly Piece[];
  readonly front: Chip | null;
  readonly waiting: readonly Piece[];
}

export interface ChipOptions {
  readonly nowMs: number;
  /** A task that keeps a chip of its own. */
  readonly selectedId?: string | undefined;
}

type Member = ThreadStrip['waiting'][number];

const hiddenChip: Chip = { kind: 'chip', task: null, name: 'hidden', status: 'waiting', note: '', count: 1 };
const earlier: Label = { kind: 'label', text: '…', count: 0 };
const more = (count: number): Label[] =>
  count > 0 ? [{ kind: 'label', text: `+${formatCount(count)}`, count }] : [];

/** The tasks of a strip that the operator may read, in running order. */
export const tasksOf = ({ ended, front, waiting, outside }: DrawnStrip): StripTask[] =>
  [...ended, front, ...waiting, outside?.task ?? null].flatMap((task) =>
    task === null || 'hidden' in task ? [] : task,
  );

const taskOfGap = ({ taskId, queue, type }: StripGap): NamedTask => ({
  id: taskId,
  queue,
  type: type ?? null,
});

const namedTasksOf = (strip: DrawnStrip): NamedTask[] => [
  ...tasksOf(strip),
  ...(strip.gaps ?? []).map(taskOfGap),
];

/** The names that the chips of strips may have. */
export const namesOf = (strips: readonly DrawnStrip[]): string[] =>
  strips.flatMap(namedTasksOf).map(({ type, queue }) => type ?? queue);

/** A queue tells tasks without a type apart only in a thread that has several queues. */
const namerOf = (strip: DrawnStrip) => {
  const hasQueues = new Set(namedTasksOf(strip).map(({ queue }) => queue)).size > 1;
  return ({ id, type, queue }: NamedTask): string => type ?? (hasQueues ? queue : `#${shortenId(id)}`);
};

const statuses: Partial<Record<StripTask['state'], TaskStatus>> = {
  IN_PROGRESS: 'running',
  DEAD: 'dead',
  FORWARDED: 'forwarded',
  RESTARTED: 'restarted',
  CANCELLED: 'cancelled',
};

const expiredNote = 'expired';

/** An expired task stays in its thread until Spool ends it, and will not run. */
const isExpired = ({ state, expiresAt }: StripTask, nowMs: number): boolean =>
  state === 'ENQUEUED' && expiresAt !== undefined && Date.parse(expiresAt) <= nowMs;

const sideChip = (task: StripTask, name: string, nowMs: number): Chip => {
  const chip = { kind: 'chip', task, name, note: '', count: 1 } as const;
  if (task.state !== 'ENQUEUED') return { ...chip, status: statuses[task.state] ?? 'done' };
  if (isExpired(task, nowMs)) return { ...chip, status: 'waiting', note: expiredNote, isExpired: true };
  if (Date.parse(task.scheduledAt) <= nowMs) return { ...chip, status: 'waiting' };
  // Only the front has a phase of its own. A later task that is not due just shows its time, also before a retry.
  return { ...chip, status: 'scheduled', note: formatRelativeTime(task.scheduledAt, nowMs) };
};

const gapChip = (gap: StripGap, nameOf: (task: NamedTask) => string): Chip => {
  const task = taskOfGap(gap);
  const status = eventStatuses[gap.afterwards === 'restarted' ? 'restarted' : gap.kind];
  return { kind: 'chip', task, gap, name: nameOf(task), status, note: describeGapKind(gap), count: 1 };
};

const frontChip = (strip: DrawnStrip, nameOf: (task: StripTask) => string, nowMs: number): Chip | null => {
  const { front: task, hold } = strip;
  if (task === null) return null;
  if ('hidden' in task) return hiddenChip;
  const status = task.phase ?? statuses[task.state] ?? 'done';
  const chip = { kind: 'chip', task, name: nameOf(task), status, count: 1 } as const;
  if (task.lease !== undefined) {
    const runMs = Math.max(0, nowMs - Date.parse(task.lease.startedAt));
    // The chip has room for one unit.
    return { ...chip, note: `running ${formatDuration(runMs).split(' ', 2).join(' ')}` };
  }
  if (isExpired(task, nowMs)) return { ...chip, note: expiredNote, isExpired: true };
  if (task.state === 'ENQUEUED' && hold !== null) return { ...chip, status: 'paused', note: 'held' };
  if (status === 'ready' && strip.obstacle === 'paused') return { ...chip, status: 'paused', note: 'paused' };
  const due = formatRelativeTime(task.scheduledAt, nowMs);
  if (status === 'backoff') return { ...chip, note: `retry ${due}` };
  return { ...chip, note: status === 'scheduled' ? `due ${due}` : status };
};

const minIdleMs = 5 * minuteMs;

/** A retry has a new scheduled time, which does not say when the task arrived. */
const idleBetween = ({ endedAt }: StripTask, next: Member | StripGap | null, nowMs: number): Label[] => {
  if (endedAt === undefined || next === null || !('state' in next)) return [];
  if (next.attempt > (next.state === 'ENQUEUED' ? 0 : 1)) return [];
  const idleMs = Math.min(Date.parse(next.scheduledAt), nowMs) - Date.parse(endedAt);
  return idleMs < minIdleMs ? [] : [{ kind: 'label', text: `${formatDuration(idleMs)} idle`, count: 0 }];
};

const merge = (pieces: readonly Piece[], selectedId: string | undefined): Piece[] => {
  const mayMerge = (piece: Piece | undefined): piece is Chip =>
    piece?.kind === 'chip' && (piece.task === null || piece.task.id !== selectedId);
  const likeness = (chip: Chip): string =>
    JSON.stringify([
      chip.status,
      chip.isExpired,
      chip.task?.queue,
      chip.name,
      chip.gap && [chip.note, describeGapCause(chip.gap)],
    ]);
  const merged: Piece[] = [];
  for (const piece of pieces) {
    const last = merged.at(-1);
    if (mayMerge(last) && mayMerge(piece) && likeness(last) === likeness(piece))
      merged[merged.length - 1] = { ...last, count: last.count + 1 };
    else merged.push(piece);
  }
  return merged;
};

/** Turns a strip into chips and labels. */
export const piecesOf = (strip: DrawnStrip, options: ChipOptions): Pieces => {
  const { nowMs, selectedId } = options;
  const { outside, moreWaiting } = strip;
  const nameOf = namerOf(strip);
  const chipOf = (task: Member): Chip =>
    'hidden' in task ? hiddenChip : sideChip(task, nameOf(task), nowMs);
  const past = pastOfStrip(strip);
  const ended: Piece[] = past
    .flatMap((one, at) =>
      'kind' in one
        ? gapChip(one, nameOf)
        : [chipOf(one), ...idleBetween(one, past[at + 1] ?? strip.front, nowMs)],
    )
    .toReversed();
  if (strip.hasMoreEnded) ended.push(earlier);
  const isGap = strip.gaps?.some(({ taskId }) => taskId === outside?.task.id) === true;
  if (outside !== undefined && !isGap && !['ENQUEUED', 'IN_PROGRESS'].includes(outside.task.state))
    ended.push(chipOf(outside.task));
  const waiting: Piece[] = strip.waiting.map(chipOf);
  if (outside?.task.state !== 'ENQUEUED') waiting.push(...more(moreWaiting));
  else if (outside.ahead === undefined) waiting.push(earlier, chipOf(outside.task));
  else {
    const between = outside.ahead - strip.waiting.length;
    waiting.push(...more(between), chipOf(outside.task), ...more(moreWaiting - between - 1));
  }
  return {
    ended: merge(ended, selectedId),
    front: frontChip(strip, nameOf, nowMs),
    waiting: merge(waiting, selectedId),
  };
};

/** Estimates in pixels. A chip that turns out wider cuts its name short. */
const widths = {
  character: 6.3,
  boldCharacter: 6.7,
  idCharacter: 8.4,
  chip: 30,
  icon: 18,
  label: 12,
  rest: 30,
  front: 60,
};
const nameLengths = { least: 10, most: 40 };

const widthOf = (piece: Piece): number => {
  if (piece.kind === 'label') return widths.label + piece.text.length * widths.character;
  const { name, shortName = name, note, count, status } = piece;
  // Digits are wider than the average letter, and an id that is cut short names no task.
  const nameWidth = shortName.length * (name.startsWith('#') ? widths.idCharacter : widths.character);
  const characters = note.length + (count > 1 ? 4 : 0);
  return widths.chip + (status === 'waiting' ? 0 : widths.icon) + nameWidth + characters * widths.character;
};

const countOf = (pieces: readonly Piece[]): number => pieces.reduce((sum, { count }) => sum + count, 0);

const withinRoom = (chip: Chip, characters: number, shorten: Shorten): Chip => ({
  ...chip,
  shortName: shorten(
    chip.name,
    Math.min(Math.max(Math.floor(characters), nameLengths.least), nameLengths.most),
    chip.name === chip.task?.type,
  ),
});

/** Shortens the name of the front to the width of its column. */
export const fitFront = (chip: Chip, width: number, shorten: Shorten): Chip =>
  withinRoom(chip, (width - widths.front) / widths.boldCharacter, shorten);

/** Shortens the names of a side, so that each chip fits a width. */
export const fitNames = (pieces: readonly Piece[], width: number, shorten: Shorten): Piece[] =>
  pieces.map((piece) => {
    if (piece.kind === 'label') return piece;
    const room = width - widthOf({ ...piece, name: '' }) - (pieces.length > 1 ? widths.rest : 0);
    return withinRoom(piece, room / widths.character, shorten);
  });

/** Stands for ended tasks without room. It counts those that did not complete, or the strip would look all green. */
const earlierOf = (pieces: readonly Piece[]): Label => {
  const gaps = pieces.filter((piece) => piece.kind === 'chip').filter(({ status }) => status !== 'done');
  if (gaps.length === 0) return earlier;
  const lines = gaps.map(({ name, count, status, note, gap }) =>
    [count > 1 ? `${name} ×${formatCount(count)}` : name, note || status, gap && describeGapCause(gap)]
      .filter(Boolean)
      .join(', '),
  );
  return { ...earlier, text: `… ${counted(countOf(gaps), 'gap')}`, gaps: lines.join('\n') };
};

/** Keeps the pieces of a side that fit a width, and at least one chip. A label stands for the rest. */
export const fit = (pieces: readonly Piece[], side: 'ended' | 'waiting', width: number): readonly Piece[] => {
  const firstChip = pieces.findIndex(({ kind }) => kind === 'chip');
  let used = 0;
  const end = pieces.findIndex((piece, at) => {
    used += widthOf(piece);
    const rest = pieces.slice(at + 1);
    const restWidth = Math.max(widths.rest, side === 'ended' ? widthOf(earlierOf(rest)) : 0);
    return at > firstChip && used + (rest.length > 0 ? restWidth : 0) > width;
  });
  if (end < 0) return pieces;
  const rest = pieces.slice(end);
  return [...pieces.slice(0, end), ...(side === 'ended' ? [earlierOf(rest)] : more(countOf(rest)))];
};
