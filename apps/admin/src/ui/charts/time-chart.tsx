import { formatCount } from '@spool/contracts';
import { useRef, useState, type PointerEvent } from 'react';
import { formatPreciseDuration } from '../format.js';
import { IsolatedText } from '../text/text.js';
import { useZone, zoneName } from '../time/time.js';
import {
  formatDurationTick,
  formatMinute,
  formatTimeTick,
  timeTicks,
  valueTicks,
  type TimeSpan,
  type ValueKind,
} from './time-axis.js';
import './charts.css';

/** A line of a chart. */
export interface ChartSeries {
  readonly name: string;
  readonly color: string;
  readonly isDashed?: boolean;
  /** Shown beside the name. */
  readonly total?: number | undefined;
  /** One value a step, null where there is none; empty while the values are unknown. */
  readonly values: readonly (number | null)[];
}

/** A marked span, such as a pause. */
export interface ChartMark extends TimeSpan {
  readonly label: string;
}

/** A marked moment within the span of a chart, such as a deploy. */
export interface ChartEvent {
  readonly id: string;
  readonly atMs: number;
  readonly label: string;
}

/** The span of all charts of a page, in steps. */
export interface ChartSteps extends TimeSpan {
  readonly stepMs: number;
}

interface TimeChartProps {
  readonly title: string;
  readonly kind: ValueKind;
  readonly steps: ChartSteps;
  readonly series: readonly ChartSeries[];
  readonly marks?: readonly ChartMark[] | undefined;
  readonly events?: readonly ChartEvent[] | undefined;
  readonly isLoading: boolean;
  /** Called with the span that the operator has selected with the pointer. */
  readonly onZoom?: ((span: TimeSpan) => void) | undefined;
}

const formats: Readonly<Record<ValueKind, (value: number) => string>> = {
  count: (value) => (Number.isInteger(value) ? formatCount(value) : value.toFixed(1)),
  duration: (ms) => formatPreciseDuration(Math.round(ms)),
};
const tickFormats: Readonly<Record<ValueKind, (value: number) => string>> = {
  count: formatCount,
  duration: formatDurationTick,
};

const unitsWide = 1_000;
const unitsHigh = 100;

/** The parts of a line between missing values, as points of a polyline. */
const linesOf = (
  values: readonly (number | null)[],
  xOf: (index: number) => number,
  max: number,
): string[][] => {
  const lines: string[][] = [[]];
  for (const [index, value] of values.entries()) {
    if (value === null) lines.push([]);
    else lines.at(-1)?.push(`${xOf(index)},${(unitsHigh * (1 - value / max)).toFixed(2)}`);
  }
  return lines.filter((line) => line.length > 0);
};

interface Brush {
  readonly from: number;
  readonly to: number;
}

/** The position of the pointer, and the span that it has selected, as parts of the width. */
const usePointer = (steps: ChartSteps, onZoom: TimeChartProps['onZoom']) => {
  const plot = useRef<HTMLDivElement>(null);
  const [at, setAt] = useState<number | null>(null);
  const [brush, setBrush] = useState<Brush | null>(null);
  const partOf = ({ clientX }: PointerEvent): number => {
    const { left = 0, width = 1 } = plot.current?.getBoundingClientRect() ?? {};
    return Math.min(1, Math.max(0, (clientX - left) / Math.max(1, width)));
  };
  const finish = () => {
    const spanMs = steps.toMs - steps.fromMs;
    const timeOf = (part: number): number =>
      Math.round((steps.fromMs + part * spanMs) / steps.stepMs) * steps.stepMs;
    if (brush !== null) {
      const span = {
        fromMs: timeOf(Math.min(brush.from, brush.to)),
        toMs: timeOf(Math.max(brush.from, brush.to)),
      };
      if (span.toMs - span.fromMs > steps.stepMs) onZoom?.(span);
    }
    setBrush(null);
  };
  const handlers = {
    onPointerMove: (event: PointerEvent) => {
      setAt(partOf(event));
      if (brush !== null) setBrush({ ...brush, to: partOf(event) });
    },
    onPointerLeave: () => {
      setAt(null);
      setBrush(null);
    },
    onPointerDown: (event: PointerEvent) => {
      if (onZoom === undefined || event.button !== 0 || event.pointerType !== 'mouse') return;
      event.preventDefault();
      setBrush({ from: partOf(event), to: partOf(event) });
    },
    onPointerUp: finish,
  };
  return { plot, at, brush, handlers };
};

const percent = (part: number): string => `${part * 100}%`;

interface TooltipProps extends Pick<TimeChartProps, 'kind' | 'series' | 'steps' | 'events'> {
  readonly index: number;
  readonly x: number;
  readonly mark: ChartMark | undefined;
}

/** The values of every series at one step. */
const ChartTooltip = ({ kind, series, steps, index, x, mark, events = [] }: TooltipProps) => {
  const ofStep = events.filter(({ atMs }) => Math.floor((atMs - steps.fromMs) / steps.stepMs) === index);
  const zone = zoneName(useZone());
  return (
    <div
      className="chart-tooltip"
      style={x < 0.5 ? { left: percent(x), marginLeft: 10 } : { right: percent(1 - x), marginRight: 10 }}
    >
      <div className="faint">{formatMinute(steps.fromMs + index * steps.stepMs, zone)}</div>
      {series.map(({ name, color, values }) => {
        const value = values[index] ?? null;
        return (
          <div className="chart-tooltip-row" key={name}>
            <i className="chart-key" style={{ background: color }} />
            {name}
            <b>{value === null ? '–' : formats[kind](value)}</b>
          </div>
        );
      })}
      {mark !== undefined && <IsolatedText className="chart-tooltip-mark" text={mark.label} />}
      {ofStep.map(({ id, label }) => (
        <IsolatedText className="chart-tooltip-event" key={id} text={label} />
      ))}
    </div>
  );
};

const Legend = ({ title, series }: Pick<TimeChartProps, 'title' | 'series'>) => (
  <figcaption>
    <span>{title}</span>
    <span className="chart-legend">
      {series.map(({ name, color, total, isDashed = false }) => (
        <span key={name}>
          <i className="chart-key" data-dashed={isDashed} style={{ background: color, color }} />
          {name}
          {total !== undefined && <b>{formatCount(total)}</b>}
        </span>
      ))}
    </span>
  </figcaption>
);

interface PlotProps extends Pick<TimeChartProps, 'series' | 'steps'> {
  readonly marks: readonly ChartMark[];
  readonly ticks: readonly number[];
}

/** The lines and the marked spans, drawn in units of their own, so that no size has to be measured. */
const Plot = ({ series, steps: { fromMs, toMs, stepMs }, marks, ticks }: PlotProps) => {
  const max = ticks.at(-1) ?? 1;
  const unitsPerMs = unitsWide / (toMs - fromMs);
  const xOf = (index: number): number => Math.round((index + 0.5) * stepMs * unitsPerMs * 100) / 100;
  return (
    <svg viewBox={`0 0 ${unitsWide} ${unitsHigh}`} preserveAspectRatio="none" aria-hidden="true">
      {marks.map((mark) => (
        <rect
          key={mark.fromMs}
          className="chart-mark"
          x={Math.max(0, (mark.fromMs - fromMs) * unitsPerMs)}
          width={Math.max(1, (Math.min(mark.toMs, toMs) - Math.max(mark.fromMs, fromMs)) * unitsPerMs)}
          height={unitsHigh}
        />
      ))}
      {ticks.map((tick) => (
        <line
          key={tick}
          className="chart-grid"
          x2={unitsWide}
          y1={unitsHigh * (1 - tick / max)}
          y2={unitsHigh * (1 - tick / max)}
        />
      ))}
      {series.map(({ name, color, isDashed = false, values }) =>
        linesOf(values, xOf, max).map((points) => (
          <polyline
            key={`${name} ${points[0]}`}
            // A line of no length is a dot.
            className={points.length === 1 ? 'chart-dot' : 'chart-line'}
            data-dashed={isDashed}
            points={(points.length === 1 ? [...points, ...points] : points).join(' ')}
            stroke={color}
          />
        )),
      )}
    </svg>
  );
};

const EventLines = ({ events = [], steps: { fromMs, toMs } }: Pick<TimeChartProps, 'events' | 'steps'>) =>
  events.map(({ id, atMs }) => (
    <i key={id} className="chart-event" style={{ left: percent((atMs - fromMs) / (toMs - fromMs)) }} />
  ));

/** Why a chart has no line. */
const ChartNote = ({ series, isLoading }: Pick<TimeChartProps, 'series' | 'isLoading'>) => {
  const values = series.flatMap((one) => one.values);
  if (isLoading) return <span className="chart-note">Loading…</span>;
  if (values.length === 0) return <span className="chart-note">Unknown</span>;
  return values.every((value) => value === null) && <span className="chart-note">No task in this time</span>;
};

const describe = ({ title, kind, series, events = [] }: TimeChartProps): string =>
  `${title}: ${series
    .map(({ name, values }) => {
      if (values.length === 0) return `${name} unknown`;
      const known = values.filter((value) => value !== null);
      return known.length === 0 ? `${name} none` : `${name} at most ${formats[kind](Math.max(...known))}`;
    })
    .join(', ')}${events.map(({ label }) => `. ${label}`).join('')}`;

const offsetOf = (zone: 'utc' | 'local', atMs: number): number =>
  zone === 'utc' ? 0 : -new Date(atMs).getTimezoneOffset() * 60_000;

/** A chart of values over time, with round ticks, a tooltip and a selection that zooms. */
export const TimeChart = (props: TimeChartProps) => {
  const { title, kind, steps, series, marks = [], events, onZoom } = props;
  const { fromMs, toMs, stepMs } = steps;
  const zone = useZone();
  const { plot, at, brush, handlers } = usePointer(steps, onZoom);
  const max = Math.max(0, ...series.flatMap(({ values }) => values.map((value) => value ?? 0)));
  const ticks = valueTicks(kind, max);
  const count = Math.round((toMs - fromMs) / stepMs);
  const index = at === null ? null : Math.min(count - 1, Math.floor(at * count));
  const x = index === null ? 0 : (index + 0.5) / count;
  const atMs = fromMs + x * (toMs - fromMs);
  return (
    <figure aria-label={describe(props)} aria-busy={props.isLoading}>
      <Legend title={title} series={series} />
      <div className="time-chart" aria-hidden="true">
        <div className="chart-values">
          {ticks.map((tick) => (
            <span key={tick} style={{ top: percent(1 - tick / (ticks.at(-1) ?? 1)) }}>
              {tickFormats[kind](tick)}
            </span>
          ))}
        </div>
        <div className="chart-plot" ref={plot} data-zooms={onZoom !== undefined} {...handlers}>
          <Plot series={series} steps={steps} marks={marks} ticks={ticks} />
          <EventLines events={events} steps={steps} />
          <ChartNote series={series} isLoading={props.isLoading} />
          {brush !== null && (
            <i
              className="chart-brush"
              style={{
                left: percent(Math.min(brush.from, brush.to)),
                width: percent(Math.abs(brush.to - brush.from)),
              }}
            />
          )}
          {index !== null && (
            <>
              <i className="chart-cursor" style={{ left: percent(x) }} />
              <ChartTooltip
                kind={kind}
                series={series}
                steps={steps}
                index={index}
                x={x}
                events={events}
                mark={marks.find((mark) => mark.fromMs <= atMs && atMs < mark.toMs)}
              />
            </>
          )}
        </div>
        <span className="chart-zone">{zone === 'utc' ? 'UTC' : 'local'}</span>
        <div className="chart-times">
          {timeTicks(steps, offsetOf(zone, toMs)).map((tick) => (
            <span key={tick} style={{ left: percent((tick - fromMs) / (toMs - fromMs)) }}>
              {formatTimeTick(tick, zoneName(zone))}
            </span>
          ))}
        </div>
      </div>
    </figure>
  );
};
