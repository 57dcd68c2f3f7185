/**
 * The word `tenant-1` also finds `tenant-10`. So a word becomes a `thread:` or `key:` term if the list of its page has a
 * task with exactly that name. The parameter `terms` of the address has these terms, and the words that the operator has
 * widened again.
 */
import { type FilterPart, formatFilter, formatFilterPart, parseFilter } from '@spool/contracts';
import { useCallbackRef } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { narrowingsOf, type SearchedList, useNarrowing } from '../../api/exact-terms.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { UntrustedText } from '../../ui/text/text.js';
import { type DlqSearch, groupFilterOf, type TasksSearch } from '../addresses/search.js';
import { addressOfText, searchPartsOf } from './search-text.js';
import '../../ui/forms/filters.css';

const isAmong = (part: FilterPart, parts: readonly FilterPart[]): boolean =>
  parts.some((one) => formatFilterPart(one) === formatFilterPart(part));

interface Searched {
  readonly list: SearchedList;
  readonly parts: readonly FilterPart[];
  readonly terms: string | undefined;
  /** The parameters of the address for the text of a search. */
  readonly addressOf: (q: string | undefined) => Partial<DlqSearch>;
}

const useExactTerms = ({ list, parts, terms, addressOf }: Searched) => {
  const navigate = useNavigate();
  const show = useCallbackRef((change: Partial<DlqSearch>, decided: readonly FilterPart[]): void => {
    void navigate({
      to: '.',
      search: (before) => ({ ...before, ...change, terms: formatFilter(decided) }),
      replace: true,
    });
  });
  const decided = parseFilter(terms ?? '').filter((term) => isAmong(term, parts));
  const words = parts.filter((part) => part.key === '' && !isAmong(part, decided));
  const narrowings = narrowingsOf(parts, words);
  const { data: found, error, refetch } = useNarrowing(list, narrowings);
  // A word that is removed and typed again is decided again.
  const hasRemoved = formatFilter(decided) !== terms;
  const apply = useCallbackRef(() =>
    found
      ? show({ ...addressOf(found.q), ...(found.taskId !== undefined && { open: found.taskId }) }, [
          ...decided,
          found.term,
        ])
      : show({}, decided),
  );
  useEffect(() => {
    if (found || hasRemoved) apply();
  }, [found, hasRemoved, apply]);
  const widen = (term: FilterPart): void => {
    const widened = (all: readonly FilterPart[]) =>
      all.map((part) => (isAmong(part, [term]) ? { key: '', value: term.value } : part));
    show(addressOf(formatFilter(widened(parts))), widened(decided));
  };
  return {
    /** Whether no word can become a term any more. */
    isSettled: narrowings.length === 0 || found === null,
    error,
    retry: () => void refetch(),
    narrowed: decided.filter(({ key }) => key !== ''),
    widen,
  };
};

export const useExactTaskTerms = ({ q = '', terms }: TasksSearch) =>
  useExactTerms({ list: { of: 'tasks' }, parts: parseFilter(q), terms, addressOf: (text) => ({ q: text }) });

export const useExactDeadTerms = (search: DlqSearch) =>
  useExactTerms({
    list: { of: 'dead tasks', ...groupFilterOf(search.group) },
    parts: searchPartsOf(search),
    terms: search.terms,
    addressOf: addressOfText,
  });

export type ExactTerms = ReturnType<typeof useExactTerms>;

/** Says which words have become terms, and offers to search for each as a word. */
export const WidenOffer = ({ narrowed, widen }: ExactTerms) =>
  narrowed.map((term) => (
    <p className="widen-offer" key={formatFilterPart(term)}>
      <span>
        Only the {term.key === 'key' ? 'limit key' : 'thread'} <UntrustedText text={term.value} /> is
        selected.
      </span>
      <ActionButton
        label="Search everywhere"
        name={`Search everywhere for ${term.value}`}
        size="compact-xs"
        onClick={() => widen(term)}
      />
    </p>
  ));
