import { Button } from '@mantine/core';
import type { QueryOf } from '@spool/client';
import {
  counted,
  type DeadTask,
  type ExportFormat,
  limits,
  readExportEnd,
  redactionMark,
  routes,
} from '@spool/contracts';
import { IconChevronDown } from '@tabler/icons-react';
import { client, errorOf } from '../../api/client.js';
import { readWholeList } from '../../api/whole-list.js';
import { deadTaskQueryOf, type DlqSearch } from '../../features/addresses/search.js';
import { exportCsv, type CsvColumns } from '../../features/changes/file-export.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { shortTypeOf, shownHeadline } from '../../features/errors/error-text.js';
import { withBasePath } from '../../ui/base-path.js';
import { PopoverAction, PopoverList } from '../../ui/forms/popover-list.js';
import { serverNowMs } from '../../ui/time/clock.js';

type Filter = { readonly [Name in keyof QueryOf<typeof routes.getDeadTaskHistogram>]?: string | undefined };

/** The tasks of an export. */
interface Exported {
  readonly filter: Filter;
  readonly ids: readonly string[];
}

interface ExportMenuProps {
  readonly search: DlqSearch;
  /** The selected tasks. Without any, all that match the filter are exported. */
  readonly ids?: readonly string[];
  /** The accessible name, when the page has a second menu of exports. */
  readonly name?: string;
}

const formats: readonly { readonly format: ExportFormat; readonly label: string }[] = [
  { format: 'jsonl', label: 'JSON Lines, for a developer' },
  { format: 'csv', label: 'CSV, for a spreadsheet' },
];

const addressOf = (query: Readonly<Record<string, string | undefined>>): string => {
  const given = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value]],
  );
  return withBasePath(`${routes.exportDeadTasks.path}?${new URLSearchParams(given).toString()}`);
};

/**
 * Says how many tasks an export has, and throws if it has none. A failed download shows no reason, so this read also
 * tries the filter of selected tasks.
 */
const countExport = async (filter: Filter, ids: readonly string[]): Promise<string> => {
  if (ids.length > limits.exportIds)
    throw new Error(`Select ${limits.exportIds} tasks at most, or none to export all that match the filter.`);
  const { total, isExact } = await client.deadTasks.histogram(filter);
  if (total === 0 && isExact) throw new Error('No dead task matches the filter.');
  if (ids.length > 0) return counted(ids.length, 'selected task');
  return total === 0 ? 'the matching tasks' : `${isExact ? '' : 'at least '}${counted(total, 'task')}`;
};

/** The browser saves the response itself, so no part of it passes through the page. */
const download = async (format: ExportFormat, { filter, ids }: Exported): Promise<void> => {
  const tasks = await countExport(filter, ids);
  const href = addressOf({ ...filter, format, ids: ids.length === 0 ? undefined : ids.join(',') });
  Object.assign(document.createElement('a'), { href, download: '' }).click();
  showSuccess(
    `The download of ${tasks} has started. Any hidden values of payloads are missing, and read ${redactionMark}. To run the tasks elsewhere, use spool enqueue --tasks.`,
  );
};

const shortColumns: CsvColumns<DeadTask> = {
  Task: ({ id }) => id,
  Thread: ({ threadId }) => threadId,
  Queue: ({ queue }) => queue,
  Type: ({ type }) => type,
  'Died at': ({ diedAt }) => diedAt,
  Attempts: ({ attempt }) => attempt,
  Error: shownHeadline,
  'Root cause': ({ rootCause, error }) => shortTypeOf((rootCause ?? error).type ?? ''),
  'Error group': ({ group }) => group,
};

/** The list has no filter for ids, so selected tasks are picked from its pages until all are found. */
async function* readDeadTasks({ filter, ids }: Exported, signal: AbortSignal) {
  const missing = new Set(ids);
  let count = 0;
  const pages = readWholeList(
    (api, page, options) => api.deadTasks.list({ ...filter, ...page }, options),
    signal,
  );
  for await (const tasks of pages) {
    const wanted = ids.length === 0 ? tasks : tasks.filter(({ id }) => missing.delete(id));
    count += wanted.length;
    yield wanted;
    if (ids.length > 0 && missing.size === 0) return;
  }
  if (count === 0)
    throw new Error(
      ids.length === 0 ? 'No dead task matches the filter.' : 'The selected tasks are no longer dead.',
    );
}

const downloadShort = ({ filter, ids }: Exported): Promise<boolean> =>
  exportCsv({
    fileName: `dead-tasks${filter.queue === undefined ? '' : `-${filter.queue}`}-short.csv`,
    selection: [filter, ids],
    columns: shortColumns,
    read: (signal) => readDeadTasks({ filter, ids }, signal),
    total: ids.length === 0 ? undefined : ids.length,
    describeGaps: (count) =>
      count < ids.length
        ? `The file lacks ${counted(ids.length - count, 'selected task that is', 'selected tasks that are')} no longer dead.`
        : null,
  });

const choices = [
  ...formats.map(({ format, label }) => ({
    label,
    run: (tasks: Exported) => download(format, tasks),
  })),
  { label: 'Short CSV, without payloads and traces', run: downloadShort },
];

const runExport = async (
  save: (tasks: Exported) => Promise<unknown>,
  { search, ids = [] }: ExportMenuProps,
): Promise<void> => {
  try {
    const to = await readExportEnd(client.deadTasks, search, serverNowMs());
    await save({ filter: deadTaskQueryOf({ ...search, to }), ids });
  } catch (error) {
    showFailure('Nothing was exported', errorOf(error));
  }
};

/** Downloads the selected dead tasks, or all that match a filter. */
export const ExportMenu = (props: ExportMenuProps) => (
  <PopoverList
    renderButton={(onToggle) => (
      <Button
        variant="default"
        size="xs"
        aria-label={props.name}
        rightSection={<IconChevronDown size={14} aria-hidden />}
        onClick={onToggle}
      >
        {props.ids === undefined || props.ids.length === 0 ? 'Export' : 'Export selected'}
      </Button>
    )}
    renderList={(onClose) =>
      choices.map(({ label, run }) => (
        <PopoverAction
          key={label}
          onSelect={() => {
            onClose();
            void runExport(run, props);
          }}
        >
          {label}
        </PopoverAction>
      ))
    }
  />
);
