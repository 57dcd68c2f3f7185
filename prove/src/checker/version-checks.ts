import type { Finding } from '../history.js';

/** A start of a handler, which writes a version of a record to the other system. */
export interface Sync {
  readonly taskId: string;
  /** Tokens grow within a thread, so they give the order of the starts. */
  readonly token: bigint;
  readonly version: number;
}

/** A record whose edits go through an outbox, with versions from 1 on. */
export interface SyncedRecord {
  readonly threadId: string;
  readonly lastVersion: number;
  readonly syncs: readonly Sync[];
}

/** Checks that no version follows a newer one, that no version has two tasks, and that the last version completes. */
export const checkVersions = (
  { threadId, lastVersion, syncs }: SyncedRecord,
  completedIds: ReadonlySet<string>,
): Finding[] => {
  const ordered = syncs.toSorted((left, right) => Number(left.token - right.token));
  const texts = ordered.flatMap(({ taskId, version }, index) => {
    const before = ordered[index - 1];
    if (before === undefined || version > before.version) return [];
    if (version < before.version) return `got version ${version} after version ${before.version}`;
    return taskId === before.taskId ? [] : `got version ${version} from tasks ${before.taskId} and ${taskId}`;
  });
  const last = ordered.at(-1);
  if (last?.version !== lastVersion)
    texts.push(`ends with version ${last?.version ?? 0} instead of ${lastVersion}`);
  else if (!completedIds.has(last.taskId)) texts.push(`never completed its last task ${last.taskId}`);
  return texts.map((text) => ({ rule: 'versions', text: `${threadId} ${text}` }));
};
