/**
 * Lets the workers of different task types take turns at a limit (L9).
 *
 * An exchange frees a slot and claims in one transaction, so the workers of one type would keep that slot for as long
 * as they have tasks. A replica whose callers have a ready task, and are kept from it by a limit, therefore writes a
 * note. A claim for other types then yields: it leaves the limit's last slot or token to the first note in line. The
 * workers that were served get a turn, in which they do not yield to equally urgent tasks, and then join the line again.
 *
 * A type without a worker, or with only busy workers, costs the others nothing. Neither does a paused key, a key that
 * another limit blocks, or a suspect that the worker has just been refused (R33). Other types can start tasks until the
 * waiting worker's replica next polls, which can take a second longer behind a large backlog of a paused or full key.
 * Room that is left free stays unused until that poll, but for at most a second, so a rate without a `burst` loses the
 * tokens of that time. Room is kept for up to 20 limit keys per set of types and 200 per queue, and a replica looks at
 * up to 1,000 keys with ready tasks.
 *
 * An exchange of the libraries gets no task when it yields, and the library goes on with a long poll. Any other exchange
 * waits up to 150 ms, and gets its task unless another worker has taken the room.
 *
 * `types` is always a digest of the task types that some callers take, or {@link everyTypeDigest}.
 */
import { wholeQueue } from './limit.js';
import { splitRank } from './ordering.js';

export const everyTypeDigest = 0;

/** A ready task of waiting callers. */
export interface WantedTask {
  readonly limitKey: string | null;
  readonly priority: number;
}

/** A note or a turn. `limitKey` is {@link wholeQueue} if only the queue's own limits matter. */
interface Entry {
  readonly types: number;
  readonly limitKey: string;
  readonly priority: number;
  readonly untilMs: number;
  /** Set in a note of workers that poll without a wait. Only their next refusal extends such a note. */
  readonly isBrief?: true;
  /** How many tasks the workers of a brief note have asked for. */
  readonly asked?: number;
}

/** What all replicas share about one queue. */
export interface StoredTurns {
  /** The last two sets of types that have got tasks. Callers without a rival among these need no note. */
  readonly takers: readonly { readonly types: number; readonly atMs: number }[];
  /** The notes, in the order of the line. */
  readonly notes: readonly Entry[];
  readonly turns: readonly Entry[];
}

interface ClaimedTask {
  readonly limitKey: string | null;
  readonly rank: number;
}

/** The part of a `Room` that turns depend on. */
interface TurnRoom {
  readonly nowMs: number;
  readonly leftFree: Set<string>;
  readonly dependsOnKeys: boolean;
  isKeyPaused(key: string): boolean;
  letsStart(key: string): boolean;
  lastAllowed(tasks: readonly ClaimedTask[]): Map<string, ClaimedTask>;
}

/** A note that no claim has yielded to costs nothing, so it can last long and needs few writes. */
export const noteMs = 60_000;
/** How long room is kept for a note. A note whose replica has died ends after this time. */
const keptFreeMs = 1_000;
/** Nobody withdraws the note of workers that poll without a wait, so it ends soon after their last poll. */
export const briefNoteMs = keptFreeMs;
/** An ended note keeps its place in line for a while, because a worker leaves and comes back between two long polls. */
const placeKeptMs = 2_000;
/**
 * A change of turns leaves a slot empty until the next poll, so a turn is much longer than that. With many types in
 * line, turns are shorter, so that all of them together still fit into `roundMs`.
 */
const turnMs = { longest: 400, roundMs: 700 } as const;
const takerMs = { renewed: 60_000, forgotten: 600_000 } as const;
export const maxNotes = { ofTypes: 20, ofQueue: 200 } as const;

const priorityOf = ({ rank }: ClaimedTask): number => splitRank(rank).priority;

const concerns = (note: Entry, limitKey: string): boolean =>
  limitKey === wholeQueue || note.limitKey === limitKey;

export class Turns {
  hasChanged = false;
  /** Whether a claim has begun to keep room for a note, whose callers should now be woken. */
  hasOffered = false;
  private state: StoredTurns;

  constructor(
    { takers, notes, turns }: StoredTurns = { takers: [], notes: [], turns: [] },
    private readonly room: TurnRoom,
  ) {
    const { nowMs } = room;
    // An entry ends later than its longest life only if the clock has stepped back.
    this.state = {
      takers: takers.filter(({ atMs }) => atMs <= nowMs),
      notes: notes.filter(({ untilMs }) => nowMs < untilMs + placeKeptMs && untilMs <= nowMs + noteMs),
      turns: turns.filter(({ untilMs }) => nowMs < untilMs && untilMs <= nowMs + turnMs.longest),
    };
  }

  get stored(): StoredTurns {
    return this.state;
  }

  /** The notes that have not ended. The room must know the buckets and overrides of their keys. */
  get notes(): Entry[] {
    return this.state.notes.filter(({ untilMs }) => this.room.nowMs < untilMs);
  }

  /** The time until the room that the current claim leaves free is no longer kept. */
  get keptForMs(): number {
    const untilMs = [...this.room.leftFree].map((limitKey) => this.lineOf(limitKey)[0]?.untilMs ?? Infinity);
    return Math.min(...untilMs) - this.room.nowMs;
  }

  /** Whether callers for other types have got tasks, so that a note could change anything. */
  hasRival(types: number): boolean {
    return this.state.takers.some((taker) => taker.types !== types);
  }

  hasNote(types: number): boolean {
    return this.notes.some((note) => note.types === types);
  }

  /** Whether these callers have no note, or only notes that are about to end. */
  needsNote(types: number): boolean {
    return this.notes.every((note) => note.types !== types || this.isEnding(note));
  }

  /** Whether these callers have a note for a task that could start now. */
  hasUsable(types: number): boolean {
    return this.usable.some((note) => note.types === types);
  }

  /**
   * Writes or renews a note for each of these tasks, in queue order, that only a limit keeps from starting. For workers
   * that poll without a wait, `asked` is the number of tasks that they have asked for.
   */
  note(types: number, tasks: readonly WantedTask[], asked?: number): void {
    const { room } = this;
    const life =
      asked === undefined
        ? { untilMs: room.nowMs + noteMs }
        : ({ untilMs: room.nowMs + briefNoteMs, isBrief: true, asked } as const);
    for (const { priority, ...task } of tasks) {
      const limitKey = (room.dependsOnKeys ? task.limitKey : null) ?? wholeQueue;
      if (room.letsStart(limitKey) || room.isKeyPaused(limitKey)) continue;
      const own = this.notes.filter((note) => note.types === types);
      const present = this.state.notes.find((note) => note.types === types && note.limitKey === limitKey);
      const note = { types, limitKey, priority, ...life };
      if (present !== undefined && !this.isEnding(present) && present.priority <= priority) continue;
      const isCrowded = own.length >= maxNotes.ofTypes && own.some((other) => other.priority <= priority);
      if (present !== undefined) this.changeNotes((other) => (other === present ? note : other));
      else if (!isCrowded && this.state.notes.length < maxNotes.ofQueue)
        this.change({ notes: [...this.state.notes, note] });
    }
  }

  /** Ends the notes of callers that have left. */
  withdraw(types: number): void {
    this.endNotes(
      this.notes.filter((note) => note.types === types),
      this.room.nowMs,
    );
  }

  /** Ends the notes of callers whose claim has left room unused. The tasks of these notes are gone or out of reach. */
  withdrawUnused(types: number): void {
    if (this.room.leftFree.size > 0) return;
    this.endNotes(
      this.usable.filter((note) => note.types === types),
      this.room.nowMs,
    );
  }

  /**
   * Adds to the room's `leftFree` each limit that these tasks would fill although other callers come first. Returns
   * whether it has added any. If so, the claim must choose its tasks again.
   */
  yieldTo(types: number, tasks: readonly ClaimedTask[]): boolean {
    const { leftFree, nowMs } = this.room;
    const leftBefore = leftFree.size;
    for (const [limitKey, last] of this.room.lastAllowed(tasks)) {
      const priority = priorityOf(last);
      const line = this.lineOf(limitKey, priority);
      const [first] = line;
      if (first === undefined || first.types === types || first.priority > priority) continue;
      if (first.priority === priority && this.isInTurn(types, limitKey, priority)) continue;
      leftFree.add(limitKey);
      // Shorten the whole line, or each note of a dead replica would keep the room in its turn.
      const hasShortened = this.endNotes(
        line.filter((note) => note.types !== types),
        nowMs + keptFreeMs,
      );
      this.hasOffered ||= hasShortened;
    }
    return leftFree.size > leftBefore;
  }

  /** Records that callers get these tasks, before the room takes them. That serves the callers' notes. */
  noteTaken(types: number, tasks: readonly ClaimedTask[]): void {
    const last = tasks.at(-1);
    if (last === undefined) return;
    this.noteTaker(types);
    const own = this.notes.filter((note) => note.types === types);
    if (own.length === 0) return;
    const filled = this.room.lastAllowed(tasks);
    for (const limitKey of filled.keys()) this.restoreLine(types, limitKey);
    const startsTurn = this.startTurns(own, filled);
    const keys = new Set([wholeQueue, ...tasks.map(({ limitKey }) => limitKey)]);
    const served = own.filter(({ limitKey }) => keys.has(limitKey));
    // Callers in their turn are served again and again. Their notes only move to the back, which saves writing new ones.
    const renewed = startsTurn || filled.size === 0 ? [] : served;
    const moved = [
      ...(filled.has(wholeQueue) ? own.filter((note) => !served.includes(note)) : []),
      ...renewed.map((note) =>
        note.priority >= priorityOf(last) ? note : { ...note, priority: priorityOf(last) },
      ),
    ];
    const staying = this.state.notes.filter((note) => !served.includes(note) && !moved.includes(note));
    this.setNotes([...staying, ...moved]);
  }

  /** Undoes the shortening of a line when its first note is served, so that the next note is still there in its turn. */
  private restoreLine(types: number, limitKey: string): void {
    const [first, ...behind] = this.lineOf(limitKey);
    if (first?.types !== types) return;
    const shortened = behind.filter(
      (note) => note.types !== types && note.priority === first.priority && this.isEnding(note),
    );
    this.changeNotes((note) =>
      shortened.includes(note) && note.isBrief !== true
        ? { ...note, untilMs: this.room.nowMs + noteMs }
        : note,
    );
  }

  private isEnding({ untilMs }: Entry): boolean {
    return untilMs <= this.room.nowMs + keptFreeMs;
  }

  private startTurns(own: readonly Entry[], filled: ReadonlyMap<string, ClaimedTask>): boolean {
    const started = [...filled].flatMap(([limitKey, last]): Entry[] => {
      const types = own.find((note) => concerns(note, limitKey))?.types;
      const priority = priorityOf(last);
      // Callers that have just yielded must not get a turn, or their next claim would take the room that they have left.
      const hasYielded = this.room.leftFree.has(limitKey);
      if (types === undefined || hasYielded || this.isInTurn(types, limitKey, priority)) return [];
      const inLine = new Set(this.notes.filter((note) => concerns(note, limitKey)).map((note) => note.types));
      const untilMs = this.room.nowMs + Math.min(turnMs.longest, Math.floor(turnMs.roundMs / inLine.size));
      return [{ types, limitKey, priority, untilMs }];
    });
    if (started.length > 0) this.change({ turns: [...this.state.turns, ...started] });
    return started.length > 0;
  }

  private noteTaker(types: number): void {
    const { nowMs } = this.room;
    const { takers } = this.state;
    const recent = takers.filter(({ atMs }) => nowMs - atMs < takerMs.renewed);
    if (types === everyTypeDigest || recent.length > 1 || recent[0]?.types === types) return;
    const rivals = takers.filter((taker) => taker.types !== types && nowMs - taker.atMs < takerMs.forgotten);
    this.change({ takers: [...rivals.slice(-1), { types, atMs: nowMs }] });
  }

  /** The notes whose tasks could start now, the next to be served first. */
  private get usable(): Entry[] {
    return this.notes
      .filter((note) => this.room.letsStart(note.limitKey))
      .sort((left, right) => left.priority - right.priority);
  }

  /**
   * The usable notes that wait for a limit. Room that is kept for a brief note stays unused until the next poll, so only
   * as many brief notes of one set of types count as their workers will take tasks. The notes that are more urgent
   * than `priority` always count.
   */
  private lineOf(limitKey: string, priority = Infinity): Entry[] {
    const ahead = new Map<number, number>();
    return this.usable.filter((note) => {
      const place = ahead.get(note.types) ?? 0;
      ahead.set(note.types, place + 1);
      return concerns(note, limitKey) && (note.priority < priority || place < (note.asked ?? Infinity));
    });
  }

  private isInTurn(types: number, limitKey: string, priority: number): boolean {
    return this.state.turns.some(
      (turn) => turn.types === types && turn.limitKey === limitKey && turn.priority === priority,
    );
  }

  /** Lets these notes end at `untilMs` at the latest. Returns whether that has changed any. */
  private endNotes(notes: readonly Entry[], untilMs: number): boolean {
    const later = notes.filter((note) => note.untilMs > untilMs);
    this.changeNotes((note) => (later.includes(note) ? { ...note, untilMs } : note));
    return later.length > 0;
  }

  private changeNotes(change: (note: Entry) => Entry): void {
    this.setNotes(this.state.notes.map(change));
  }

  private setNotes(notes: readonly Entry[]): void {
    const before = this.state.notes;
    if (notes.length !== before.length || notes.some((note, place) => note !== before[place]))
      this.change({ notes });
  }

  private change(changed: Partial<StoredTurns>): void {
    this.state = { ...this.state, ...changed };
    this.hasChanged = true;
  }
}
