/**
 * The search field shows one text, but the address has a parameter for each common part, and `q` for the rest. The API
 * has the same parameters.
 */
import {
  compileDeadFilter,
  counted,
  type DeadTaskHistogram,
  type FilterPart,
  formatFilter,
  parseFilter,
} from '@spool/contracts';
import type { DlqSearch } from '../addresses/search.js';

const parameters = [
  ['queue', 'queue'],
  ['thread', 'thread'],
  ['type', 'type'],
  ['tag', 'tag'],
  ['errorType', 'error'],
  ['from', 'from'],
  ['until', 'to'],
] as const;

export const searchPartsOf = (search: DlqSearch): FilterPart[] => [
  ...parameters.flatMap(([key, name]) => {
    const value = search[name];
    return value === undefined ? [] : { key, value };
  }),
  ...parseFilter(search.q ?? ''),
];

export const searchIssuesOf = (search: DlqSearch) =>
  compileDeadFilter(formatFilter(searchPartsOf(search)) ?? '').issues;

/** The address for a text. Its parameters are exact, so a pattern stays in `q`. */
export const addressOfText = (text: string | undefined): Partial<DlqSearch> => {
  let rest = parseFilter(text ?? '');
  const address: Partial<DlqSearch> = {};
  for (const [key, name] of parameters) {
    const part = rest.find(
      (one) => one.key === key && one.isPattern !== true && !(key === 'queue' && one.value.includes('*')),
    );
    address[name] = part?.value;
    rest = rest.filter((one) => one !== part);
  }
  return { ...address, q: formatFilter(rest) };
};

/** What an empty list of dead tasks says. A queue alone is no filter that the operator could have set too narrowly. */
export const emptyListOf = (search: DlqSearch, hasOtherFilter: boolean) => {
  const [first, ...others] = searchPartsOf(search);
  const queue = first?.key === 'queue' && !/[*,]/.test(first.value) ? first.value : undefined;
  return {
    isFiltered: hasOtherFilter || others.length > 0 || (first !== undefined && queue === undefined),
    emptyText: queue === undefined ? 'No task is dead.' : `Queue ${queue} has no dead task.`,
  };
};

export const describeMatches = ({ total, isExact }: DeadTaskHistogram): string =>
  total === 0 && !isExact
    ? 'No match among the newest dead tasks'
    : `${isExact ? '' : 'At least '}${counted(total, 'dead task matches', 'dead tasks match')}`;
