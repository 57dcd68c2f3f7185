import { Button } from '@mantine/core';
import { counted, entriesOf, type ExportFormat, historyCsvHeader, historyLineOf } from '@spool/contracts';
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

const exportHistory = ({ threadId, queue }: ThreadKey, format: ExportFormat): Promise<boolean> =>
  exportFile({
    fileName: fileNameOf(threadId, format),
    selection: [threadId, queue],
    csvHeader: format === 'csv' ? historyCsvHeader : undefined,
    read: (signal) =>
      readWholeList(async (api, page, options) => {
        const history = await api.threads.history(threadId, { queue, ...page }, options);
        return { items: entriesOf(history), nextCursor: history.nextCursor };
      }, signal),
    lineOf: (entry) => historyLineOf(entry, format),
    describeCount: (count) => counted(count, 'entry', 'entries'),
  });

/** Downloads the whole history of a thread, also what the page has not loaded. */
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
