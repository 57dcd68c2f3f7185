import {
  createContext,
  Fragment,
  memo,
  use,
  useCallback,
  useMemo,
  useState,
  type CSSProperties,
  type ReactNode,
} from 'react';
import { flushSync } from 'react-dom';
import { showMarks } from './direction-marks.js';
import { cutAmong, type CutName, type NamePart } from './short-names.js';
import { VisibleText } from './text.js';
import './name.css';

/** The names beside which a {@link Name} stands. It keeps what tells it from them. */
export const Neighbours = createContext<CutName>(cutAmong([]));

/** The room of a name that does not fit. */
interface Room {
  readonly widthPx: number;
  /** The width of the whole name on the page. It changes when a font arrives. */
  readonly wholePx: number;
  readonly font: string;
  readonly fontSize: string;
}

/** The box of a name is laid out for the whole name, so a cut never changes the room. */
const roomOf = (box: Element): Room | null => {
  const { clientWidth: widthPx, scrollWidth: wholePx } = box;
  // An inline box has no room of its own. Its `clientWidth` is 0, but Firefox still gives it a `scrollWidth`.
  if (widthPx === 0 || wholePx <= widthPx) return null;
  const { fontWeight, fontSize, fontFamily } = getComputedStyle(box);
  return { widthPx, wholePx, font: `${fontWeight} ${fontSize} ${fontFamily}`, fontSize };
};

/** The boxes of the names on the page, each with the function that takes its room. */
const boxes = new Map<Element, (room: Room | null) => void>();

/** Reads all boxes before it changes one, so that the page is laid out once, and draws the cuts before the next paint. */
const measure = (elements: readonly Element[]): void => {
  const rooms = elements.map((element) => ({ element, room: roomOf(element) }));
  flushSync(() => {
    for (const { element, room } of rooms) boxes.get(element)?.(room);
  });
};

// An observer also reports each box when it is first laid out.
const observer = new ResizeObserver((entries) => measure(entries.map(({ target }) => target)));
document.fonts.addEventListener('loadingdone', () => measure([...boxes.keys()]));

/** Watches a box until the returned function is called. */
const watchRoom = (box: Element, onRoom: (room: Room | null) => void): (() => void) => {
  boxes.set(box, onRoom);
  observer.observe(box);
  return () => {
    boxes.delete(box);
    observer.unobserve(box);
  };
};

const canvas = document.createElement('canvas').getContext('2d');

/** Widths are rounded to whole pixels, and letters lose their kerning at a cut. */
const tolerancePx = 2;

const partsIn = (room: Room, text: string, cutName: CutName, isType: boolean): readonly NamePart[] => {
  const { widthPx, wholePx, font } = room;
  if (canvas === null) return [{ text, isCut: false }];
  canvas.font = font;
  const widthOf = (part: string): number => canvas.measureText(showMarks(part)).width;
  // A canvas can set text a little narrower than the page does.
  const scale = Math.max(1, wholePx / widthOf(text));
  return cutName(text, (part) => part !== text && widthOf(part) * scale <= widthPx - tolerancePx, isType);
};

const cutNameAround = (node: Node): Element | null | undefined =>
  (node instanceof Element ? node : node.parentElement)?.closest('.name[data-cut]');

// A pointer cannot select the part of a name that is cut, so a copy that begins or ends in such a name takes all of it.
document.addEventListener('copy', () => {
  const selection = document.getSelection();
  if (selection === null || selection.isCollapsed) return;
  const range = selection.getRangeAt(0);
  const [first, last] = [cutNameAround(range.startContainer), cutNameAround(range.endContainer)];
  if (first) range.setStart(first, 0);
  if (last) range.setEnd(last, last.childNodes.length);
});

interface NameProps {
  readonly text: string;
  /** Uses the font of the text around it, as the names of queues and schedules do. Ids have a fixed-width font. */
  readonly isPlain?: boolean;
  /** Whether the name is a task's type, which keeps its end instead of its start. */
  readonly isType?: boolean;
  /** The neighbours, if they are not those of the list. */
  readonly among?: CutName | undefined;
}

/**
 * The name of a queue, thread, type, key, worker or schedule. In a table's cell or a `.cuts-names` it has one line,
 * and loses what it shares with its neighbours if it does not fit. Elsewhere it is whole, and wraps. What is cut stays
 * in the document, for copies and screen readers.
 */
export const Name = memo(function Name({ text, isPlain = false, isType = false, among }: NameProps) {
  const ofList = use(Neighbours);
  const cutName = among ?? ofList;
  const [room, setRoom] = useState<Room | null>(null);
  const watch = useCallback((box: HTMLElement) => watchRoom(box, setRoom), []);
  const parts = useMemo(() => room && partsIn(room, text, cutName, isType), [room, text, cutName, isType]);
  const whole = showMarks(text);
  return (
    // Another text gets another box, because the size of a full box would not change.
    <bdi
      key={text}
      ref={watch}
      className={isPlain ? 'name' : 'name untrusted'}
      title={whole}
      data-whole={whole}
      data-cut={parts === null ? undefined : ''}
    >
      {parts?.map((part, index) =>
        part.isCut ? (
          <span key={index} className="name-cut" style={{ fontSize: room?.fontSize }}>
            <span>
              <VisibleText text={part.text} />
            </span>
          </span>
        ) : (
          <VisibleText key={index} text={part.text} />
        ),
      ) ?? <VisibleText text={text} />}
    </bdi>
  );
});

/** Several names in one line. They share its width, but leave each other enough to be read. */
export const NameList = ({
  names,
  render = (name) => <Name text={name} isPlain />,
}: {
  readonly names: readonly string[];
  readonly render?: (name: string) => ReactNode;
}) => (
  <span
    className="name-list"
    title={showMarks(names.join(', '))}
    style={{ '--names': names.length } as CSSProperties}
  >
    {names.map((name, index) => (
      <Fragment key={name}>
        {index > 0 && <span className="name-comma">, </span>}
        {render(name)}
      </Fragment>
    ))}
  </span>
);
