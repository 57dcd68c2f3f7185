import { Button } from '@mantine/core';
import type { QueryOf } from '@spool/client';
import { limits, routes, type ExportFormat } from '@spool/contracts';
import { IconChevronDown } from '@tabler/icons-react';
import { client, errorOf } from '../../api/client.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { PopoverAction, PopoverList } from '../../ui/forms/popover-list.js';

type Filter = { readonly [Name in keyof QueryOf<typeof routes.getDeadTaskHistogram>]?: string | undefined };

interface ExportMenuProps {
  readonly filter: Filter;
  /** The selected tasks. Without any, all that match the filter are exported. */
  readonly ids?: readonly string[] | undefined;
}

const formats: readonly { readonly format: ExportFormat; readonly label: string }[] = [
  { format: 'jsonl', label: 'JSON Lines, for a developer' },
  { format: 'csv', label: 'CSV, for a spreadsheet' },
];

const addressOf = (query: Readonly<Record<string, string | undefined>>): string => {
  const given = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value]],
  );
  return `${routes.exportDeadTasks.path}?${new URLSearchParams(given).toString()}`;
};

/** A failed download shows no reason, so a list with the same filter is read first. Throws if there is nothing to export. */
const checkExport = async (filter: Filter, ids: readonly string[]): Promise<void> => {
  if (ids.length > limits.exportIds)
    throw new Error(`Select ${limits.exportIds} tasks at most, or none to export all that match the filter.`);
  const { items, nextCursor } = await client.deadTasks.list({ ...filter, limit: 1 });
  if (items.length === 0 && nextCursor === null) throw new Error('No dead task matches the filter.');
};

/** The browser saves the response itself, so no part of it passes through the page. */
const download = async (format: ExportFormat, { filter, ids = [] }: ExportMenuProps): Promise<void> => {
  try {
    await checkExport(filter, ids);
    const href = addressOf({ ...filter, format, ids: ids.length === 0 ? undefined : ids.join(',') });
    Object.assign(document.createElement('a'), { href, download: '' }).click();
    showSuccess('The download has started. To run its tasks elsewhere, use spool enqueue --tasks.');
  } catch (error) {
    showFailure('Nothing was exported', errorOf(error));
  }
};

/** Downloads the selected dead tasks, or all that match a filter, with their payloads, errors and attempts. */
export const ExportMenu = (props: ExportMenuProps) => (
  <PopoverList
    renderButton={(onToggle) => (
      <Button
        variant="default"
        size="xs"
        rightSection={<IconChevronDown size={14} aria-hidden />}
        onClick={onToggle}
      >
        {props.ids === undefined || props.ids.length === 0 ? 'Export' : 'Export selected'}
      </Button>
    )}
    renderList={(onClose) =>
      formats.map(({ format, label }) => (
        <PopoverAction
          key={format}
          onSelect={() => {
            onClose();
            void download(format, props);
          }}
        >
          {label}
        </PopoverAction>
      ))
    }
  />
);
