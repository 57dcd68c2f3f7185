import type { ReactNode } from 'react';
import { Name, NameList } from '../text/name.js';
import { Count, Dash } from '../text/text.js';
import { RelativeTime } from '../time/time.js';

/** A column of a table. Widths are in pixels. */
export interface Column<Row> {
  readonly name: string;
  /** Explains a name that a newcomer would have to guess. */
  readonly meaning?: string;
  readonly cell: (row: Row) => ReactNode;
  /** Columns without a width share the remaining width. */
  readonly width?: number;
  /** The width that a column of text wishes for, when it shares the remaining width. */
  readonly wishedWidth?: number;
  /** The names in a cell. They are each other's neighbours, and the column wishes for the width of the longest. */
  readonly namesOf?: (row: Row) => readonly (string | null | undefined)[];
  /** The part of the remaining width that a column of names gets when there is too little for all; 200 by default. */
  readonly share?: number;
  /** The room for what a cell shows beside its name. */
  readonly widthBesideName?: number;
  /** The id in a cell. The column grows to fit the longest, because a failover or a restore makes ids 15 digits long. */
  readonly idOf?: (row: Row) => string | null | undefined;
  /** The room for what a cell shows before its id. */
  readonly widthBeforeId?: number;
  readonly align?: 'end';
  /** The width on a phone, if a phone hides a part of the cells. */
  readonly phoneWidth?: number;
  /** Whether the column is shown in a table as narrow as a phone; true by default. */
  readonly showsOnPhone?: boolean;
  /** Whether the column is shown in a narrow table, such as beside a panel; as on a phone by default. */
  readonly showsWhenNarrow?: boolean;
  readonly isHeaderHidden?: boolean;
  /** Whether the text changes with the clock. It is then no part of the row's name, which would be read out again. */
  readonly isTicking?: boolean;
  /** Whether a cell can have a second line. The rows are then higher at every width, so that a panel moves none. */
  readonly hasTwoLines?: boolean;
  /** Whether a phone gives the cell the whole width: above the other cells if it is the first or follows it, and else below them. */
  readonly hasOwnLineOnPhone?: boolean;
  /** Whether the cell has the whole width below the other cells, at every width. */
  readonly hasOwnLine?: boolean;
}

/** Fits the longest relative time, `23 h 59 min ago`, in one line. */
const timeWidth = 114;
/** Fits `59 min ago`. */
export const ageWidth = 84;
const countWidth = 84;

/** A column of relative times. */
export const timeColumn = <Row,>(
  name: string,
  at: (row: Row) => string | null | undefined,
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name,
  width: timeWidth,
  isTicking: true,
  align: 'end',
  cell: (row) => <RelativeTime at={at(row)} />,
  ...options,
});

/** A narrower column of relative times in one unit, for a list whose names and errors need the room. */
export const ageColumn = <Row,>(
  name: string,
  at: (row: Row) => string | null | undefined,
  options: Partial<Column<Row>> = {},
): Column<Row> =>
  timeColumn(name, at, { width: ageWidth, cell: (row) => <RelativeTime at={at(row)} isRough />, ...options });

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

/** A column of names, such as workers; a dash for none. */
export const nameColumn = <Row,>(
  name: string,
  nameOf: (row: Row) => string | null | undefined,
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name,
  namesOf: (row) => [nameOf(row)],
  cell: (row) => {
    const text = nameOf(row);
    return typeof text === 'string' ? <Name text={text} /> : <Dash />;
  },
  ...options,
});

/** A column of the types of tasks. */
export const typeColumnOf = <Row,>(
  typeOf: (row: Row) => string | null | undefined,
  options: Partial<Column<Row>> = {},
): Column<Row> =>
  nameColumn('Type', typeOf, {
    cell: (row) => {
      const text = typeOf(row);
      return typeof text === 'string' ? <Name text={text} isType /> : <Dash />;
    },
    ...options,
  });

/** A column with several names in each cell, such as the queues of an API key. */
export const nameListColumn = <Row,>(
  name: string,
  namesOf: (row: Row) => readonly string[],
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name,
  namesOf,
  wishedWidth: 240,
  showsOnPhone: false,
  cell: (row) => (namesOf(row).length === 0 ? <Dash /> : <NameList names={namesOf(row)} />),
  ...options,
});
