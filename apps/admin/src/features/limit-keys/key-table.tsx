import { counted, type LimitKeyPage, type LimitKeySort } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useMemo, useState } from 'react';
import { actionsColumn, ageColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { useHover } from '../../ui/tables/scroller.js';
import { RelativeTime } from '../../ui/time/time.js';
import { keyOfTask, limitKeyColumn } from '../addresses/limit-key-column.js';
import { queueColumn } from '../addresses/links.js';
import { KeyActions } from './key-actions.js';
import { countText, KeyCount, keyCounts, searchOf, type KeyRow } from './key-counts.js';
import { showKeyDetails } from './key-details.js';
import { KeyLimits, KeyPause } from './key-overrides.js';
import './key-table.css';

const OldestReady = ({ row }: { readonly row: KeyRow }) => {
  const time = <RelativeTime at={row.oldestReadyAt} isRough />;
  if (row.oldestReadyAt === null) return time;
  return (
    <Link to="/tasks" search={searchOf(row, 'ready')} className="key-count">
      {time}
    </Link>
  );
};

const overridesColumn: Column<KeyRow> = {
  name: 'Pause and limits',
  isHeaderHidden: true,
  hasOwnLine: true,
  cell: ({ queue, pause, limits }) =>
    (pause ?? limits) !== null && (
      <span className="key-overrides">
        {pause !== null && <KeyPause pause={pause} />}
        {limits !== null && <KeyLimits queue={queue} limits={limits} />}
      </span>
    ),
};

interface Layout {
  readonly hasQueues: boolean;
  readonly hasPaused: boolean;
  readonly sort: LimitKeySort | undefined;
}

const countsOnPhone = 4;

const columnsOf = ({ hasQueues, hasPaused, sort }: Layout): readonly Column<KeyRow>[] => {
  // A narrow table shows what the list is sorted by, and then what tells most about a key.
  const ranked = new Set([sort ?? 'ready', 'ready', 'failing', 'dead', hasPaused ? 'paused' : 'waiting']);
  const onPhone = [...ranked].slice(0, countsOnPhone);
  const visibilityOf = (name: LimitKeySort) => ({
    showsOnPhone: onPhone.includes(name),
    showsWhenNarrow: onPhone.includes(name) || name === 'running',
  });
  return [
    limitKeyColumn<KeyRow>(keyOfTask, { share: 260 }),
    ...(hasQueues ? [queueColumn<KeyRow>({ showsOnPhone: true, hasOwnLineOnPhone: true, share: 170 })] : []),
    ...keyCounts
      .filter(({ name }) => name !== 'paused' || hasPaused || sort === name)
      .map(({ name, label, meaning }): Column<KeyRow> => ({
        name: label,
        meaning,
        width: name === 'scheduled' ? 76 : 62,
        align: 'end',
        idOf: (row) => countText(row, name),
        cell: (row) => <KeyCount row={row} name={name} />,
        ...visibilityOf(name),
      })),
    ageColumn('Oldest ready', ({ oldestReadyAt }) => oldestReadyAt, {
      width: 88,
      cell: (row) => <OldestReady row={row} />,
      ...visibilityOf('wait'),
    }),
    actionsColumn(104, (row) => <KeyActions row={row} />),
    overridesColumn,
  ];
};

const rowKey = ({ queue, limitKey }: KeyRow): string => `${queue} ${limitKey}`;

/** Keeps the order of the rows while the pointer is over them, so that a click does not hit another key. */
const useSteadyOrder = (rows: readonly KeyRow[]) => {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [isHovered, setHovered] = useState(false);
  const [kept, setKept] = useState(rows);
  useHover(element, setHovered);
  if (!isHovered && kept !== rows) setKept(rows);
  const ordered = useMemo(() => {
    const positions = new Map(kept.map((row, index) => [rowKey(row), index]));
    const positionOf = (row: KeyRow): number => positions.get(rowKey(row)) ?? kept.length;
    return rows.toSorted((left, right) => positionOf(left) - positionOf(right));
  }, [rows, kept]);
  return [ordered, setElement] as const;
};

interface KeyTableProps extends Partial<Pick<Layout, 'hasQueues' | 'sort'>> {
  readonly page: LimitKeyPage;
}

/** Limit keys with their counts, their overrides and their actions. */
export const KeyTable = ({ page: { items, incompleteQueues }, hasQueues = false, sort }: KeyTableProps) => {
  const [rows, watchPointer] = useSteadyOrder(
    useMemo(
      () => items.map((item) => ({ ...item, isLowerBound: incompleteQueues.includes(item.queue) })),
      [items, incompleteQueues],
    ),
  );
  const hasPaused = items.some(({ counts }) => counts.paused > 0);
  const columns = useMemo(() => columnsOf({ hasQueues, hasPaused, sort }), [hasQueues, hasPaused, sort]);
  return (
    <div ref={watchPointer} className="key-table">
      <DataTable label="Limit keys" columns={columns} rows={rows} rowKey={rowKey} onOpen={showKeyDetails} />
    </div>
  );
};

/** The age of the counts. */
export const CountedAt = ({ page }: { readonly page: LimitKeyPage }) => (
  <span className="faint counted-at">
    Counted <RelativeTime at={page.countedAt} />
  </span>
);

const namedQueues = 3;

/** Says which queues are too large to count; nothing while all counts are exact. */
export const LowerBounds = ({ page: { incompleteQueues } }: { readonly page: LimitKeyPage }) => {
  if (incompleteQueues.length === 0) return null;
  const others = incompleteQueues.length - namedQueues;
  return (
    <p className="lower-bounds">
      Spool could not count all tasks of {incompleteQueues.slice(0, namedQueues).join(', ')}
      {others > 0 && ` and ${counted(others, 'other queue')}`}. Counts with a + are lower bounds, and keys may
      be missing.
    </p>
  );
};
