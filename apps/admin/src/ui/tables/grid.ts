/** Lays out the columns of a table at each width, as a CSS grid. */
import type { Column } from './columns.js';

/** The width that each column of names wishes for, by the name of the column. */
export type NameWidths = Readonly<Record<string, number>>;

const checkboxWidth = 32;
const maxPhoneWidth = 116;
const cellPadding = 12;
/** A character of an id is 7.2 pixels wide, and some browsers round that up. */
const characterWidth = 7.5;

const textWidth = 200;
/** A table that has less room for a column scrolls sideways, except on a phone. */
const minFlexibleWidth = 120;
/** A column of short names leaves some room for longer ones that arrive later. */
const minNameWidth = 104;
/** One very long name must not take the room of the other columns. */
const maxNameWidth = 420;

const isOnPhone = <Row>({ showsOnPhone = true }: Column<Row>): boolean => showsOnPhone;
const isWhenNarrow = <Row>(column: Column<Row>): boolean => column.showsWhenNarrow ?? isOnPhone(column);
const isOnOwnLine = <Row>(column: Column<Row>): boolean =>
  column.hasOwnLineOnPhone === true || column.hasOwnLine === true;

const longest = (texts: readonly (string | null | undefined)[]): number =>
  texts.reduce<number>((most, text) => Math.max(most, text?.length ?? 0), 0);

/** The width that shows every id of a column whole; 0 without ids. */
const idsWidthOf = <Row>({ idOf, widthBeforeId = 0 }: Column<Row>, rows: readonly Row[]): number => {
  const digits = idOf === undefined ? 0 : longest(rows.map(idOf));
  return digits === 0 ? 0 : Math.ceil(widthBeforeId + digits * characterWidth + cellPadding);
};

/** Measures the names that these rows have in the columns. */
export const nameWidthsOf = <Row>(columns: readonly Column<Row>[], rows: readonly Row[]): NameWidths =>
  Object.fromEntries(
    columns.flatMap(({ name, namesOf, widthBesideName = 0 }) => {
      if (namesOf === undefined) return [];
      const width = Math.ceil(longest(rows.flatMap(namesOf)) * characterWidth + cellPadding);
      return [[name, Math.min(Math.max(width, minNameWidth), maxNameWidth) + widthBesideName]];
    }),
  );

interface Track {
  /** Null for a column that shares the remaining width. */
  readonly width: number | null;
  readonly idsWidth: number;
  readonly wishedWidth: number;
  /** The column's part of the remaining width when there is too little for all. A name is readable when it is cut. */
  readonly share: number;
  readonly hasButtons: boolean;
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);

/**
 * Columns share the remaining width in the proportion of their wishes. When there is too little, a column still gets
 * its wish up to its share, so short names stay whole beside long ones.
 */
const templateOf = (tracks: readonly Track[], first: readonly number[], isPhone: boolean): string => {
  // Text is truncated on a phone. Ids and buttons are not.
  const fixedWidth = ({ width, idsWidth, hasButtons }: Track): number =>
    width === null ? 0 : Math.max(idsWidth, isPhone && !hasButtons ? Math.min(width, maxPhoneWidth) : width);
  const fixed = sumOf([...first, ...tracks.map(fixedWidth)]);
  const shares = sumOf(tracks.map(({ width, share }) => (width === null ? share : 0)));
  const sizeOf = (track: Track, index: number): string => {
    const { width, idsWidth, wishedWidth, share, hasButtons } = track;
    if (width === null) {
      const least = `min(${wishedWidth}px, (100% - ${fixed}px) * ${(share / shares).toFixed(3)})`;
      const minWidth = Math.max(idsWidth, isPhone ? 0 : Math.min(wishedWidth, minFlexibleWidth));
      return `minmax(max(${minWidth}px, ${least}), ${wishedWidth}fr)`;
    }
    if (!isPhone || hasButtons) return `${fixedWidth(track)}px`;
    // A line of its own spans the other columns, so these must fill the row.
    return `minmax(${idsWidth}px, ${shares === 0 && index === 0 ? '1fr' : `${fixedWidth(track)}px`})`;
  };
  return [...first.map((width) => `${width}px`), ...tracks.map(sizeOf)].join(' ');
};

interface GridContent<Row> {
  readonly rows: readonly Row[];
  readonly nameWidths: NameWidths;
  readonly hasSelection: boolean;
}

/** The grid of a table's rows at each width, as CSS variables. */
export const gridVariables = <Row>(
  columns: readonly Column<Row>[],
  { rows, nameWidths, hasSelection }: GridContent<Row>,
) => {
  const trackOf = (column: Column<Row>, isPhone: boolean): Track => ({
    width: (isPhone ? column.phoneWidth : null) ?? column.width ?? null,
    idsWidth: idsWidthOf(column, rows),
    wishedWidth: Math.max(nameWidths[column.name] ?? 0, column.wishedWidth ?? 0) || textWidth,
    share:
      column.namesOf === undefined
        ? (column.wishedWidth ?? textWidth)
        : (column.share ?? textWidth) + (column.widthBesideName ?? 0),
    hasButtons: column.isHeaderHidden === true,
  });
  const template = (shown: readonly Column<Row>[], isPhone: boolean): string =>
    templateOf(
      shown.filter(({ hasOwnLine }) => hasOwnLine !== true).map((column) => trackOf(column, isPhone)),
      hasSelection ? [checkboxWidth] : [],
      isPhone,
    );
  const onPhone = columns.filter(isOnPhone);
  return {
    '--grid-wide': template(columns, false),
    '--grid-narrow': template(columns.filter(isWhenNarrow), false),
    '--grid-phone': template(onPhone, true),
    '--grid-lines': template(
      onPhone.filter((column) => !isOnOwnLine(column)),
      true,
    ),
  };
};

/** The classes of a table. */
export const tableClasses = <Row>(columns: readonly Column<Row>[]): string =>
  columns.filter(isOnPhone).some(isOnOwnLine) ? 'data-table own-lines' : 'data-table';

/** The classes of a column's cells. */
export const cellClasses = <Row>(column: Column<Row>): string =>
  [
    'cell',
    column.align === 'end' && 'cell-end',
    !isOnPhone(column) && 'cell-not-on-phone',
    !isWhenNarrow(column) && 'cell-not-when-narrow',
    column.hasOwnLineOnPhone === true && 'cell-own-line',
    column.hasOwnLine === true && 'cell-last-line',
  ]
    .filter((name) => name !== false)
    .join(' ');

const oneLineHeight = 32;
const twoLineHeight = 42;
/** A finger needs this much. */
const minPhoneHeight = 44;
const lineHeight = 18;
const phonePadding = 18;
/** Sets a row's last line apart from the next row. */
const lastLinePadding = 6;

const linesOf = <Row>(columns: readonly Column<Row>[]): number =>
  columns.some(({ hasTwoLines }) => hasTwoLines) ? 2 : 1;

/** The height of each row of a table. */
export const rowHeightOf = <Row>(columns: readonly Column<Row>[], isPhone: boolean): number => {
  const hasLastLine = columns.some(({ hasOwnLine }) => hasOwnLine);
  if (!isPhone && hasLastLine) return twoLineHeight + lastLinePadding;
  if (!isPhone) return linesOf(columns) === 2 ? twoLineHeight : oneLineHeight;
  const shown = columns.filter(isOnPhone);
  const own = shown.filter(isOnOwnLine);
  if (own.length === 0) return minPhoneHeight;
  const others = shown.filter((column) => !isOnOwnLine(column));
  const lines = sumOf([linesOf(others), ...own.map((column) => linesOf([column]))]);
  return phonePadding + lineHeight * lines + (hasLastLine ? lastLinePadding : 0);
};
