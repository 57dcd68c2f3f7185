import { Button } from '@mantine/core';
import {
  counted,
  coveredHistoryCsvHeader,
  describeHistoryQueues,
  entriesOf,
  type ExportFormat,
  historyLineOf,
  type HistorySummary,
} from '@spool/contracts';
import { IconChevronDown } from '@tabler/icons-react';
import type { ThreadKey } from '../../api/threads.js';
import { readWholeList } from '../../api/whole-list.js';
import { exportFile } from '../../features/changes/file-export.js';
import { PopoverAction, PopoverList } from '../../ui/forms/popover-list.js';

const formats: readonly { readonly format: ExportFormat; readonly label: string }[] = [
  { format: 'csv', label: 'CSV, for a spreadsheet' },
  { format: 'jsonl', label: 'JSON Lines, for a developer' },
];

/** A thread id can have characters that a file system refuses, and can be longer than the name of a file. */
const fileNameOf = (threadId: string, format: ExportFormat): string =>
  `history-${threadId.slice(0, 60).replaceAll(/[^\p{L}\p{N}_.-]+/gu, '-')}.${format}`;

const exportHistory = ({ threadId, queue }: ThreadKey, format: ExportFormat): Promise<boolean> => {
  let summary: HistorySummary | undefined;
  return exportFile({
    fileName: fileNameOf(threadId, format),
    selection: [threadId, queue],
    csvHeader: format === 'csv' ? coveredHistoryCsvHeader : undefined,
    read: (signal) =>
      readWholeList(async (api, page, options) => {
        const history = await api.threads.history(threadId, { queue, summary: true, ...page }, options);
        summary ??= history.summary;
        return { items: entriesOf(history), nextCursor: history.nextCursor };
      }, signal),
    lineOf: (entry) => historyLineOf(entry, format, summary),
    describeCount: (count) =>
      counted(count, 'entry', 'entries') +
      (summary === undefined ? '' : ` of ${describeHistoryQueues(summary)}`),
  });
};

/** Downloads all entries of a thread's history, also those that the page has not loaded. */
export const HistoryExport = ({ thread }: { readonly thread: ThreadKey }) => (
  <PopoverList
    renderButton={(onToggle) => (
      <Button
        variant="default"
        size="compact-xs"
        rightSection={<IconChevronDown size={14} aria-hidden />}
        onClick={onToggle}
      >
        Export
      </Button>
    )}
    renderList={(onClose) =>
      formats.map(({ format, label }) => (
        <PopoverAction
          key={format}
          onSelect={() => {
            onClose();
            void exportHistory(thread, format);
          }}
        >
          {label}
        </PopoverAction>
      ))
    }
  />
);
