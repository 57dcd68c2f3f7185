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

/** The kept rows with their current strips, and then the other threads if they may be added. */
const rowsOf = (pages: Pages, kept: readonly StripRow[], mayAdd: boolean): StripRow[] => {
  // A thread whose state changes between two requests can be on two pages.
  const fresh = new Map(pages.flat().map((strip) => [keyOfThread(strip), strip]));
  const rows = kept.map(({ strip }) => {
    const current = fresh.get(keyOfThread(strip));
    fresh.delete(keyOfThread(strip));
    return { strip: current ?? strip, isGone: current === undefined };
  });
  return mayAdd ? [...rows, ...[...fresh.values()].map((strip) => ({ strip, isGone: false }))] : rows;
};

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
 * open. Only a further page adds rows then.
 */
export const useSteadyRows = (pages: Pages, list: HTMLElement | null): readonly StripRow[] => {
  const [isHovered, setHovered] = useState(false);
  useHover(list, setHovered);
  const hasFocus = useSyncExternalStore(
    watchFocus,
    () =>
      list?.contains(document.activeElement) === true || document.querySelector('[aria-modal=true]') !== null,
  );
  const isInUse = isHovered || hasFocus;
  const [shown, setShown] = useState(() => ({ pages, isInUse, rows: rowsOf(pages, [], true) }));
  if (shown.pages !== pages || shown.isInUse !== isInUse) {
    const kept = isInUse ? shown.rows : [];
    const mayAdd = kept.length === 0 || pages.length > shown.pages.length;
    setShown({ pages, isInUse, rows: rowsOf(pages, kept, mayAdd) });
  }
  return shown.rows;
};
