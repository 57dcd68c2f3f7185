/** Downloads a list as a file. A toast shows the progress, so the export outlives its page. */
import { Button } from '@mantine/core';
import { notifications } from '@mantine/notifications';
import { counted, formatCount, markedCsvLine } from '@spool/contracts';
import { errorOf } from '../../api/client.js';
import { announce } from '../../ui/announcements.js';
import { showFailure, showSuccess } from './toasts.js';

/** The columns of a file: each heading with the value of its cells. */
export type CsvColumns<Row> = Readonly<Record<string, (row: Row) => string | number | null | undefined>>;

interface FileExport<Row> {
  readonly fileName: string;
  /** Tells apart two exports with the same name of a file. */
  readonly selection?: unknown;
  /** The first line of a CSV file. A file without it has JSON Lines. */
  readonly csvHeader: string | undefined;
  readonly lineOf: (row: Row) => string;
  /** Words a number of rows, such as "3 tasks". */
  readonly describeCount: (count: number) => string;
  /** Yields the rows page by page. If it throws, the browser gets no file. */
  readonly read: (signal: AbortSignal) => AsyncIterable<readonly Row[]>;
  /** The expected number of rows, if it is known. */
  readonly total?: number | undefined;
  /** Says what the file lacks; null if it lacks nothing. */
  readonly describeGaps?: (count: number) => string | null;
}

/** Hands a file to the browser's downloads. A page cannot learn whether the browser has saved it. */
export const saveFile = (name: string, content: Blob): void => {
  const url = URL.createObjectURL(content);
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  URL.revokeObjectURL(url);
};

const progressOf = <Row,>(count: number, { total, describeCount }: FileExport<Row>, onCancel: () => void) => (
  <span className="undo-toast">
    <span>
      Exporting:{' '}
      {total === undefined ? describeCount(count) : `${formatCount(count)} of ${describeCount(total)}`}
    </span>
    <Button size="compact-xs" variant="default" onClick={onCancel}>
      Cancel the export
    </Button>
  </span>
);

/** The exports in progress, so that a double click starts only one. */
const running = new Set<string>();

/**
 * Reads all rows, hands the file to the browser, and resolves to whether it has. It keeps only the lines of each page, in a blob
 * outside the page's heap.
 */
export const exportFile = async <Row,>(request: FileExport<Row>): Promise<boolean> => {
  const { fileName, selection, csvHeader, lineOf, describeCount, read, describeGaps } = request;
  const key = JSON.stringify([fileName, selection]);
  if (running.has(key)) return false;
  running.add(key);
  const controller = new AbortController();
  const cancel = () => controller.abort();
  const id = notifications.show({
    message: progressOf(0, request, cancel),
    // An alert would interrupt a screen reader at every page.
    role: 'group',
    'aria-label': `Export of ${fileName}`,
    autoClose: false,
    withCloseButton: false,
    withBorder: true,
  });
  announce('The export has begun.');
  // Excel needs the byte order mark to read the file as UTF-8.
  const parts = csvHeader === undefined ? [] : [new Blob([`\ufeff${csvHeader}`])];
  let count = 0;
  try {
    for await (const rows of read(controller.signal)) {
      parts.push(new Blob([rows.map(lineOf).join('')]));
      count += rows.length;
      notifications.update({ id, message: progressOf(count, request, cancel) });
    }
    controller.signal.throwIfAborted();
    saveFile(
      fileName,
      new Blob(parts, { type: csvHeader === undefined ? 'application/x-ndjson' : 'text/csv' }),
    );
    const started = `The download of ${describeCount(count)} has started`;
    const gaps = describeGaps?.(count) ?? null;
    if (gaps === null) showSuccess(`${started}.`);
    else showFailure(`${started}, with gaps`, new Error(gaps));
    return true;
  } catch (error) {
    if (controller.signal.aborted) showSuccess('The export was cancelled, and nothing was saved.');
    else showFailure('Nothing was exported', errorOf(error));
    return false;
  } finally {
    notifications.hide(id);
    running.delete(key);
  }
};

interface CsvExport<Row> extends Omit<FileExport<Row>, 'csvHeader' | 'lineOf' | 'describeCount'> {
  readonly columns: CsvColumns<Row>;
}

/** Downloads a list of tasks as a CSV file for people. */
export const exportCsv = <Row,>({ columns, ...request }: CsvExport<Row>): Promise<boolean> =>
  exportFile({
    ...request,
    csvHeader: markedCsvLine(Object.keys(columns)),
    lineOf: (row) => markedCsvLine(Object.values(columns).map((cell) => cell(row))),
    describeCount: (count) => counted(count, 'task'),
  });
