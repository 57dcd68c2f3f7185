import { Skeleton } from '@mantine/core';
import { useMediaQuery } from '@mantine/hooks';
import {
  flexRender,
  tableFeatures,
  useTable,
  type ColumnDef,
  type Row as TableRow,
} from '@tanstack/react-table';
import { useVirtualizer } from '@tanstack/react-virtual';
import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type MouseEvent,
  type ReactNode,
} from 'react';
import { useKeyCommands, type KeyCommand } from '../keys.js';
import { useIsInPanel } from '../page/page.js';
import { Term } from '../text/term.js';
import { Count } from '../text/text.js';
import { RelativeTime } from '../time/time.js';
import { useScroller } from './scroller.js';
import type { Selection } from './selection.js';
import './table.css';

/** A column of a table. Widths are in pixels, and depend on no content but the length of ids. */
export interface Column<Row> {
  readonly name: string;
  /** Explains a name that a newcomer would have to guess. */
  readonly meaning?: string;
  readonly cell: (row: Row) => ReactNode;
  /** Columns without a width share the remaining width. */
  readonly width?: number;
  /** The id in a cell. The column grows to fit the longest, because a failover or a restore makes ids 15 digits long. */
  readonly idOf?: (row: Row) => string | null | undefined;
  /** The room for what a cell shows before its id. */
  readonly widthBeforeId?: number;
  readonly align?: 'end';
  /** Whether the column is shown in a table as narrow as a phone; true by default. */
  readonly showsOnPhone?: boolean;
  /** Whether the column is shown in a narrow table, such as beside a panel; as on a phone by default. */
  readonly showsWhenNarrow?: boolean;
  readonly isHeaderHidden?: boolean;
  /** Whether a cell can have a second line. The rows are then higher at every width, so that a panel moves none. */
  readonly hasTwoLines?: boolean;
}

/** Fits the longest relative time, `23 h 59 min ago`, in one line. */
const timeWidth = 114;
const countWidth = 84;

/** A column of relative times. */
export const timeColumn = <Row,>(
  name: string,
  at: (row: Row) => string | null | undefined,
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name,
  width: timeWidth,
  align: 'end',
  cell: (row) => <RelativeTime at={at(row)} />,
  ...options,
});

/** A column of counts; zero is dimmed. */
export const countColumn = <Row,>(
  name: string,
  count: (row: Row) => number,
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name,
  width: countWidth,
  align: 'end',
  cell: (row) => <Count count={count(row)} />,
  ...options,
});

/** A column of buttons or links, whose heading is for screen readers only. */
export const actionsColumn = <Row,>(
  width: number,
  cell: Column<Row>['cell'],
  options: Partial<Column<Row>> = {},
): Column<Row> => ({ name: 'Actions', width, align: 'end', isHeaderHidden: true, cell, ...options });

const minFlexibleWidth = 120;
const checkboxWidth = 32;
const maxPhoneWidth = 116;

const isOnPhone = <Row,>({ showsOnPhone = true }: Column<Row>): boolean => showsOnPhone;
const isWhenNarrow = <Row,>(column: Column<Row>): boolean => column.showsWhenNarrow ?? isOnPhone(column);

/** A digit is 7.2 pixels wide, and some browsers round that up. */
const digitWidth = 7.5;
const cellPadding = 12;

/** The width that shows every id of a column whole; 0 without ids. */
const idsWidthOf = <Row,>({ idOf, widthBeforeId = 0 }: Column<Row>, rows: readonly Row[]): number => {
  if (idOf === undefined) return 0;
  const digits = rows.reduce((most, row) => Math.max(most, idOf(row)?.length ?? 0), 0);
  return digits === 0 ? 0 : Math.ceil(widthBeforeId + digits * digitWidth + cellPadding);
};

const track = <Row,>({ width }: Column<Row>, idsWidth: number): string =>
  width === undefined
    ? `minmax(${Math.max(minFlexibleWidth, idsWidth)}px, 1fr)`
    : `${Math.max(width, idsWidth)}px`;

/** Text is truncated on a phone. Ids are not, and neither are buttons, whose columns have a hidden header. */
const phoneTrack = <Row,>({ isHeaderHidden, width }: Column<Row>, idsWidth: number): string => {
  if (width === undefined) return `minmax(${idsWidth}px, 1fr)`;
  return isHeaderHidden === true
    ? `${width}px`
    : `minmax(${idsWidth}px, ${Math.min(width, maxPhoneWidth)}px)`;
};

/** The grid of a table's rows at each width, as CSS variables. */
const gridVariables = <Row,>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  hasSelection: boolean,
) => {
  const first = hasSelection ? [`${checkboxWidth}px`] : [];
  const idsWidths = new Map(columns.map((column) => [column, idsWidthOf(column, rows)]));
  const join = (shown: readonly Column<Row>[], trackOf: typeof track) =>
    [...first, ...shown.map((column) => trackOf(column, idsWidths.get(column) ?? 0))].join(' ');
  return {
    '--grid-wide': join(columns, track),
    '--grid-narrow': join(columns.filter(isWhenNarrow), track),
    '--grid-phone': join(columns.filter(isOnPhone), phoneTrack),
  };
};

/** The classes of a column's cells. */
const cellClasses = <Row,>(column: Column<Row>): string =>
  [
    'cell',
    column.align === 'end' && 'cell-end',
    !isOnPhone(column) && 'cell-not-on-phone',
    !isWhenNarrow(column) && 'cell-not-when-narrow',
  ]
    .filter((name) => name !== false)
    .join(' ');

/** The data of a table, and the actions on its rows. */
export interface DataTableProps<Row> {
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly rowKey: (row: Row) => string;
  readonly selection?: Selection | undefined;
  /** Names a row for its tick box, where the key would say nothing. */
  readonly rowName?: ((row: Row) => string) | undefined;
  readonly openKey?: string | undefined;
  readonly onOpen?: ((row: Row) => void) | undefined;
  /** The keys of rows that have left the list and are still shown. */
  readonly removed?: ReadonlySet<string> | undefined;
  readonly onVisible?: ((first: number, last: number) => void) | undefined;
}

const rowHeightPx = 32;
const twoLineRowHeightPx = 42;
const phoneRowHeightPx = 44;
/** The line above a list, and its headings. */
const stickyHeightPx = 58;
const overscanRows = 12;

/** The distance of the rows from the top of the scrolling element. The overscan covers small errors. */
const useScrollMargin = (scroller: HTMLElement | null, rowCount: number) => {
  const body = useRef<HTMLTableSectionElement>(null);
  const [margin, setMargin] = useState(0);
  useLayoutEffect(() => {
    if (scroller === null || body.current === null || rowCount === 0) return;
    const above = body.current.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    setMargin(Math.round(above + scroller.scrollTop));
  }, [scroller, rowCount]);
  return { body, margin };
};

/** Computes the rows on the screen and their height, and reports them to `onVisible`. */
const useVisibleRows = <Row,>({ rows: { length: rowCount }, columns, onVisible }: DataTableProps<Row>) => {
  const scroller = useScroller();
  const isPhone = useMediaQuery('(max-width: 640px)') ?? false;
  const deskHeight = columns.some(({ hasTwoLines }) => hasTwoLines) ? twoLineRowHeightPx : rowHeightPx;
  const rowHeight = isPhone ? phoneRowHeightPx : deskHeight;
  const { body, margin } = useScrollMargin(scroller, rowCount);
  // oxlint-disable-next-line react/incompatible-library -- the React Compiler is not in use
  const virtualizer = useVirtualizer({
    count: rowCount,
    getScrollElement: () => scroller,
    estimateSize: () => rowHeight,
    overscan: overscanRows,
    scrollMargin: margin,
    scrollPaddingStart: stickyHeightPx,
    useFlushSync: false,
  });
  useEffect(() => virtualizer.measure(), [virtualizer, rowHeight]);
  const items = virtualizer.getVirtualItems();
  const first = items[0]?.index ?? 0;
  const count = items.length;
  useEffect(() => onVisible?.(first, first + count), [onVisible, first, count]);
  const totalHeight = virtualizer.getTotalSize();
  return { body, rowHeight, totalHeight, shown: { first, count }, scrollTo: virtualizer.scrollToIndex };
};

/** Columns, headings and cells only: the server sorts and pages. */
const features = tableFeatures({});

interface IndexedRow<Row> {
  readonly row: Row;
  readonly index: number;
}

/** Models the rows on the screen only, so that the cost does not depend on the length of the list. */
const useTableModel = <Row,>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  { first, count }: { readonly first: number; readonly count: number },
) => {
  const data = useMemo(
    () =>
      rows
        .slice(first, first + count)
        .map((row, offset): IndexedRow<Row> => ({ row, index: first + offset })),
    [rows, first, count],
  );
  const definitions = useMemo(
    () =>
      columns.map((column): ColumnDef<typeof features, IndexedRow<Row>> => ({
        id: column.name,
        header: column.name,
        cell: ({ row }) => column.cell(row.original.row),
      })),
    [columns],
  );
  return useTable({ features, columns: definitions, data });
};

const isOnRow = (): boolean => Boolean(document.activeElement?.closest('.table-row'));

/** The keys of a table: `j` and `k` move, `x` selects, Enter opens. While a row is open, moving opens the next one. */
const useRowKeys = <Row,>(table: DataTableProps<Row>, scrollTo: (index: number) => void) => {
  const { rows, rowKey, selection, openKey, onOpen } = table;
  const [current, setCurrent] = useState(0);
  const [focusIndex, setFocusIndex] = useState<number | null>(null);
  const last = rows.length - 1;
  const at = Math.min(current, Math.max(last, 0));
  const row = rows[at];
  const move = (to: number): void => {
    const index = Math.max(0, Math.min(to, last));
    const next = rows[index];
    if (next === undefined) return;
    scrollTo(index);
    setCurrent(index);
    setFocusIndex(index);
    if (openKey !== undefined) onOpen?.(next);
  };
  const commands: KeyCommand[] = [
    { keys: 'j', description: 'Next row', run: () => move(isOnRow() || openKey !== undefined ? at + 1 : at) },
    { keys: 'k', description: 'Previous row', run: () => move(at - 1) },
  ];
  if (selection !== undefined && row !== undefined) {
    const key = rowKey(row);
    commands.push(
      { keys: 'x', description: 'Select or deselect the row', run: () => selection.toggle(key, false) },
      { keys: 'X', description: 'Select or deselect a range', run: () => selection.toggle(key, true) },
    );
  }
  if (onOpen !== undefined && row !== undefined) {
    commands.push({ keys: 'Enter', description: 'Open the row', run: () => onOpen(row) });
  }
  // Beside a panel, the keys stay with the list that opened it.
  useKeyCommands('List', useIsInPanel() ? [] : commands);
  return {
    current: at,
    onFocus: (index: number): void => {
      setCurrent(index);
      setFocusIndex(null);
    },
    /** Whether a row takes the focus when it is mounted. */
    takesFocus: (index: number): boolean => index === focusIndex,
  };
};

const SelectAllCell = <Row,>(props: DataTableProps<Row> & { selection: Selection }) => {
  const { rows, rowKey, removed, selection } = props;
  const hasSome = selection.keys.length > 0;
  const hasAll = hasSome && rows.map(rowKey).every((key) => selection.has(key) || removed?.has(key));
  return (
    <th scope="col" className="cell cell-choice">
      <input
        type="checkbox"
        aria-label="Select all loaded"
        checked={hasAll}
        ref={(box) => {
          if (box !== null) box.indeterminate = hasSome && !hasAll;
        }}
        onChange={(event) => selection.setAll(rows.map(rowKey), event.currentTarget.checked)}
      />
    </th>
  );
};

interface SelectCellProps {
  readonly rowId: string;
  readonly name: string;
  readonly selection: Selection;
}

const SelectCell = ({ rowId, name, selection }: SelectCellProps) => (
  <td className="cell cell-choice">
    <input
      type="checkbox"
      tabIndex={-1}
      aria-label={`Select ${name}`}
      checked={selection.has(rowId)}
      // The browser would select the text between the two rows.
      onMouseDown={(event) => event.shiftKey && event.preventDefault()}
      onChange={({ nativeEvent }) =>
        selection.toggle(rowId, 'shiftKey' in nativeEvent && nativeEvent.shiftKey === true)
      }
    />
  </td>
);

interface BodyRowProps<Row> {
  readonly table: DataTableProps<Row>;
  readonly model: TableRow<typeof features, IndexedRow<Row>>;
  readonly rowHeight: number;
  readonly keys: ReturnType<typeof useRowKeys>;
}

const headRows = 1;
const pressable = 'a, button, input, label, summary';

/** React also reports the clicks in a dialog that a control of the row has opened. */
const isOnControl = ({ target, currentTarget }: MouseEvent): boolean =>
  target instanceof Element && (target.closest(pressable) !== null || !currentTarget.contains(target));

const hasSelectedText = (): boolean => (window.getSelection()?.toString() ?? '') !== '';

/** One row. A click opens it, unless it is on a control. */
const BodyRow = <Row,>({ table, model, rowHeight, keys }: BodyRowProps<Row>) => {
  const { columns, rowKey, selection, openKey, onOpen, removed } = table;
  const { row, index } = model.original;
  const key = rowKey(row);
  const takesFocus = keys.takesFocus(index);
  const element = useRef<HTMLTableRowElement>(null);
  useEffect(() => {
    if (takesFocus) element.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  return (
    <tr
      ref={element}
      className="table-row"
      tabIndex={index === keys.current ? 0 : -1}
      aria-rowindex={index + 1 + headRows}
      aria-selected={selection?.has(key)}
      data-open={key === openKey}
      data-removed={removed?.has(key) ?? false}
      data-opens={onOpen !== undefined}
      style={{ height: rowHeight, transform: `translateY(${index * rowHeight}px)` }}
      onFocus={() => keys.onFocus(index)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || event.target !== event.currentTarget) return;
        event.preventDefault();
        onOpen?.(row);
      }}
      onClick={(event) => {
        if (!isOnControl(event) && !hasSelectedText()) onOpen?.(row);
      }}
    >
      {selection !== undefined && (
        <SelectCell rowId={key} name={table.rowName?.(row) ?? key} selection={selection} />
      )}
      {model.getAllCells().map((cell, position) => {
        const column = columns[position];
        return (
          column !== undefined && (
            <td className={cellClasses(column)} key={cell.id}>
              {flexRender(cell.column.columnDef.cell, cell.getContext())}
            </td>
          )
        );
      })}
    </tr>
  );
};

/**
 * A table with rows of one height. Only the rows on the screen are in the document. The columns keep their widths, so
 * that nothing shifts while rows are added and removed.
 */
export const DataTable = <Row,>(props: DataTableProps<Row>) => {
  const { label, columns, rows, rowKey, selection } = props;
  const { body, rowHeight, totalHeight, shown, scrollTo } = useVisibleRows(props);
  const table = useTableModel(columns, rows, shown);
  const keys = useRowKeys(props, scrollTo);
  const hasSelection = selection !== undefined;
  const grid = useMemo(() => gridVariables(columns, rows, hasSelection), [columns, rows, hasSelection]);
  return (
    <table
      className="data-table"
      aria-label={label}
      aria-rowcount={rows.length + headRows}
      style={grid as CSSProperties}
    >
      <thead>
        <tr className="table-head" aria-rowindex={headRows}>
          {selection !== undefined && <SelectAllCell {...props} selection={selection} />}
          {columns.map((column) => (
            <th scope="col" className={cellClasses(column)} key={column.name}>
              <span className={column.isHeaderHidden === true ? 'screen-reader-only' : undefined}>
                {column.meaning === undefined ? (
                  column.name
                ) : (
                  <Term meaning={column.meaning}>{column.name}</Term>
                )}
              </span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody ref={body} className="table-body" style={{ height: totalHeight }}>
        {table.getRowModel().rows.map((model) => (
          <BodyRow
            key={rowKey(model.original.row)}
            table={props}
            model={model}
            rowHeight={rowHeight}
            keys={keys}
          />
        ))}
      </tbody>
    </table>
  );
};

const skeletonRows = 12;
const skeletonWidths = [72, 48, 60, 84, 54, 66];

interface RowSkeletonsProps<Row> {
  readonly columns: readonly Column<Row>[];
  readonly hasSelection: boolean;
}

/** The placeholder of a table that is loading, with the same grid. */
export const RowSkeletons = <Row,>({ columns, hasSelection }: RowSkeletonsProps<Row>) => (
  <output
    className="data-table"
    aria-label="Loading"
    style={gridVariables(columns, [], hasSelection) as CSSProperties}
  >
    <span className="table-head" />
    {Array.from({ length: skeletonRows }, (_, row) => (
      <span className="table-row" key={row}>
        {hasSelection && <span className="cell" />}
        {columns.map((column, index) => (
          <span className={cellClasses(column)} key={column.name}>
            <Skeleton height={10} width={`${skeletonWidths[(row + index) % skeletonWidths.length] ?? 60}%`} />
          </span>
        ))}
      </span>
    ))}
  </output>
);
