import { randomBytes } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { type ChangeEvent, type ChangeKind, limits } from '@spool/contracts';
import { ErrorGroupFolding } from '../../core/error-groups.js';
import { Database } from '../../database/database.js';
import { type Caller, coversEveryQueue, coversQueue } from '../../shared/caller.js';
import { type PartVersion, readChangeSnapshot } from '../../store/events/changes.js';

/**
 * The placeholder queue name for changes that belong to no queue. Only callers with access to every queue get these
 * changes.
 */
export const noQueue = '';

/** The names of the changed queues, by kind of change. */
export type Changes = ReadonlyMap<ChangeKind, ReadonlySet<string>>;

export const noChanges: Changes = new Map();

export const mergeChanges = (one: Changes, other: Changes): Changes => {
  const merged = new Map<ChangeKind, ReadonlySet<string>>(one);
  for (const [kind, queues] of other) merged.set(kind, new Set([...(one.get(kind) ?? []), ...queues]));
  return merged;
};

/** Filters changes down to the queues that the caller may access. */
export const changesFor = (caller: Caller, changes: Changes): Changes => {
  if (coversEveryQueue(caller)) return changes;
  const visible = new Map<ChangeKind, ReadonlySet<string>>();
  for (const [kind, queues] of changes) {
    const covered = [...queues].filter((name) => name !== noQueue && coversQueue(caller, name));
    if (covered.length > 0) visible.set(kind, new Set(covered));
  }
  return visible;
};

/**
 * Turns changes into an event. If too many queues have changed, the event names none, which means that any queue may
 * have changed.
 */
export const toChangeEvent = (changes: Changes): ChangeEvent => ({
  changes: [...changes].map(([kind, queues]) => {
    const names = [...queues].filter((name) => name !== noQueue).sort();
    return { kind, queues: names.length > limits.eventQueues ? null : names };
  }),
});

/** Enough events for five minutes, at one event per second. */
const maxKeptEvents = 300;

interface Snapshot {
  readonly parts: ReadonlyMap<string, PartVersion>;
  readonly queueNames: ReadonlyMap<number, string>;
}

/**
 * Finds out what changed, on any replica, by comparing the versions in a few small tables. It keeps the latest events, so
 * that a stream can resume from the id of the last event that it received.
 */
@Injectable()
export class ChangeFeed {
  /** A random prefix that distinguishes this process's event ids from those of other replicas and earlier processes. */
  private readonly epoch = randomBytes(8).toString('hex');
  private readonly events: Changes[] = [];
  private eventCount = 0;
  private last: Snapshot | null = null;

  constructor(
    @Inject(Database)
    private readonly database: Pick<Database, 'beforeRead'> & {
      read(work: typeof readChangeSnapshot): ReturnType<typeof readChangeSnapshot>;
    },
    @Inject(ErrorGroupFolding) private readonly folding: Pick<ErrorGroupFolding, 'catchUp'>,
  ) {}

  get lastId(): string {
    return `${this.epoch}-${this.eventCount}`;
  }

  /** Takes the first snapshot if none exists yet, so that the next poll finds every change made after this call. */
  async prepare(): Promise<void> {
    if (this.last === null) await this.poll();
  }

  /** The changes since the last poll, however long ago that was. */
  async poll(): Promise<Changes> {
    await this.database.beforeRead(this.folding.catchUp());
    const { versions, queueNames } = await this.database.read(readChangeSnapshot);
    const now: Snapshot = { parts: new Map(versions.map((part) => [keyOf(part), part])), queueNames };
    const changes = this.last === null ? noChanges : changesBetween(this.last, now);
    this.last = now;
    if (changes.size > 0) {
      this.eventCount += 1;
      this.events.push(changes);
      if (this.events.length > maxKeptEvents) this.events.shift();
    }
    return changes;
  }

  /** The changes after an event. Returns null if the id is from another replica, too old or malformed. */
  since(id: string): Changes | null {
    const [, epoch, digits] = /^([0-9a-f]{1,32})-([0-9]{1,15})$/.exec(id) ?? [];
    const missed = this.eventCount - Number(digits);
    if (epoch !== this.epoch || missed < 0 || missed > this.events.length) return null;
    return missed === 0 ? noChanges : this.events.slice(-missed).reduce(mergeChanges);
  }
}

const keyOf = ({ kind, queueId, version }: PartVersion): string => `${kind} ${queueId} ${version}`;

/** Compares two snapshots, and returns a change for each entry that was added, was removed or has a new version. */
const changesBetween = (before: Snapshot, after: Snapshot): Changes => {
  const changes = new Map<ChangeKind, Set<string>>();
  for (const [key, { kind, queueId }] of [...after.parts, ...before.parts]) {
    if (before.parts.has(key) && after.parts.has(key)) continue;
    const name = queueId === 0 ? noQueue : (after.queueNames.get(queueId) ?? before.queueNames.get(queueId));
    if (name !== undefined) changes.set(kind, (changes.get(kind) ?? new Set()).add(name));
  }
  return changes;
};
