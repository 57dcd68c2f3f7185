import type { Operation, OperationOutcome, OperationTask } from '@spool/contracts';
import { readWholeList } from '../../api/whole-list.js';
import { exportCsv, type CsvColumns } from '../../features/changes/file-export.js';
import { shortTypeOf } from '../../features/errors/error-text.js';
import { firstOutcomes, presentOutcomeOf } from './task-outcomes.js';

/** The service reads the errors of the tasks only on request. */
const headers = { Prefer: 'return=representation' };

const columns: CsvColumns<OperationTask> = {
  Thread: ({ threadId }) => threadId,
  Queue: ({ queue }) => queue,
  Type: ({ type }) => type,
  'Present outcome': (task) => presentOutcomeOf(task)?.label ?? 'unknown',
  'Original error': ({ error }) => error?.headline,
  'Root cause': ({ error }) => shortTypeOf(error?.type ?? ''),
  'Dead task': ({ id }) => id,
  'Restarted as': ({ newId }) => newId,
  'Latest task': ({ current }) => current?.id,
  'First outcome': ({ outcome }) => firstOutcomes[outcome].label,
};

/** Saves the tasks of a restart as CSV: all of them, or only those whose first run after the restart had this outcome. */
export const exportRestart = (
  { id, total }: Operation,
  outcome: OperationOutcome | undefined,
): Promise<boolean> => {
  async function* read(signal: AbortSignal) {
    let count = 0;
    const pages = readWholeList(
      (api, page, options) => api.operations.tasks(id, { outcome, ...page }, { ...options, headers }),
      signal,
    );
    for await (const tasks of pages) {
      count += tasks.length;
      yield tasks;
    }
    // The retention deletes the tasks of an old operation before the operation itself.
    if (outcome === undefined && count < total)
      throw new Error('Spool no longer lists all tasks of the operation.');
    if (count === 0) throw new Error('No task matches the filter.');
  }
  return exportCsv({
    fileName: `restart-${id}${outcome === undefined ? '' : `-first-${outcome}`}.csv`,
    columns,
    read,
    total: outcome === undefined ? total : undefined,
  });
};
