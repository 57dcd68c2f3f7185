/** The download before a deletion of dead tasks. After it, the page selects the ids of the file. */
import {
  asPreviewed,
  counted,
  exportedTask,
  formatCount,
  formatFilter,
  limits,
  type OperationPreview,
  parseFilter,
  redactionMark,
} from '@spool/contracts';
import { useState } from 'react';
import { client } from '../../api/client.js';
import type { NewOperation } from '../../api/operations.js';
import { exportFile } from '../../features/changes/file-export.js';
import { ActionButton } from '../../ui/buttons/buttons.js';

const listedTask = exportedTask.pick({ id: true, redacted: true });
type ListedTask = ReturnType<typeof listedTask.parse>;

/** The export takes a join only as a part of its search. */
const exportQueryOf = ({ joinId, q = '', ...filter }: NewOperation['filter']) => ({
  ...filter,
  q: formatFilter([...parseFilter(q), ...(joinId === undefined ? [] : [{ key: 'join', value: joinId }])]),
});

async function* linesOf(parts: AsyncIterable<string>): AsyncGenerator<string[]> {
  let rest = '';
  for await (const part of parts) {
    const lines = (rest + part).split('\n');
    rest = lines.pop() ?? '';
    yield lines;
  }
}

/**
 * Resolves to the tasks of the file that the browser has got, or to null if it has got none. A second download has only
 * tasks of the `earlier` file, as its preview does. Their ids may be too many for an address, so the page picks them.
 */
const download = async (
  operation: NewOperation,
  preview: OperationPreview,
  earlier: readonly ListedTask[] | undefined,
): Promise<ListedTask[] | null> => {
  const wanted = earlier && new Set(earlier.map(({ id }) => id));
  const { filter } = asPreviewed(operation, preview);
  const { total } = preview;
  const tasks: ListedTask[] = [];
  async function* read(signal: AbortSignal) {
    for await (const lines of linesOf(client.deadTasks.export(exportQueryOf(filter), { signal }))) {
      const kept = lines
        .map((line) => ({ line, task: listedTask.parse(JSON.parse(line)) }))
        .filter(({ task }) => wanted?.has(task.id) ?? true);
      tasks.push(...kept.map(({ task }) => task));
      yield kept.map(({ line }) => line);
    }
    // A gateway can end a broken response normally. If that happens between two lines, only the count shows it.
    if (tasks.length !== total)
      throw new Error(
        `The preview has ${counted(total, 'task')}, but ${formatCount(tasks.length)} arrived. The tasks have changed, or the connection broke.`,
      );
  }
  const hasStarted = await exportFile({
    fileName: `dead-tasks${filter.queue === undefined ? '' : `-${filter.queue}`}.jsonl`,
    selection: filter,
    csvHeader: undefined,
    lineOf: (line) => `${line}\n`,
    describeCount: (count) => counted(count, 'task'),
    read,
    total,
  });
  return hasStarted ? tasks : null;
};

/** The download of a selection. Its `operation` has the ids of the file, for as long as the selection stays the same. */
export const useDownload = (selected: NewOperation) => {
  const [file, setFile] = useState<{ readonly selection: string; readonly tasks: readonly ListedTask[] }>();
  const [isRunning, setRunning] = useState(false);
  const selection = JSON.stringify(selected);
  const tasks = file?.selection === selection ? file.tasks : undefined;
  const start = async (preview: OperationPreview): Promise<boolean> => {
    setRunning(true);
    const read = await download(selected, preview, tasks);
    if (read !== null) setFile({ selection, tasks: read });
    setRunning(false);
    return read !== null;
  };
  const ids = tasks?.map(({ id }) => id);
  const operation = ids === undefined ? selected : { ...selected, filter: { ...selected.filter, ids } };
  return { selected, operation, tasks, isRunning, start };
};

const refusalOf = ({ filter: { ids = [] } }: NewOperation, { total }: OperationPreview): string | null => {
  if (total === 0) return 'The filter matches no dead task.';
  if (total > limits.batchItems)
    return `This page downloads ${formatCount(limits.batchItems)} tasks at most. Narrow the filter. Or choose an end time, and use Export on the page Dead tasks before you delete.`;
  return ids.length > limits.exportIds ? `An export takes ${limits.exportIds} selected tasks at most.` : null;
};

const describeFile = (tasks: readonly ListedTask[]): string => {
  const redacted = tasks.filter((task) => task.redacted).length;
  const hidden =
    redacted === 0
      ? 'No value was redacted.'
      : `The file lacks the hidden values of ${counted(redacted, 'task')}, which read ${redactionMark}.`;
  return `The deletion takes only tasks of the file, which has ${counted(tasks.length, 'task')}. ${hidden} Check that your browser has saved the file.`;
};

interface DownloadActionProps {
  readonly download: ReturnType<typeof useDownload>;
  readonly preview: OperationPreview;
  readonly isOutdated: boolean;
  readonly onPreview: () => void;
}

export const DownloadAction = ({ download: state, preview, isOutdated, onPreview }: DownloadActionProps) => (
  <div className="bulk-action-start bulk-action-download">
    <ActionButton
      label="Download these tasks"
      isBusy={state.isRunning}
      disabledReason={isOutdated ? 'The preview is out of date.' : refusalOf(state.selected, preview)}
      onClick={() => void state.start(preview).then((hasStarted) => hasStarted || onPreview())}
    />
    <output>{state.tasks !== undefined && describeFile(state.tasks)}</output>
  </div>
);
