import { useMemo } from 'react';
import { nameColumn, type Column } from '../../ui/tables/columns.js';
import { useIsPhone } from '../../ui/tables/phone.js';
import { LimitKeyLink } from './links.js';

type KeyOf<Row> = (row: Row) => string | undefined;

/** A column of limit keys. */
export const limitKeyColumn = <Row,>(keyOf: KeyOf<Row>, options: Partial<Column<Row>> = {}): Column<Row> =>
  nameColumn('Limit key', keyOf, {
    hasOwnLineOnPhone: true,
    cell: (row) => <LimitKeyLink limitKey={keyOf(row)} />,
    ...options,
  });

/** The limit key of a row that is a task. */
export const keyOfTask = ({ limitKey }: { readonly limitKey?: string | undefined }) => limitKey;

/**
 * Adds the limit key if a row has one: after the column of queues, or else after the first column.
 * `keyOf` must be the same function at every call.
 */
export const useColumnsWithKey = <Row,>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  keyOf: KeyOf<NoInfer<Row>>,
): readonly Column<Row>[] => {
  const hasKey = rows.some((row) => keyOf(row) !== undefined);
  // A phone has a line for the key. A list beside a panel has no room for it, and the panel shows it.
  const showsOnPhone = useIsPhone();
  return useMemo(() => {
    if (!hasKey) return columns;
    const position =
      Math.max(
        0,
        columns.findIndex(({ name }) => name === 'Queue'),
      ) + 1;
    return columns.toSpliced(position, 0, limitKeyColumn(keyOf, { showsOnPhone }));
  }, [columns, hasKey, keyOf, showsOnPhone]);
};
