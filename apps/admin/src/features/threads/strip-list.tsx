import { Button } from '@mantine/core';
import { counted, type ThreadStrip } from '@spool/contracts';
import { useMemo, useState, type KeyboardEvent, type MouseEvent } from 'react';
import { keyOfThread } from '../../api/threads.js';
import { useKeyCommands } from '../../ui/keys.js';
import { Neighbours } from '../../ui/text/name.js';
import { cutAmong, shortenerOf, type Shorten } from '../../ui/text/short-names.js';
import { ThreadLink } from '../addresses/links.js';
import { InQueue } from '../addresses/queue-name.js';
import { namesOf } from './chips.js';
import { useSteadyRows, type StripRow } from './steady-rows.js';
import { frontOf, StripStatus } from './strip-status.js';
import { Strip } from './strip.js';
import './strip-list.css';

const toneOf = ({ strip, isGone }: StripRow): string => {
  if (isGone) return 'gone';
  if (strip.stuck === null) return 'moving';
  return frontOf(strip)?.state === 'DEAD' ? 'dead' : 'stuck';
};

/** One line of the narrow column of ids. */
const maxNarrowId = 22;

/** Three lines of the column. A longer id is cut to one line. */
const maxWholeId = 60;

/** `j` and `k` focus the id of a thread, so the arrow keys lead from there into its strip. */
const enterStrip = (event: KeyboardEvent<HTMLElement>): void => {
  if (!['ArrowLeft', 'ArrowRight'].includes(event.key) || event.altKey || event.metaKey) return;
  event.preventDefault();
  event.currentTarget.closest('tr')?.querySelector<HTMLElement>('.chip[tabindex="0"]')?.focus();
};

const otherNamesOf = (strip: ThreadStrip): string[] =>
  [strip.threadId, frontOf(strip)?.lease?.workerId].flatMap((name) => name ?? []);

/** The longest name that the narrow column of the fronts holds. */
const maxNarrowName = 15;

/** A narrow list has no room for the ended tasks, so it counts those that did not complete. */
const GapCount = ({ strip: { ended, gaps = [] } }: Pick<StripRow, 'strip'>) => {
  const count =
    ended.filter(({ state }) => state !== 'COMPLETED').length +
    gaps.filter(({ kind }) => kind !== 'completed').length;
  return count > 0 && <span className="strip-gaps">{counted(count, 'gap')}</span>;
};

/** Nothing is known of a thread that has left the list, so its row keeps only the id. */
const Row = ({ strip, isGone, shorten }: StripRow & { readonly shorten: Shorten }) => (
  <tr className="strip-row" data-tone={toneOf({ strip, isGone })}>
    <td className={strip.threadId.length > maxWholeId ? 'strip-thread cuts-names' : 'strip-thread'}>
      <ThreadLink threadId={strip.threadId} queue={strip.queue} onKeyDown={enterStrip} />
      {strip.queue !== null && <InQueue queue={strip.queue} />}
      {!isGone && <GapCount strip={strip} />}
    </td>
    <td className="strip-cell">
      {isGone ? (
        <div className="strip" data-aligned>
          <div />
          <div className="strip-front" />
        </div>
      ) : (
        <Strip strip={strip} shorten={shorten} isAligned />
      )}
    </td>
    <td className="strip-status">
      {isGone ? <span className="faint">No longer in this list</span> : <StripStatus strip={strip} />}
    </td>
  </tr>
);

interface StripListProps {
  readonly pages: readonly (readonly ThreadStrip[])[];
  readonly emptyText: string;
}

/** Strips one above the other, aligned on their fronts. */
export const StripList = ({ pages, emptyText }: StripListProps) => {
  const [list, setList] = useState<HTMLElement | null>(null);
  const { rows, unlisted, moreStuck, putInOrder } = useSteadyRows(pages, list);
  const names = useMemo(() => namesOf(pages.flat()), [pages]);
  const shorten = useMemo(() => shortenerOf(names), [names]);
  const cutName = useMemo(() => cutAmong([...names, ...pages.flat().flatMap(otherNamesOf)]), [names, pages]);
  // The first rows decide, so that a later one moves no column.
  const [hasLongIds] = useState(() => pages.flat().some(({ threadId }) => threadId.length > maxNarrowId));
  const move = (by: number): void => {
    const shown = [...(list?.querySelectorAll('.strip-row') ?? [])];
    const at = shown.findIndex((row) => row.contains(document.activeElement));
    shown[Math.max(0, at + by)]?.querySelector('a')?.focus();
  };
  const showNews = ({ detail }: MouseEvent): void => {
    putInOrder();
    // The button goes, so the keyboard goes on at the first row.
    if (detail === 0) requestAnimationFrame(() => list?.querySelector('a')?.focus());
  };
  useKeyCommands('Threads', [
    { keys: 'j', description: 'Next thread', run: () => move(1) },
    { keys: 'k', description: 'Previous thread', run: () => move(-1) },
  ]);
  return (
    <div
      ref={setList}
      className="strip-list"
      data-long-ids={hasLongIds}
      data-long-names={names.some(({ length }) => length > maxNarrowName)}
    >
      <output className="strip-news">
        {moreStuck + unlisted > 0 && (
          <Button size="compact-xs" radius="xl" onClick={showNews}>
            {moreStuck > 0 ? `${moreStuck} more stuck` : `${unlisted} new`}
          </Button>
        )}
      </output>
      {rows.length === 0 ? (
        <p className="faint section-text">{emptyText}</p>
      ) : (
        <table aria-label="Threads">
          <thead>
            <tr>
              <th className="strip-thread">Thread</th>
              <th className="strip-cell">
                <span>Ended</span> <span>Now</span> <span>Waiting</span>
              </th>
              <th className="strip-status">Status</th>
            </tr>
          </thead>
          <tbody>
            <Neighbours value={cutName}>
              {rows.map((row) => (
                <Row key={keyOfThread(row.strip)} {...row} shorten={shorten} />
              ))}
            </Neighbours>
          </tbody>
        </table>
      )}
    </div>
  );
};
