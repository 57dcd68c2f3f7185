/**
 * Rows keep their places while the pointer or the focus is in the list. A button such as "3 new" puts them in order.
 */
import type { ThreadStrip } from '@spool/contracts';
import { useState, useSyncExternalStore } from 'react';
import { keyOfThread } from '../../api/threads.js';
import { useHover } from '../../ui/tables/scroller.js';

export interface StripRow {
  readonly strip: ThreadStrip;
  /** Whether the thread has left the list, so that its strip is out of date. */
  readonly isGone: boolean;
}

type Pages = readonly (readonly ThreadStrip[])[];

/** A thread whose state changes between two requests can be on two pages. */
const byKey = (pages: Pages) => new Map(pages.flat().map((strip) => [keyOfThread(strip), strip]));

const rowOf = (strip: ThreadStrip): StripRow => ({ strip, isGone: false });

const stuckKeysOf = (pages: Pages): string[] =>
  [...byKey(pages)].flatMap(([key, { stuck }]) => (stuck === null ? [] : key));

interface Shown {
  readonly pages: Pages;
  readonly rows: readonly StripRow[];
  /** The threads that have no row. */
  readonly unlisted: number;
  /** The threads that were stuck when the rows were put in order. */
  readonly stuckKeys: ReadonlySet<string>;
}

const inOrder = (pages: Pages): Shown => ({
  pages,
  rows: [...byKey(pages).values()].map(rowOf),
  unlisted: 0,
  stuckKeys: new Set(stuckKeysOf(pages)),
});

/**
 * The shown rows with their current strips. A new thread takes a row that was already empty at the update before, so
 * that no click meets another thread than it was meant for. Only a further page adds rows.
 */
const inPlace = (shown: Shown, pages: Pages, usedPlaces: string): Shown => {
  const fresh = byKey(pages);
  const listed = new Set(shown.rows.map(({ strip }) => keyOfThread(strip)));
  const others = [...fresh].flatMap(([key, strip]) => (listed.has(key) ? [] : rowOf(strip)));
  const rows = shown.rows.map(({ strip, isGone }, at) => {
    const isFree = isGone && !usedPlaces.split(' ').includes(String(at));
    const current = fresh.get(keyOfThread(strip));
    if (current !== undefined) return rowOf(current);
    return (isFree ? others.shift() : undefined) ?? { strip, isGone: true };
  });
  if (pages.length <= shown.pages.length) return { ...shown, pages, rows, unlisted: others.length };
  const stuckKeys = new Set([...shown.stuckKeys, ...stuckKeysOf(pages.slice(shown.pages.length))]);
  return { pages, rows: [...rows, ...others], unlisted: 0, stuckKeys };
};

/** The places of the rows that have the pointer or the focus, as one text, which React can compare. */
const usedPlacesOf = (list: HTMLElement | null): string =>
  [...(list?.querySelectorAll('.strip-row') ?? [])]
    .flatMap((row, at) => (row.matches(':hover, :focus-within') ? at : []))
    .join(' ');

const focusCheckMs = 500;

/** No event reports that the focus has gone with its element, so it is also looked up at intervals. */
const watchFocus = (onChange: () => void) => {
  const timer = window.setInterval(onChange, focusCheckMs);
  document.addEventListener('focusin', onChange);
  return () => {
    window.clearInterval(timer);
    document.removeEventListener('focusin', onChange);
  };
};

/**
 * The rows of a list of strips. They keep their places while the pointer or the focus is in the list, or a dialog is
 * open. `moreStuck` and `unlisted` count what `putInOrder` would bring forward.
 */
export const useSteadyRows = (pages: Pages, list: HTMLElement | null) => {
  const [isHovered, setHovered] = useState(false);
  useHover(list, setHovered);
  const hasFocus = useSyncExternalStore(
    watchFocus,
    () =>
      list?.contains(document.activeElement) === true || document.querySelector('[aria-modal=true]') !== null,
  );
  const usedPlaces = useSyncExternalStore(watchFocus, () => usedPlacesOf(list));
  const isInUse = isHovered || hasFocus;
  const [shown, setShown] = useState(() => ({ ...inOrder(pages), isInUse }));
  const putInOrder = () => setShown({ ...inOrder(pages), isInUse });
  if (shown.pages !== pages || shown.isInUse !== isInUse) {
    if (isInUse && shown.rows.length > 0) setShown({ ...inPlace(shown, pages, usedPlaces), isInUse });
    else putInOrder();
  }
  const moreStuck = stuckKeysOf(pages).filter((key) => !shown.stuckKeys.has(key)).length;
  return { rows: shown.rows, unlisted: shown.unlisted, moreStuck, putInOrder };
};
