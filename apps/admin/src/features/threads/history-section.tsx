import { Button } from '@mantine/core';
import { useElementSize } from '@mantine/hooks';
import { describeCoverage, describeHistory, type ThreadRun } from '@spool/contracts';
import { useRouter } from '@tanstack/react-router';
import {
  useEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import type { ReadHistory } from '../../api/thread-history.js';
import { withBasePath } from '../../ui/base-path.js';
import type { TimeSpan } from '../../ui/charts/time-axis.js';
import {
  dayMs,
  formatDuration,
  formatPreciseDuration,
  formatTime,
  isoTime,
  minuteMs,
  shortenId,
} from '../../ui/format.js';
import { Section } from '../../ui/page/page.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { shortenerOf, type Shorten } from '../../ui/text/short-names.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { AbsoluteTime, useNow, useZone, zoneName } from '../../ui/time/time.js';
import { TaskLink } from '../addresses/links.js';
import { ErrorCause } from '../errors/error-cause.js';
import { unrecordedRuns } from '../overrides/override-text.js';
import { ErrorNotice } from '../reads/query-result.js';
import {
  buildBars,
  moveSpan,
  positionOf,
  revealBar,
  ticksOf,
  wholeSpan,
  zoomSpan,
  type RunBar,
} from './run-bars.js';
import { lengthOf, scaleOf, type RunScale } from './run-scale.js';
import {
  describeOutcome,
  describeOvertake,
  describeRun,
  describeRunTime,
  runOutcome,
} from './thread-text.js';

const zoomStep = 0.5;
const wheelStep = 0.0015;

/** Returns the view of a timeline. `selected` is the span in the address; null shows the whole. */
const useTimelineView = (
  whole: TimeSpan,
  selected: TimeSpan | null,
  onSelect: (span: TimeSpan | null) => void,
) => {
  const span = selected ?? whole;
  const show = (next: TimeSpan): void =>
    onSelect(next.fromMs <= whole.fromMs && next.toMs >= whole.toMs ? null : next);
  const zoom = (factor: number): void => show(zoomSpan(span, factor, (span.fromMs + span.toMs) / 2, whole));
  return {
    whole,
    span,
    isWhole: selected === null,
    show,
    showAll: () => onSelect(null),
    zoomIn: () => zoom(zoomStep),
    zoomOut: () => zoom(1 / zoomStep),
  };
};

type TimelineView = ReturnType<typeof useTimelineView>;

/** Dragging moves the timeline; the wheel with Ctrl or ⌘ zooms it. The wheel alone scrolls the page. */
const useTimelinePointer = (svg: RefObject<SVGSVGElement | null>, view: TimelineView) => {
  const [dragged, setDragged] = useState<{ readonly x: number; readonly span: TimeSpan } | null>(null);
  const latest = useRef(view);
  useEffect(() => {
    latest.current = view;
  });
  useEffect(() => {
    const element = svg.current;
    const onWheel = (event: WheelEvent): void => {
      if (element === null || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      const { span, whole, show } = latest.current;
      const box = element.getBoundingClientRect();
      const share = (event.clientX - box.left) / box.width;
      const aroundMs = span.fromMs + share * (span.toMs - span.fromMs);
      show(zoomSpan(span, Math.exp(event.deltaY * wheelStep), aroundMs, whole));
    };
    // React's wheel listener is passive and cannot prevent the scrolling of the page.
    element?.addEventListener('wheel', onWheel, { passive: false });
    return () => element?.removeEventListener('wheel', onWheel);
  }, [svg]);
  const stop = () => setDragged(null);
  return {
    'data-dragging': dragged !== null,
    onPointerDown: (event: PointerEvent<SVGSVGElement>) => {
      if (event.button === 0) setDragged({ x: event.clientX, span: view.span });
    },
    onPointerMove: (event: PointerEvent<SVGSVGElement>) => {
      if (dragged === null) return;
      const msPerPixel = (dragged.span.toMs - dragged.span.fromMs) / event.currentTarget.clientWidth;
      const byMs = (dragged.x - event.clientX) * msPerPixel;
      if (byMs !== 0) view.show(moveSpan(dragged.span, byMs, view.whole));
    },
    onPointerUp: stop,
    onPointerLeave: stop,
  };
};

const focusRun = (svg: SVGSVGElement | null, { key }: RunBar): boolean => {
  const run = svg?.querySelector<SVGAElement>(`[data-run="${key}"]`);
  run?.focus();
  return Boolean(run);
};

interface TimelineKeyOptions {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly bars: readonly RunBar[];
  readonly view: TimelineView;
  readonly onCurrent: (bar: RunBar) => void;
}

/** The keys of the timeline. `focusedKey` is the run that they focused, which is drawn even when it is out of view. */
const useTimelineKeys = ({ svg, bars, view, onCurrent }: TimelineKeyOptions) => {
  const [focusedKey, setFocusedKey] = useState<string | null>(null);
  const focus = (bar: RunBar | undefined): void => {
    if (bar === undefined) return;
    onCurrent(bar);
    setFocusedKey(bar.key);
    const revealed = revealBar(view.span, bar, view.whole);
    if (revealed !== view.span) view.show(revealed);
    // A run out of view must be drawn before it can be focused.
    if (!focusRun(svg.current, bar)) requestAnimationFrame(() => focusRun(svg.current, bar));
  };
  const onKeyDown = (event: KeyboardEvent, index: number): void => {
    const actions: Record<string, () => void> = {
      ArrowLeft: () => focus(bars[index - 1]),
      ArrowRight: () => focus(bars[index + 1]),
      Home: () => focus(bars[0]),
      End: () => focus(bars.at(-1)),
      '+': view.zoomIn,
      '=': view.zoomIn,
      '-': view.zoomOut,
      '0': view.showAll,
    };
    const action = actions[event.key];
    if (action === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    action();
  };
  return { focusedKey, onKeyDown };
};

const barTop = 8;
const barHeight = 36;
const axisTop = barHeight + 16;
const timelineHeight = axisTop + 22;
const minBarWidth = 1.5;
const barGap = 1;
const minLabelWidth = 52;
const labelPadding = 10;
/** A character of the font is 6.6 pixels wide, and browsers that hint fonts round that up. */
const labelDigitWidth = 7;
const maxRadius = 3;

/** A bar has a minimum width, but does not cover the next bar unless the runs overlap. */
const barPosition = (bar: RunBar, next: RunBar | undefined, span: TimeSpan, width: number) => {
  const x = positionOf(bar.fromMs, span, width);
  const end = positionOf(bar.toMs, span, width);
  const room =
    next === undefined || next.overlaps ? Number.POSITIVE_INFINITY : positionOf(next.fromMs, span, width) - x;
  const wanted = Math.max(end - x - barGap, minBarWidth);
  return { x, width: Math.max(Math.min(wanted, room), 0.5) };
};

const barText = ({ type, taskId }: ThreadRun, width: number, shorten: Shorten): string => {
  const room = Math.floor((width - labelPadding) / labelDigitWidth);
  return type === undefined ? `#${shortenId(taskId, room - 1)}` : showMarks(shorten(type, room, true));
};

interface RunBarLinkProps {
  readonly bar: RunBar;
  readonly position: ReturnType<typeof barPosition>;
  readonly label: string;
  readonly shorten: Shorten;
  readonly isCurrent: boolean;
  readonly onCurrent: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

const RunBarLink = ({ bar, position, label, shorten, isCurrent, onCurrent, onKeyDown }: RunBarLinkProps) => {
  const router = useRouter();
  const href = withBasePath(`/tasks/${bar.run.taskId}`);
  const { x, width } = position;
  const text = width > minLabelWidth ? barText(bar.run, width, shorten) : '';
  const shape = { x, y: barTop, width, height: barHeight, rx: Math.min(maxRadius, width / 2) };
  return (
    <a
      className="run-bar"
      href={href}
      data-run={bar.key}
      data-outcome={runOutcome(bar.run)}
      data-overlaps={bar.overlaps}
      data-current={isCurrent}
      tabIndex={isCurrent ? 0 : -1}
      // Voice control needs the visible text in the name.
      aria-label={text.includes('…') ? `${text} ${label}` : label}
      onFocus={onCurrent}
      onPointerEnter={onCurrent}
      onKeyDown={onKeyDown}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        router.history.push(href);
      }}
    >
      <rect className="run-bar-background" {...shape} />
      <rect className="run-bar-body" {...shape} />
      {text !== '' && (
        <text className="run-bar-label" x={x + 7} y={barTop + 22} clipPath="inset(0)">
          {text}
        </text>
      )}
    </a>
  );
};

const OutcomePatterns = () => (
  <defs>
    <pattern id="run-failed" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <rect width="2" height="6" fill="var(--state-backoff)" />
    </pattern>
    <pattern id="run-lapsed" width="6" height="6" patternUnits="userSpaceOnUse">
      <circle cx="3" cy="3" r="1.25" fill="var(--state-backoff)" />
    </pattern>
    <linearGradient id="run-running">
      <stop offset="0" stopColor="var(--state-running)" stopOpacity="0.42" />
      <stop offset="1" stopColor="var(--state-running)" stopOpacity="0.12" />
    </linearGradient>
  </defs>
);

const tickSpacing = 110;
const labelMargin = 36;

const formatTick = (atMs: number, stepMs: number, zone: string): string => {
  const time = formatTime(isoTime(atMs), zone);
  if (stepMs >= dayMs) return time.slice(0, 10);
  if (stepMs >= minuteMs) return time.slice(11, 16);
  return time.slice(11, stepMs >= 1_000 ? 19 : 23);
};

interface TimeAxisProps {
  readonly span: TimeSpan;
  readonly scale: RunScale;
  readonly width: number;
  readonly zone: string;
}

const pausesIn = ({ span, scale }: TimeAxisProps) =>
  scale.pauses.filter(({ drawn }) => drawn.toMs > span.fromMs && drawn.fromMs < span.toMs);

/** Round times would mislead on an axis with shortened pauses. It has the times at which the runs go on instead. */
const axisTicks = (axis: TimeAxisProps): { readonly x: number; readonly text: string }[] => {
  const { span, scale, width, zone } = axis;
  const real = scale.toReal(span);
  const pauses = pausesIn(axis);
  const { atMs, stepMs } = ticksOf(real, Math.max(2, Math.floor(width / tickSpacing)));
  if (pauses.length === 0)
    return atMs.map((ms) => ({ x: positionOf(ms, real, width), text: formatTick(ms, stepMs, zone) }));
  const textOf = (ms: number): string =>
    lengthOf(real) >= dayMs
      ? formatTime(isoTime(ms), zone).slice(5, 16)
      : formatTick(ms, Math.min(stepMs, 1_000), zone);
  const ticks = [{ x: 0, text: textOf(real.fromMs) }];
  for (const pause of pauses) {
    const x = positionOf(pause.drawn.toMs, span, width);
    if (x - (ticks.at(-1)?.x ?? 0) >= tickSpacing) ticks.push({ x, text: textOf(pause.real.toMs) });
  }
  return ticks;
};

const TimeAxis = (axis: TimeAxisProps) => (
  <g className="timeline-axis" aria-hidden="true">
    <line x1={0} x2={axis.width} y1={axisTop} y2={axisTop} />
    {axisTicks(axis).map(({ x, text }, at) => (
      <g key={at}>
        <line x1={x} x2={x} y1={axisTop} y2={axisTop + 4} />
        {(x === 0 || x > labelMargin) && x < axis.width - labelMargin && (
          <text x={x} y={axisTop + 16} textAnchor={x === 0 ? 'start' : 'middle'}>
            {text}
          </text>
        )}
      </g>
    ))}
  </g>
);

/** A shortened pause is a dotted line, with its length where that fits. */
const Pauses = (axis: TimeAxisProps) =>
  pausesIn(axis).map(({ real, drawn }) => {
    const [x1 = 0, x2 = 0] = [drawn.fromMs, drawn.toMs].map((ms) => positionOf(ms, axis.span, axis.width));
    const text = (lengthOf(real) < 1_000 ? formatPreciseDuration : formatDuration)(lengthOf(real));
    return (
      <g key={real.fromMs} className="timeline-pause" aria-hidden="true">
        <line x1={x1} x2={x2} y1={barTop + 24} y2={barTop + 24} />
        {x2 - x1 > text.length * labelDigitWidth && (
          <text x={(x1 + x2) / 2} y={barTop + 17} textAnchor="middle">
            {text}
          </text>
        )}
      </g>
    );
  });

interface RunTimelineProps {
  readonly scale: RunScale;
  readonly bars: readonly RunBar[];
  readonly view: TimelineView;
  readonly current: RunBar | undefined;
  readonly onCurrent: (bar: RunBar) => void;
}

/** The runs of a thread on one time axis, the oldest at the left. */
const RunTimeline = ({ bars, scale, view, current, onCurrent }: RunTimelineProps) => {
  const { ref, width } = useElementSize<HTMLFieldSetElement>();
  const svg = useRef<SVGSVGElement>(null);
  const zone = zoneName(useZone());
  const pointer = useTimelinePointer(svg, view);
  const { focusedKey, onKeyDown } = useTimelineKeys({ svg, bars, view, onCurrent });
  const { span } = view;
  const axis = { span, scale, width, zone };
  const shorten = useMemo(() => shortenerOf(bars.flatMap(({ run }) => run.type ?? [])), [bars]);
  return (
    <fieldset ref={ref} className="timeline-frame" aria-label="Timeline of runs">
      <svg ref={svg} className="timeline" width={width} height={timelineHeight} {...pointer}>
        <OutcomePatterns />
        <rect className="timeline-background" x={0} y={barTop} width={width} height={barHeight} />
        <Pauses {...axis} />
        {width > 0 &&
          bars.map((bar, index) => {
            const isInView = bar.toMs >= span.fromMs && bar.fromMs <= span.toMs;
            if (!isInView && bar.key !== focusedKey) return null;
            return (
              <RunBarLink
                key={bar.key}
                bar={bar}
                position={barPosition(bar, bars[index + 1], span, width)}
                label={showMarks(describeRun(bar.run, zone))}
                shorten={shorten}
                isCurrent={bar.key === current?.key}
                onCurrent={() => onCurrent(bar)}
                onKeyDown={(event) => onKeyDown(event, index)}
              />
            );
          })}
        <TimeAxis {...axis} />
      </svg>
    </fieldset>
  );
};

/** Reports runs that overlap, which R1 rules out. */
const OverlapAlert = ({ bars }: { readonly bars: readonly RunBar[] }) => {
  const overlapCount = bars.filter(({ overlaps }) => overlaps).length;
  return (
    overlapCount > 0 && (
      <p className="overlap-alert" role="alert">
        {overlapCount === 1 ? '1 run overlaps' : `${overlapCount} runs overlap`} another one. This violates
        the guarantee that at most one task of a thread runs: please report it.
      </p>
    )
  );
};

const Legend = () => (
  <ul className="timeline-legend" aria-label="Legend">
    {(['running', 'completed', 'failed', 'lapsed'] as const).map((outcome) => (
      <li key={outcome}>
        <svg viewBox="0 0 16 12" className="run-bar" data-outcome={outcome} aria-hidden="true">
          <rect className="run-bar-body" x="1" y="1" width="14" height="10" rx="2" />
        </svg>
        {outcome}
      </li>
    ))}
  </ul>
);

const ZoomButtons = ({ view }: { readonly view: TimelineView }) => (
  <fieldset className="timeline-zoom" aria-label="Zoom">
    <Button variant="default" size="compact-xs" aria-label="Zoom in" onClick={view.zoomIn}>
      +
    </Button>
    <Button variant="default" size="compact-xs" aria-label="Zoom out" onClick={view.zoomOut}>
      −
    </Button>
    <Button variant="default" size="compact-xs" disabled={view.isWhole} onClick={view.showAll}>
      All
    </Button>
  </fieldset>
);

const RunFacts = ({ run, showsError }: { readonly run: ThreadRun; readonly showsError: boolean }) => {
  const zone = zoneName(useZone());
  const { taskId, type, attempt, workerId, error } = run;
  return (
    <p className="run-facts" data-outcome={runOutcome(run)}>
      {type !== undefined && (
        <strong>
          <IsolatedText text={type} />
        </strong>
      )}
      <span>
        Task <TaskLink id={taskId} />, attempt {attempt}, <strong>{describeOutcome(run)}</strong> on{' '}
        <UntrustedText text={workerId} />
        {describeOvertake(run)}
      </span>
      <span className="run-times">
        {zone}: {describeRunTime(run, zone)}
      </span>
      {showsError && error !== undefined && (
        <span className="run-error">
          <ErrorCause inline error={error} rootCause={run.rootCause} headline={run.headline} />
        </span>
      )}
    </p>
  );
};

interface LoadedHistoryProps {
  /** The page shows the error of the last run already, so an error waits until its run is chosen. */
  readonly isLastErrorAbove?: boolean;
  readonly runs: readonly ThreadRun[];
  readonly selectedSpan: TimeSpan | null;
  readonly onSelectSpan: (span: TimeSpan | null) => void;
}

const LoadedHistory = ({
  runs,
  selectedSpan,
  onSelectSpan,
  isLastErrorAbove = false,
}: LoadedHistoryProps) => {
  const nowMs = useNow();
  // The timeline changes with the clock only while a run is in progress.
  const endMs = runs.some(({ endedAt }) => endedAt === null) ? nowMs : 0;
  const { bars, scale } = useMemo(() => {
    const real = buildBars(runs, endMs);
    const shortened = scaleOf(real);
    return { scale: shortened, bars: real.map((bar) => ({ ...bar, ...shortened.toDrawn(bar) })) };
  }, [runs, endMs]);
  // The address has real times, and the view has the times of the scale.
  const view = useTimelineView(wholeSpan(bars), selectedSpan && scale.toDrawn(selectedSpan), (span) =>
    onSelectSpan(span && scale.toReal(span)),
  );
  const [currentKey, setCurrentKey] = useState<string | null>(null);
  const current = bars.find(({ key }) => key === currentKey) ?? bars.at(-1);
  return (
    <>
      <div className="timeline-header">
        <OverlapAlert bars={bars} />
        <Legend />
        <ZoomButtons view={view} />
      </div>
      <RunTimeline
        bars={bars}
        scale={scale}
        view={view}
        current={current}
        onCurrent={({ key }) => setCurrentKey(key)}
      />
      {current !== undefined && (
        <RunFacts run={current.run} showsError={!isLastErrorAbove || current.key === currentKey} />
      )}
    </>
  );
};

const Summary = ({ history: { summary } }: Pick<HistorySectionProps, 'history'>) => (
  <p className="history-summary">
    {summary !== undefined && (
      <>
        <strong>{describeHistory(summary)}.</strong>{' '}
        <span className="faint">
          {describeCoverage(summary)} <AbsoluteTime at={summary.completeSince} />.
        </span>
      </>
    )}
  </p>
);

interface HistorySectionProps extends Omit<LoadedHistoryProps, 'runs'> {
  readonly history: ReadHistory;
  readonly aside?: ReactNode;
  /** Whether the thread runs a task or may do so: then its history is not empty, but not read yet. */
  readonly isRunning: boolean;
  /** Whether a handler may have paused the key of the first task. */
  readonly mayLackRuns?: boolean;
}

/** How the tasks of a thread have ended, and its runs on a timeline, on which no two may overlap (R1). */
export const HistorySection = ({
  history,
  aside,
  isRunning,
  mayLackRuns = false,
  ...span
}: HistorySectionProps) => {
  const { pages: query, runs, lookedBackTo } = history;
  const isLoaded = query.data !== undefined;
  const isEmpty = isLoaded && runs.length === 0;
  return (
    <Section title="History" aside={aside}>
      <Summary history={history} />
      {!isLoaded && query.error !== null && (
        <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />
      )}
      {((!isLoaded && query.error === null) || (isEmpty && isRunning)) && (
        <div className="timeline-skeleton" aria-busy="true" />
      )}
      {mayLackRuns && <p className="section-text faint">{unrecordedRuns}</p>}
      {isEmpty && !isRunning && (
        <p className="section-text faint">
          No {mayLackRuns && 'other '}run of this thread was found
          {lookedBackTo === null ? '' : ' in the recent history'}.
        </p>
      )}
      {runs.length > 0 && <LoadedHistory runs={runs} {...span} />}
      {query.hasNextPage && (
        <p className="timeline-older">
          <Button
            variant="default"
            size="compact-xs"
            loading={query.isFetchingNextPage}
            onClick={() => void query.fetchNextPage()}
          >
            Load older runs
          </Button>
          <span className="faint">
            All runs are shown back to <AbsoluteTime at={lookedBackTo} />
          </span>
        </p>
      )}
    </Section>
  );
};
