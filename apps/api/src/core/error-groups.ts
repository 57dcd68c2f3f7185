import { Injectable } from '@nestjs/common';
import { isHtmlPage } from '@spool/contracts';
import { Database } from '../database/database.js';
import type { Sql } from '../database/pipelined-session.js';
import { listedMessage } from '../shared/attempt-summary.js';
import { groupBy } from '../shared/collections.js';
import { hourMs } from '../shared/time.js';
import { markChanged } from '../store/changes.js';
import {
  addedDeadOf,
  deathsOf,
  type GroupChange,
  hasGroupChanges,
  holdGroupFold,
  takeGroupChanges,
} from '../store/error-group-changes.js';
import {
  addGroupHours,
  addToGroups,
  type GroupHour,
  type GroupThread,
  groupThreadKey,
  type GroupUpdate,
  readGroupThreads,
  readNewestDead,
  writeGroupThreads,
} from '../store/error-groups.js';
import { readLatestErrors } from '../store/failed-attempts.js';

interface KnownChange extends GroupChange {
  readonly group: string;
}

const hasGroup = (change: GroupChange): change is KnownChange => change.group !== null;

const sumOf = (changes: readonly GroupChange[]): number =>
  changes.reduce((sum, change) => sum + addedDeadOf(change), 0);

const threadsAfter = async (sql: Sql, changes: readonly KnownChange[]) => {
  const inThreads = changes.flatMap(({ threadKey, ...change }) =>
    threadKey === null ? [] : [{ ...change, threadKey }],
  );
  const byThread = [...groupBy(inThreads, groupThreadKey)];
  const before = await readGroupThreads(
    sql,
    byThread.flatMap(([, [first]]) => (first === undefined ? [] : [first])),
  );
  const after: GroupThread[] = [];
  const threadsMore = new Map<string, number>();
  for (const [key, [first, ...others]] of byThread) {
    if (first === undefined) continue;
    const { group, threadKey } = first;
    const deadBefore = before.get(key) ?? 0;
    const dead = deadBefore + sumOf([first, ...others]);
    after.push({ group, threadKey, dead });
    const more = Number(dead > 0) - Number(deadBefore > 0);
    threadsMore.set(group, (threadsMore.get(group) ?? 0) + more);
  }
  return { after, threadsMore };
};

const hoursOf = (changes: readonly KnownChange[]): GroupHour[] => {
  const deaths = changes.filter((change) => deathsOf(change) > 0);
  const hourOf = ({ diedAtMs }: KnownChange): number => Math.floor(diedAtMs / hourMs) * hourMs;
  return [...groupBy(deaths, ({ group }) => group)].flatMap(([group, ofGroup]) =>
    [...groupBy(ofGroup, hourOf)].map(([hourAtMs, ofHour]) => ({
      group,
      hourAtMs,
      deaths: ofHour.reduce((sum, change) => sum + deathsOf(change), 0),
    })),
  );
};

const updateOf = (
  [first, ...others]: readonly [KnownChange, ...KnownChange[]],
  threads: number,
  newestDead: string | undefined,
): GroupUpdate => {
  const all = [first, ...others];
  const latest = all.reduce((late, change) => (change.diedAtMs >= late.diedAtMs ? change : late));
  return {
    group: first.group,
    queueId: first.queueId,
    errorType: latest.errorType,
    message: latest.message,
    dead: sumOf(all),
    threads,
    firstSeenAtMs: Math.min(...all.map(({ diedAtMs }) => diedAtMs)),
    lastSeenAtMs: latest.diedAtMs,
    sampleTaskId: newestDead ?? latest.taskId,
  };
};

/** The journal has the start of a message, and the title of an HTML page can come later. */
const withTitles = async (sql: Sql, updates: readonly GroupUpdate[]): Promise<GroupUpdate[]> => {
  const pages = updates.filter(({ message }) => isHtmlPage(message));
  const errors = await readLatestErrors(
    sql,
    pages.map(({ sampleTaskId }) => sampleTaskId),
  );
  return updates.map((update) =>
    isHtmlPage(update.message)
      ? { ...update, message: listedMessage((errors.get(update.sampleTaskId) ?? update).message) }
      : update,
  );
};

/**
 * Folds up to `limit` changes of the journal into the error groups; returns their number. One fold runs at a time in
 * the installation, so a fold that waited for the lock sees every change that was committed before.
 */
const foldErrorGroups = async (sql: Sql, limit: number): Promise<number> => {
  await holdGroupFold(sql);
  const taken = await takeGroupChanges(sql, limit);
  const changes = taken.filter(hasGroup);
  if (changes.length === 0) return taken.length;
  const { after, threadsMore } = await threadsAfter(sql, changes);
  const byGroup = [...groupBy(changes, ({ group }) => group)].sort(([left], [right]) =>
    left < right ? -1 : 1,
  );
  const newest = await readNewestDead(
    sql,
    byGroup.map(([group]) => group),
  );
  const updates = byGroup.flatMap(([group, [first, ...others]]) =>
    first === undefined ? [] : [updateOf([first, ...others], threadsMore.get(group) ?? 0, newest.get(group))],
  );
  await addToGroups(sql, await withTitles(sql, updates));
  await writeGroupThreads(sql, after);
  await addGroupHours(sql, hoursOf(changes));
  await markChanged(
    sql,
    'dead-tasks',
    changes.map(({ queueId }) => queueId),
  );
  return taken.length;
};

const changesAtOnce = 1_000;
/** The most folds of one call. The scheduled job folds the rest. */
const foldsACall = 10;

/** Brings the groups of dead tasks up to date with the deaths and removals that were committed so far. */
@Injectable()
export class ErrorGroupFolding {
  constructor(private readonly database: Database) {}

  /** Folds up to 10,000 changes and returns their number. An empty journal costs one read. */
  async catchUp(): Promise<number> {
    let counted = 0;
    for (let fold = 0; fold < foldsACall; fold += 1) {
      if (!(await this.database.read(hasGroupChanges))) return counted;
      counted += await this.database.write((sql) => foldErrorGroups(sql, changesAtOnce));
    }
    return counted;
  }
}
