/** Remembers the exports of dead tasks, so that a deletion after an export selects no task that the file lacks. */
import { formatFilterPart } from '@spool/contracts';
import { z } from 'zod';
import { dayMs } from '../../ui/format.js';
import { storedObservable, useObservable } from '../../ui/observable.js';
import type { DlqSearch } from '../addresses/search.js';
import { searchPartsOf } from './search-text.js';

const madeExports = z.array(
  z.object({ parts: z.array(z.string()), groups: z.array(z.string()), to: z.string(), madeAtMs: z.number() }),
);
type MadeExport = z.output<typeof madeExports>[number];

/** The exports of the last day. The latest comes last. */
const exports = storedObservable<readonly MadeExport[]>('spool-exports', {
  parse: (text) =>
    madeExports.parse(JSON.parse(text ?? '[]')).filter(({ madeAtMs }) => madeAtMs > Date.now() - dayMs),
  stringify: JSON.stringify,
});

/** An error group belongs to one queue, which some of its links name and others do not. */
export const rememberExport = (search: DlqSearch, to: string): void => {
  const groups = search.group?.split(',') ?? [];
  const parts = searchPartsOf(groups.length === 0 ? search : { ...search, queue: undefined }).map(
    formatFilterPart,
  );
  exports.set([...exports.get(), { parts, groups, to, madeAtMs: Date.now() }]);
};

const covers = ({ parts, groups }: MadeExport, search: DlqSearch): boolean => {
  const searched = searchPartsOf(search).map(formatFilterPart);
  const hasGroups =
    groups.length === 0 || search.group?.split(',').every((one) => groups.includes(one)) === true;
  return hasGroups && parts.every((part) => searched.includes(part));
};

/** The end of the latest export of this filter or of a wider one; undefined if there is none. */
export const useExportEnd = (search: DlqSearch): string | undefined =>
  useObservable(exports).findLast((made) => covers(made, search))?.to;

export const forgetExports = (search: DlqSearch): void =>
  exports.set(exports.get().filter((made) => !covers(made, search)));
