import { counted, type DeadTaskHistogram, formatCount } from '@spool/contracts';
import { useId, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { formatTime, isoTime, minuteMs } from '../../ui/format.js';
import { useZone, zoneName } from '../../ui/time/time.js';

/** The bars between the one at which a choice began and the one at which it is now, by their times. */
interface Choice {
  readonly anchorMs: number;
  readonly cursorMs: number;
}

interface DeathHistogramProps {
  readonly histogram: DeadTaskHistogram;
  /** Whether the bars still belong to the previous filter. */
  readonly isOutdated: boolean;
  readonly onSelect: (fromMs: number, toMs: number) => void;
}

const keySteps: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  Home: -Infinity,
  End: Infinity,
};

/** Chooses bars by a drag, or by the arrows with Shift and then Enter. */
const useChoice = ({ histogram: { from, stepMs, buckets }, onSelect }: DeathHistogramProps) => {
  const [choice, setChoice] = useState<Choice | null>(null);
  const firstMs = Date.parse(from);
  const lastMs = firstMs + (buckets.length - 1) * stepMs;
  const within = (atMs: number): number => Math.min(Math.max(atMs, firstMs), lastMs);
  const spanOf = ({ anchorMs, cursorMs }: Choice) => ({
    fromMs: Math.min(anchorMs, cursorMs),
    toMs: Math.max(anchorMs, cursorMs) + stepMs,
  });
  const move = (cursorMs: number, extend: boolean): void =>
    setChoice({ anchorMs: extend ? (choice?.anchorMs ?? lastMs) : cursorMs, cursorMs });
  const apply = (chosen: Choice): void => {
    const { fromMs, toMs } = spanOf(chosen);
    setChoice(null);
    onSelect(fromMs, toMs);
  };
  const barAt = ({ clientX, currentTarget }: PointerEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return within(firstMs + Math.floor(((clientX - left) / width) * buckets.length) * stepMs);
  };
  const isDragging = ({ currentTarget, pointerId }: PointerEvent) =>
    currentTarget.hasPointerCapture(pointerId);
  const clear = () => setChoice(null);
  const handlers = {
    onPointerDown: (event: PointerEvent) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      move(barAt(event), false);
    },
    onPointerMove: (event: PointerEvent) => move(barAt(event), isDragging(event)),
    onPointerUp: (event: PointerEvent) => {
      if (choice !== null && isDragging(event)) apply({ ...choice, cursorMs: barAt(event) });
    },
    onPointerLeave: clear,
    onPointerCancel: clear,
    onBlur: clear,
    onKeyDown: (event: KeyboardEvent) => {
      const steps = event.altKey ? undefined : keySteps[event.key];
      if (steps !== undefined) move(within((choice?.cursorMs ?? lastMs) + steps * stepMs), event.shiftKey);
      else if (event.key === 'Enter') apply(choice ?? { anchorMs: lastMs, cursorMs: lastMs });
      else if (event.key === 'Escape' && choice !== null) clear();
      else return;
      // This also keeps the key from the list.
      event.preventDefault();
    },
  };
  const cursor = (within(choice?.cursorMs ?? lastMs) - firstMs) / stepMs;
  return { span: choice && spanOf(choice), cursor, handlers };
};

/** Few enough to leave the usual periods as they are. */
const minBars = 24;

/** Deaths within one second would be one block as wide as the page, so empty bars go before a short span. */
const widened = (histogram: DeadTaskHistogram): DeadTaskHistogram => {
  const { from, stepMs, buckets, isExact } = histogram;
  const length = minBars - buckets.length;
  // Before an inexact histogram, nobody has counted.
  if (length <= 0 || !isExact) return histogram;
  const fromMs = Date.parse(from) - length * stepMs;
  const empty = Array.from({ length }, (_, step) => ({ at: isoTime(fromMs + step * stepMs), count: 0 }));
  return { ...histogram, from: isoTime(fromMs), buckets: [...empty, ...buckets] };
};

/** The deaths over time as bars, from which a span is chosen. */
export const DeathHistogram = (props: DeathHistogramProps) => {
  const histogram = widened(props.histogram);
  const { from, to, stepMs, buckets } = histogram;
  const zone = zoneName(useZone());
  const hintId = useId();
  const { span, cursor, handlers } = useChoice({ ...props, histogram });
  const timeOf = (atMs: number): string =>
    formatTime(isoTime(atMs), zone).slice(5, stepMs < minuteMs ? 19 : 16);
  const isChosen = (at: string): boolean =>
    span !== null && Date.parse(at) >= span.fromMs && Date.parse(at) < span.toMs;
  const chosenCount = buckets.reduce((sum, { at, count }) => sum + (isChosen(at) ? count : 0), 0);
  const chosenText =
    span && `${timeOf(span.fromMs)} to ${timeOf(span.toMs)}: ${counted(chosenCount, 'dead task')}`;
  const max = Math.max(1, ...buckets.map(({ count }) => count));
  return (
    <>
      <div
        className="death-bars"
        // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a range input has no bars and chooses no span
        role="slider"
        tabIndex={0}
        aria-label="Deaths over time"
        aria-describedby={hintId}
        aria-valuemin={0}
        aria-valuemax={buckets.length - 1}
        aria-valuenow={cursor}
        aria-valuetext={chosenText ?? `At most ${formatCount(max)} in a bar`}
        data-outdated={props.isOutdated}
        {...handlers}
      >
        {buckets.map(({ at, count }) => (
          <span key={at} data-chosen={isChosen(at)}>
            {count > 0 && <span style={{ height: `${(count / max) * 100}%` }} />}
          </span>
        ))}
      </div>
      <div className="death-axis" aria-hidden="true" data-chosen={span !== null}>
        <span>{timeOf(Date.parse(from))}</span>
        {chosenText === null ? (
          <span>
            <span className="pointer-hint">Drag to choose times</span>
            <span className="key-hint" id={hintId}>
              Select with Shift and the arrows, then press Enter
            </span>
          </span>
        ) : (
          <strong>{chosenText}</strong>
        )}
        <span>{timeOf(Date.parse(to))}</span>
      </div>
    </>
  );
};
