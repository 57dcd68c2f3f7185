import { Injectable } from '@nestjs/common';
import { isHtmlPage } from '@spool/contracts';
import { Database } from '../database/database.js';
import type { Sql } from '../database/pipelined-session.js';
import { listedMessage } from '../shared/attempt-summary.js';
import { hourMs } from '../shared/time.js';
import { markChanged } from '../store/events/changes.js';
import {
  addedDeadOf,
  deathsOf,
  type GroupChange,
  hasGroupChanges,
  holdGroupFold,
  isUnquote,
  takeGroupChanges,
} from '../store/dead-tasks/error-group-changes.js';
import {
  addGroupHours,
  addToGroups,
  type ErrorGroup,
  findEmptyGroupsQuoting,
  type GroupHour,
  type GroupThread,
  groupThreadKey,
  type GroupUpdate,
  readGroupThreads,
  readNewestDead,
  readQuotableErrors,
  writeGroupThreads,
} from '../store/dead-tasks/error-groups.js';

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
  const byThread = [...Map.groupBy(inThreads, groupThreadKey)];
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
  return [...Map.groupBy(deaths, ({ group }) => group)].flatMap(([group, ofGroup]) =>
    [...Map.groupBy(ofGroup, hourOf)].map(([hourAtMs, ofHour]) => ({
      group,
      hourAtMs,
      deaths: ofHour.reduce((sum, change) => sum + deathsOf(change), 0),
    })),
  );
};

type UnquotedUpdate = Omit<GroupUpdate, 'errorType' | 'message'>;

const updateOf = (
  [first, ...others]: readonly [KnownChange, ...KnownChange[]],
  threads: number,
): UnquotedUpdate => {
  const all = [first, ...others];
  const latest = all.reduce((late, change) => (change.diedAtMs >= late.diedAtMs ? change : late));
  return {
    group: first.group,
    queueId: latest.queueId,
    dead: sumOf(all),
    threads,
    firstSeenAtMs: Math.min(...all.map(({ diedAtMs }) => diedAtMs)),
    lastSeenAtMs: latest.diedAtMs,
    sampleTaskId: latest.taskId,
  };
};

const messageCharacters = 500;

const quoteOf = (message: string): string =>
  isHtmlPage(message)
    ? listedMessage(message)
    : Array.from(message.slice(0, 2 * messageCharacters))
        .slice(0, messageCharacters)
        .join('');

/**
 * Gives each group the error of its newest dead task as a sample. An empty group shows the error of the last task that
 * left it, for as long as that task is stored (R8).
 */
const withQuotes = async (sql: Sql, updates: readonly UnquotedUpdate[]): Promise<GroupUpdate[]> => {
  const newest = await readNewestDead(
    sql,
    updates.map(({ group }) => group),
  );
  const sampleOf = ({ group, sampleTaskId }: UnquotedUpdate): string => newest.get(group) ?? sampleTaskId;
  const errors = await readQuotableErrors(sql, updates.map(sampleOf));
  return updates.map((update) => {
    const sampleTaskId = sampleOf(update);
    const { type = null, message = '' } = errors.get(sampleTaskId) ?? {};
    return { ...update, sampleTaskId, errorType: type, message: quoteOf(message) };
  });
};

const findMisquoted = async (sql: Sql, groups: readonly ErrorGroup[]): Promise<UnquotedUpdate[]> => {
  const errors = await readQuotableErrors(
    sql,
    groups.map(({ sampleTaskId }) => sampleTaskId),
  );
  return groups
    .filter(({ sampleTaskId, errorType, message }) => {
      const error = errors.get(sampleTaskId);
      return errorType !== (error?.type ?? null) || message !== quoteOf(error?.message ?? '');
    })
    .map((group) => Object.assign({}, group, { dead: 0, threads: 0 }));
};

/**
 * Applies (folds) up to `limit` entries from the journal of DLQ changes to the error groups, and returns how many it
 * applied. A lock allows only one fold at a time across all replicas, so each fold sees everything committed before it
 * got the lock.
 */
const foldErrorGroups = async (sql: Sql, limit: number): Promise<number> => {
  await holdGroupFold(sql);
  const taken = await takeGroupChanges(sql, limit);
  const quoting = await findEmptyGroupsQuoting(sql, taken.filter(isUnquote));
  const changes = taken.filter(hasGroup);
  if (changes.length === 0 && quoting.length === 0) return taken.length;
  const { after, threadsMore } = await threadsAfter(sql, changes);
  const byGroup = [...Map.groupBy(changes, ({ group }) => group)].sort(([left], [right]) =>
    left < right ? -1 : 1,
  );
  const updates = byGroup.flatMap(([group, [first, ...others]]) =>
    first === undefined ? [] : [updateOf([first, ...others], threadsMore.get(group) ?? 0)],
  );
  await addToGroups(sql, await withQuotes(sql, [...(await findMisquoted(sql, quoting)), ...updates]));
  await writeGroupThreads(sql, after);
  await addGroupHours(sql, hoursOf(changes));
  await markChanged(
    sql,
    'dead-tasks',
    [...changes, ...quoting].map(({ queueId }) => queueId),
  );
  return taken.length;
};

const changesAtOnce = 1_000;
/** The maximum number of journal batches that one `catchUp` applies. The scheduled job applies the rest. */
const foldsACall = 10;

/** Brings the groups of dead tasks up to date with the deaths and removals that were committed so far. */
@Injectable()
export class ErrorGroupFolding {
  constructor(private readonly database: Database) {}

  /**
   * Applies up to 10,000 journaled changes to the groups, and returns their number. An empty journal costs one read.
   */
  async catchUp(): Promise<number> {
    let counted = 0;
    for (let fold = 0; fold < foldsACall; fold += 1) {
      if (!(await this.database.read(hasGroupChanges))) return counted;
      counted += await this.database.writeWithoutWaking((sql) => foldErrorGroups(sql, changesAtOnce));
    }
    return counted;
  }
}
