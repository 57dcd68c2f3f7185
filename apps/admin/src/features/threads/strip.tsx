import { formatCount } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import {
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type RefObject,
} from 'react';
import { showMarks } from '../../ui/text/direction-marks.js';
import { shortenerOf, type Shorten } from '../../ui/text/short-names.js';
import { IsolatedText } from '../../ui/text/text.js';
import { useNow } from '../../ui/time/time.js';
import { StatusIcon, statusLabel } from '../tasks/task-status.js';
import { chipsIn, useChipMotion } from './chip-motion.js';
import {
  fit,
  fitFront,
  fitNames,
  namesOf,
  piecesOf,
  type Chip,
  type ChipOptions,
  type DrawnStrip,
  type Label,
  type Piece,
} from './chips.js';
import { describeGapCause } from './event-text.js';
import './strip.css';

interface StripProps extends Omit<ChipOptions, 'nowMs'> {
  readonly strip: DrawnStrip;
  /** Puts the front in the middle and draws only what fits, for a list. Otherwise the strip scrolls. */
  readonly isAligned?: boolean;
  /** Tells names apart from those of other strips too. */
  readonly shorten?: Shorten;
  /** Makes the chips buttons. Otherwise they link to their tasks. */
  readonly onSelect?: ((id: string) => void) | undefined;
}

interface ChipViewProps extends Pick<StripProps, 'strip' | 'selectedId' | 'onSelect'> {
  readonly chip: Chip;
  readonly isFront?: boolean;
  /** The chip that Tab reaches. The arrow keys reach the others. */
  readonly tabStopId: string | undefined;
  readonly onFocus: (id: string) => void;
  readonly onBlur: (event: FocusEvent) => void;
  readonly onKeyDown: (event: KeyboardEvent<HTMLElement>) => void;
}

const ChipView = ({
  strip,
  chip,
  isFront = false,
  selectedId,
  onSelect,
  tabStopId,
  ...on
}: ChipViewProps) => {
  const { task, gap, name, shortName = name, status, note, count } = chip;
  const content = (
    <>
      {status !== 'waiting' && <StatusIcon status={status} />}
      <IsolatedText className="chip-name" text={shortName} />{' '}
      {count > 1 && <span>×{formatCount(count)}</span>}{' '}
      {note !== '' && <span className="chip-note">{note}</span>}
    </>
  );
  if (task === null)
    return (
      <span className="chip" data-state="hidden" title="In a queue that you may not read">
        {content}
      </span>
    );
  // Voice control needs the visible text at the beginning of the name.
  const text = [shortName, count > 1 && `×${formatCount(count)}`, note].filter(Boolean).join(' ');
  const state = gap === undefined ? !isFront && statusLabel(status) : describeGapCause(gap);
  const label = showMarks([text, state, shortName !== name && name].filter(Boolean).join(', '));
  const isSelected = task.id === selectedId;
  const shared = {
    className: 'chip',
    'data-task': task.id,
    // The router sets `data-status` on the link to the present page.
    'data-state': status,
    'data-expired': chip.isExpired,
    'data-gap': gap?.kind,
    'data-selected': isSelected,
    'aria-label': label,
    title: `${label} (task ${task.id} in ${task.queue})`,
    tabIndex: task.id === tabStopId ? 0 : -1,
    onFocus: () => on.onFocus(task.id),
    onBlur: on.onBlur,
    onKeyDown: on.onKeyDown,
  };
  // A task that is gone has no page, but the page of its thread tells what happened to it.
  if (onSelect === undefined && gap?.taskGone === true)
    return (
      <Link
        to="/threads/line"
        search={{ threadId: strip.threadId, queue: strip.queue ?? undefined, task: task.id }}
        {...shared}
      >
        {content}
      </Link>
    );
  return onSelect === undefined ? (
    <Link to="/tasks/$taskId" params={{ taskId: task.id }} {...shared}>
      {content}
    </Link>
  ) : (
    <button type="button" aria-pressed={isSelected} onClick={() => onSelect(task.id)} {...shared}>
      {content}
    </button>
  );
};

const idOf = (piece: Piece | null): string | undefined =>
  piece?.kind === 'chip' ? piece.task?.id : undefined;

const LabelView = ({ text, gaps }: Label) =>
  gaps === undefined ? (
    <span className="strip-label">{text}</span>
  ) : (
    <span className="strip-label" data-gaps title={showMarks(gaps)}>
      {text}
      <span className="screen-reader-only">: {showMarks(gaps)}</span>
    </span>
  );

interface SideProps extends Omit<ChipViewProps, 'chip' | 'isFront'> {
  readonly side: 'ended' | 'waiting';
  readonly pieces: readonly Piece[];
}

const Side = ({ side, pieces, ...chip }: SideProps) => (
  <div className={`strip-${side}`}>
    {pieces.map((piece, at) =>
      piece.kind === 'chip' ? (
        <ChipView key={idOf(piece) ?? `at ${at}`} chip={piece} {...chip} />
      ) : (
        <LabelView key={`at ${at}`} {...piece} />
      ),
    )}
  </div>
);

/** The width of a part of an aligned strip. It is measured before the first paint, so that no chip moves. */
const usePartWidth = (strip: RefObject<HTMLElement | null>, selector: string, isAligned: boolean): number => {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const part = strip.current?.querySelector(selector) ?? null;
    if (!isAligned || part === null) return undefined;
    const measure = () => setWidth(part.clientWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(part);
    return () => observer.disconnect();
  }, [strip, selector, isAligned]);
  return isAligned ? width : Infinity;
};

/** One stop for Tab, and the arrow keys within the strip. */
const useChipFocus = (strip: RefObject<HTMLElement | null>, ids: readonly string[], mainId?: string) => {
  const [focusedId, setFocusedId] = useState<string>();
  const focused = useRef<Element | null>(null);
  const tabStopId = [focusedId, mainId, ids[0]].find((id) => id !== undefined && ids.includes(id));
  useLayoutEffect(() => {
    // A chip that passes the front is drawn anew, and the focus would be lost with the old one.
    if (focused.current?.isConnected === false && document.activeElement === document.body)
      chipsIn(strip.current)
        .find((chip) => chip.tabIndex === 0)
        ?.focus({ preventScroll: true });
    if (focused.current !== document.activeElement) focused.current = null;
  });
  // A chip that the operator has left must not take the focus back when another part of the page disappears.
  const onBlur = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget !== null) focused.current = null;
  };
  const onFocus = (id: string): void => {
    focused.current = document.activeElement;
    setFocusedId(id);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const chips = chipsIn(strip.current);
    const at = chips.indexOf(event.currentTarget);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: chips.length - 1 }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    chips[to]?.focus();
  };
  return { tabStopId, onFocus, onBlur, onKeyDown };
};

/** Scrolls a long strip, and not the page, to a chip that is out of view. */
const useReveal = (strip: RefObject<HTMLElement | null>, id: string | undefined): void =>
  useLayoutEffect(() => {
    const frame = strip.current;
    const chip = chipsIn(frame).find(({ dataset }) => dataset['task'] === id);
    if (frame === null || chip === undefined) return;
    const left = chip.offsetLeft - frame.scrollLeft;
    if (left < 0 || left + chip.offsetWidth > frame.clientWidth)
      frame.scrollTo({ left: chip.offsetLeft - (frame.clientWidth - chip.offsetWidth) / 2 });
  }, [strip, id]);

/** A thread as chips in running order: what ended, the task at the front, and what waits. */
export const Strip = ({ strip, isAligned = false, onSelect, selectedId, shorten }: StripProps) => {
  const frame = useRef<HTMLFieldSetElement>(null);
  const width = usePartWidth(frame, '.strip-waiting', isAligned);
  const frontWidth = usePartWidth(frame, '.strip-front', isAligned);
  const short = useMemo(() => shorten ?? shortenerOf(namesOf([strip])), [shorten, strip]);
  const { front, ...sides } = piecesOf(strip, { nowMs: useNow(), selectedId });
  const ended = fit(fitNames(sides.ended, width, short), 'ended', width).toReversed();
  const waiting = fit(fitNames(sides.waiting, width, short), 'waiting', width);
  const ids = [...ended, front, ...waiting].flatMap((piece) => idOf(piece) ?? []);
  const mainId = [selectedId, idOf(front), ids.at(-1)].find((id) => id !== undefined && ids.includes(id));
  const chip = { strip, selectedId, onSelect, ...useChipFocus(frame, ids, mainId) };
  useChipMotion(frame, `${idOf(front) ?? ''} ${strip.waiting.length + strip.moreWaiting}`);
  useReveal(frame, mainId);
  return (
    <fieldset ref={frame} className="strip" data-aligned={isAligned} aria-label="Running order">
      <Side side="ended" pieces={ended} {...chip} />
      <div className="strip-front">
        {front === null ? (
          <span className="strip-label">idle</span>
        ) : (
          <ChipView key={idOf(front)} chip={fitFront(front, frontWidth, short)} isFront {...chip} />
        )}
      </div>
      <Side side="waiting" pieces={waiting} {...chip} />
    </fieldset>
  );
};
