import { Loader } from '@mantine/core';
import { createSpotlight, Spotlight } from '@mantine/spotlight';
import { IconSearch } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import { useExactText } from '../../api/exact-names.js';
import { takeEarlyKeys } from '../../ui/keys.js';
import {
  filterCommands,
  useCommandActions,
  useFoundActions,
  useIdActions,
  usePayloadActions,
} from './palette-actions.js';
import '@mantine/spotlight/styles.css';

const maxActions = 40;

const [store, spotlight] = createSpotlight();

const chooseFirst = (): void =>
  document.getElementById(store.getState().listId)?.querySelector<HTMLElement>('[data-action]')?.click();

/** Keeps the first action selected when others come before it, until an arrow key selects another one. */
const useFirstSelected = (shown: string): void => {
  useEffect(() => {
    const { listId, selected } = store.getState();
    const list = document.getElementById(listId);
    const first = list?.querySelector('[data-action]');
    if (shown === '' || selected > 0 || !first) return;
    list?.querySelector('[data-selected]')?.removeAttribute('data-selected');
    first.setAttribute('data-selected', 'true');
    store.updateState((state) => ({ ...state, selected: 0 }));
  }, [shown]);
};

/** Takes back the first selection once a text turns out to be ambiguous, so that Enter opens nothing by itself. */
const useNoneSelected = (ambiguousText: string | null): void => {
  useEffect(() => {
    const { listId, selected } = store.getState();
    if (ambiguousText === null || selected > 0) return;
    document.getElementById(listId)?.querySelector('[data-selected]')?.removeAttribute('data-selected');
    store.updateState((state) => ({ ...state, selected: -1 }));
  }, [ambiguousText]);
};

/**
 * Holds back an Enter that comes before the results of its text, and chooses the first once they are there. Returns the
 * function that sets the entered text, or withdraws the Enter with null.
 */
const useHeldEnter = (text: string, isWaiting: boolean) => {
  const [entered, setEntered] = useState<string | null>(null);
  useEffect(() => {
    if (entered === text && !isWaiting) chooseFirst();
  }, [entered, text, isWaiting]);
  return setEntered;
};

/** Direct results, the commands that contain the text, further results, then the text as an id. */
const useResults = (text: string) => {
  const { found, meant, matching, isPending, hasTask, isAmbiguous } = useFoundActions(text);
  const commands = filterCommands(useCommandActions(), text);
  const { tasks: inPayloads, offer, isLoading } = usePayloadActions(text);
  const ids = useIdActions(text, [...found, ...meant]);
  // What an id or a tag names may not be what was meant, so the offer stands right below it.
  const isOfferEarly = found.length + inPayloads.length > 0;
  const groups = [
    { group: isAmbiguous ? 'A task and a thread match. Choose one.' : 'Found', actions: found },
    ...commands,
    { group: 'Did you mean', actions: meant },
    { group: 'In payloads', actions: isOfferEarly ? [...offer, ...inPayloads] : [] },
    { group: 'Matching tasks', actions: matching },
    { group: 'Go to', actions: isOfferEarly ? ids : [...ids, ...offer] },
  ];
  useNoneSelected(isAmbiguous ? text : null);
  useFirstSelected(
    text === '' || isAmbiguous ? '' : groups.flatMap(({ actions }) => actions.map(({ id }) => id)).join(),
  );
  const isNamed = found.length > 0 || commands.some(({ actions }) => actions.length > 0);
  // A task may still get a thread as its rival.
  const isWaiting = isNamed ? hasTask && !isAmbiguous && isPending : isPending || isLoading;
  return { groups, isWaiting, isAmbiguous };
};

/** The command palette. */
export const Palette = ({ opening }: { readonly opening: number }) => {
  const [query, setQuery] = useState('');
  // Only spaces at the ends need the lookup, because the palette searches for the whole text anyway.
  const exact = useExactText(query === query.trim() ? undefined : query);
  const text = exact.text || query.trim();
  useEffect(() => {
    if (opening > 0) spotlight.open();
  }, [opening]);
  const { groups, isAmbiguous, ...results } = useResults(text);
  const isWaiting = results.isWaiting || exact.isLoading;
  const holdEnter = useHeldEnter(query, isWaiting || isAmbiguous);
  return (
    <Spotlight
      store={store}
      actions={groups.filter(({ actions }) => actions.length > 0)}
      filter={(_, actions) => actions}
      query={query}
      onQueryChange={(typed) => {
        holdEnter(null);
        setQuery(typed);
      }}
      shortcut={null}
      transitionProps={{ duration: 0 }}
      onSpotlightClose={() => {
        holdEnter(null);
        takeEarlyKeys();
      }}
      limit={maxActions}
      scrollable
      maxHeight={420}
      nothingFound="No results"
      searchProps={{
        leftSection: isWaiting ? <Loader size={16} /> : <IconSearch size={16} />,
        placeholder: 'A task id, a thread, a queue, or a command',
        'aria-label': 'Go to any id, thread or command',
        id: 'palette',
        onFocus: () => {
          const early = takeEarlyKeys();
          if (early.text === '') return;
          setQuery(early.text);
          if (early.isEntered) holdEnter(early.text);
        },
        onKeyDownCapture: (event) => {
          const isEarly =
            event.key === 'Enter' &&
            !event.nativeEvent.isComposing &&
            isWaiting &&
            store.getState().selected <= 0;
          holdEnter(isEarly ? query : null);
          if (isEarly) event.stopPropagation();
        },
      }}
    />
  );
};
