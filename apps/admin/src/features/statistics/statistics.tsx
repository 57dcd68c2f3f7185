import { Tooltip } from '@mantine/core';
import { formatCount, type QueueCounts, type Statistics, type StatisticsPoint } from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { Link, type LinkProps } from '@tanstack/react-router';
import { useEffect, useRef } from 'react';
import { useStatistics, type StatisticsSpan } from '../../api/statistics.js';
import type { TimeSpan } from '../../ui/charts/time-axis.js';
import {
  TimeChart,
  type ChartEvent,
  type ChartMark,
  type ChartSeries,
  type ChartSteps,
} from '../../ui/charts/time-chart.js';
import { formatDuration, hourMs, isoTime, minuteMs } from '../../ui/format.js';
import { Section } from '../../ui/page/page.js';
import { serverNowMs } from '../../ui/time/clock.js';
import { useNow } from '../../ui/time/time.js';
import { PartResult } from '../reads/query-result.js';
import { meaningOf, StatusIcon, statusLabel, type TaskStatus } from '../tasks/task-status.js';
import type { OldestReady } from './oldest-ready.js';
import '../../ui/charts/charts.css';
import './tiles.css';

interface TileProps {
  readonly label: string;
  readonly status?: TaskStatus;
  readonly value: string;
  /** Words before a value that is not exact. */
  readonly qualifier?: string | undefined;
  readonly link?: Pick<LinkProps, 'to' | 'search'>;
  readonly isDimmed?: boolean;
}

const Tile = ({ label, status, value, qualifier, link, isDimmed = false }: TileProps) => {
  const content = (
    <>
      <span className="tile-label">
        {status !== undefined && <StatusIcon status={status} />}
        {label}
      </span>
      <span className="tile-value" data-dimmed={isDimmed} data-status={status}>
        {qualifier !== undefined && <small>{qualifier} </small>}
        {value}
        {status === 'waiting' && <small> in threads</small>}
      </span>
    </>
  );
  const meaning = status && meaningOf(status);
  return link === undefined ? (
    <div className="tile">{content}</div>
  ) : (
    <Tooltip
      label={meaning}
      disabled={meaning === undefined}
      events={{ hover: true, focus: true, touch: false }}
    >
      <Link {...link} className="tile">
        {content}
      </Link>
    </Tooltip>
  );
};

const countTiles: Readonly<
  Record<keyof QueueCounts, { readonly label: string; readonly status: TaskStatus }>
> = {
  ready: { label: 'Ready', status: 'ready' },
  inProgress: { label: 'Running', status: 'running' },
  waiting: { label: 'Waiting', status: 'waiting' },
  scheduled: { label: 'Scheduled', status: 'scheduled' },
  backoff: { label: 'Backoff', status: 'backoff' },
  dead: { label: 'Dead', status: 'dead' },
  completed: { label: 'Completed', status: 'done' },
};

const lastDay = { kind: 'latest', spanMs: 24 * hourMs, stepMs: 5 * minuteMs } as const;

const totalOf = (
  points: readonly StatisticsPoint[],
  count: (typeof throughputLines)[number]['count'],
): number => points.reduce((sum, point) => sum + (point[count] ?? 0), 0);

/** Nothing in a queue where no task has expired. */
const ExpiredTile = ({ queue }: { readonly queue: string }) => {
  const expired = totalOf(useStatistics(lastDay, queue).data?.points ?? [], 'expired');
  const link = { to: '/tasks', search: { q: `queue:${queue} state:expired` } } as const;
  return expired > 0 && <Tile label="Expired in 24 h" value={formatCount(expired)} link={link} />;
};

interface TaskCountTilesProps {
  /** Undefined while the counts are unknown. */
  readonly counts: QueueCounts | undefined;
  readonly estimated?: readonly (keyof QueueCounts)[] | undefined;
  readonly shown: readonly (keyof QueueCounts)[];
  readonly oldestReady: OldestReady | null;
  /** The queue of the counts; all queues by default. */
  readonly queue?: string;
}

/** The counts of tasks by status. Each links to the list of its tasks. */
export const TaskCountTiles = ({ counts, estimated, shown, oldestReady, queue }: TaskCountTilesProps) => {
  const nowMs = useNow();
  const filter = queue === undefined ? '' : `queue:${queue} `;
  return (
    <section className="tiles" aria-label="Task counts">
      {shown.map((name) => {
        const { label, status } = countTiles[name];
        const qualifier = name === 'ready' ? 'at least' : 'about';
        return (
          <Tile
            key={name}
            label={label}
            status={status}
            value={counts === undefined ? '–' : formatCount(counts[name])}
            qualifier={estimated?.includes(name) === true ? qualifier : undefined}
            isDimmed={counts === undefined || counts[name] === 0}
            link={
              name === 'dead'
                ? { to: '/dlq', search: { queue } }
                : { to: '/tasks', search: { q: `${filter}state:${statusLabel(status)}` } }
            }
          />
        );
      })}
      <Tile
        label={oldestReady?.mayBePaused === true ? 'Oldest ready or paused' : 'Oldest ready'}
        value={oldestReady === null ? '–' : formatDuration(nowMs - oldestReady.atMs)}
        isDimmed={oldestReady === null}
      />
      {queue !== undefined && <ExpiredTile queue={queue} />}
    </section>
  );
};

/** The ranges of the charts, with the step of each. */
const ranges = {
  '1h': { label: '1 h', title: 'The last hour', spanMs: hourMs, stepMs: minuteMs },
  '6h': { label: '6 h', title: 'The last 6 hours', spanMs: 6 * hourMs, stepMs: 5 * minuteMs },
  '24h': { label: '24 h', title: 'The last 24 hours', spanMs: 24 * hourMs, stepMs: 15 * minuteMs },
  '8d': { label: '8 d', title: 'The last 8 days', spanMs: 192 * hourMs, stepMs: 120 * minuteMs },
} as const;
/** The name of a range. */
type RangeName = keyof typeof ranges;
const rangeNames = Object.keys(ranges) as RangeName[];

/** The time of the charts: a range up to now, or a span that the operator has selected. */
interface ShownRange {
  readonly range?: RangeName | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

const minZoomMs = 5 * minuteMs;

/** The selected span, if it is one, of at least five minutes. */
const zoomOf = ({ from, to }: ShownRange): TimeSpan | null => {
  const [fromMs, toMs] = [Date.parse(from ?? ''), Date.parse(to ?? '')];
  if (!(fromMs < toMs)) return null;
  return { fromMs, toMs: Math.max(toMs, fromMs + minZoomMs) };
};

const spanOf = (shown: ShownRange): StatisticsSpan => {
  const zoom = zoomOf(shown);
  if (zoom !== null) return { kind: 'fixed', ...zoom };
  const { spanMs, stepMs } = ranges[shown.range ?? '1h'];
  return { kind: 'latest', spanMs, stepMs };
};

/** The axes of charts whose values are still loading. */
const emptySteps = (span: StatisticsSpan): ChartSteps => {
  if (span.kind === 'fixed') return { fromMs: span.fromMs, toMs: span.toMs, stepMs: minuteMs };
  const { spanMs, stepMs } = span;
  const toMs = Math.floor(serverNowMs() / stepMs) * stepMs;
  return { fromMs: toMs - spanMs, toMs, stepMs };
};

const shownSteps = (statistics: Statistics | undefined, span: StatisticsSpan) => {
  if (statistics === undefined) return { points: [], steps: emptySteps(span) };
  const { from, stepMs, points } = statistics;
  const fromMs = Date.parse(from);
  return { points, steps: { fromMs, toMs: fromMs + Math.max(1, points.length) * stepMs, stepMs } };
};

const deploysOf = (statistics: Statistics | undefined): ChartEvent[] =>
  (statistics?.deploys ?? []).map(({ id, at, note, queue }) => ({
    id,
    atMs: Date.parse(at),
    label: queue === null ? `Deploy: ${note}` : `Deploy of ${queue}: ${note}`,
  }));

const pausesOf = (statistics: Statistics | undefined, { toMs }: ChartSteps): ChartMark[] =>
  (statistics?.pauses ?? [])
    .map(({ from, to, reason }) => ({
      fromMs: Date.parse(from),
      toMs: to === null ? toMs : Date.parse(to),
      label: reason === null ? 'Paused' : `Paused: ${reason}`,
    }))
    .filter(({ fromMs }) => fromMs < toMs);

interface ChartsProps {
  readonly points: readonly StatisticsPoint[];
  readonly steps: ChartSteps;
  readonly marks?: readonly ChartMark[] | undefined;
  readonly events: readonly ChartEvent[];
  readonly isLoading: boolean;
  readonly onZoom?: ((span: TimeSpan) => void) | undefined;
}

const throughputLines = [
  { name: 'enqueued', count: 'enqueued', color: 'var(--state-scheduled)', isDashed: true },
  { name: 'completed', count: 'completed', color: 'var(--state-done)' },
  { name: 'failed attempts', count: 'failed', color: 'var(--state-dead)' },
  { name: 'expired', count: 'expired', color: 'var(--state-backoff)', isDashed: true },
] as const;

/** The part of a step that has passed. Less than a minute would turn a few tasks into a peak. */
const elapsedMs = ({ at }: StatisticsPoint, stepMs: number): number =>
  Math.min(stepMs, Math.max(minuteMs, serverNowMs() - Date.parse(at)));

const throughputOf = (points: readonly StatisticsPoint[], stepMs: number): ChartSeries[] =>
  throughputLines
    .filter(({ count }) => count !== 'expired' || totalOf(points, count) > 0)
    .map(({ count, ...line }) => ({
      ...line,
      total: points.length === 0 ? undefined : totalOf(points, count),
      values: points.map((point) => ((point[count] ?? 0) * minuteMs) / elapsedMs(point, stepMs)),
    }));

const quantileSeries = (
  points: readonly StatisticsPoint[],
  kind: 'wait' | 'run',
  color: string,
): ChartSeries[] => [
  { name: 'p95', color, values: points.map((point) => point[kind]?.p95Ms ?? null) },
  {
    name: 'p50',
    color: 'var(--dimmed)',
    isDashed: true,
    values: points.map((point) => point[kind]?.p50Ms ?? null),
  },
];

const Throughput = ({ points, ...chart }: ChartsProps) => (
  <TimeChart
    {...chart}
    kind="count"
    title="Tasks per minute (the legend shows totals for the period)"
    series={throughputOf(points, chart.steps.stepMs)}
  />
);

/** The charts of one queue. */
const QueueCharts = ({ points, ...chart }: ChartsProps) => (
  <div className="charts">
    <TimeChart
      {...chart}
      kind="count"
      title="Depth: tasks that wait, and tasks that run"
      series={[
        { name: 'depth', color: 'var(--state-ready)', values: points.map(({ depth }) => depth) },
        {
          name: 'running',
          color: 'var(--state-running)',
          isDashed: true,
          values: points.map(({ inProgress }) => inProgress),
        },
      ]}
    />
    <Throughput points={points} {...chart} />
    <TimeChart
      {...chart}
      kind="duration"
      title="Wait: from due to dequeued"
      series={quantileSeries(points, 'wait', 'var(--state-backoff)')}
    />
    <TimeChart
      {...chart}
      kind="duration"
      title="Run: from dequeued to completed or failed"
      series={quantileSeries(points, 'run', 'var(--state-running)')}
    />
  </div>
);

/** The notice of a failed read. The charts say themselves that they load. */
const ReadFailure = ({ query }: { readonly query: UseQueryResult<Statistics> }) =>
  query.error !== null && (
    <PartResult name="Statistics" query={query}>
      {() => null}
    </PartResult>
  );

/** Charts of the last hour of all queues. */
export const StatisticsSection = () => {
  const span = spanOf({});
  const query = useStatistics(span);
  const { data } = query;
  const { points, steps } = shownSteps(data, span);
  const events = deploysOf(data);
  return (
    <Section title={ranges['1h'].title}>
      <ReadFailure query={query} />
      <div className="charts">
        <Throughput points={points} steps={steps} events={events} isLoading={query.isPending} />
        <TimeChart
          kind="duration"
          title="Latency, p95"
          events={events}
          isLoading={query.isPending}
          steps={steps}
          series={[
            {
              name: 'wait',
              color: 'var(--state-backoff)',
              isDashed: true,
              values: points.map(({ wait }) => wait?.p95Ms ?? null),
            },
            {
              name: 'run',
              color: 'var(--state-running)',
              values: points.map(({ run }) => run?.p95Ms ?? null),
            },
          ]}
        />
      </div>
    </Section>
  );
};

interface RangeChoiceProps {
  readonly shown: ShownRange;
  readonly onChange: (shown: ShownRange) => void;
}

const RangeChoice = ({ shown, onChange }: RangeChoiceProps) => {
  const selected = zoomOf(shown) === null ? (shown.range ?? '1h') : null;
  return (
    <fieldset className="range-choice" aria-label="Range">
      {rangeNames.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === selected}
          onClick={() => onChange({ range: name })}
        >
          {ranges[name].label}
        </button>
      ))}
    </fieldset>
  );
};

interface QueueStatisticsProps extends RangeChoiceProps {
  readonly queue: string;
  readonly isPaused: boolean;
}

/** Charts of one queue over a range, with its pauses and deploys. Selecting a span in a chart zooms all of them. */
export const QueueStatistics = ({ queue, isPaused, shown, onChange }: QueueStatisticsProps) => {
  const span = spanOf(shown);
  const query = useStatistics(span, queue);
  const { data, refetch } = query;
  // Statistics are polled rarely, and they contain the pauses.
  const wasPaused = useRef(isPaused);
  useEffect(() => {
    if (wasPaused.current !== isPaused) void refetch();
    wasPaused.current = isPaused;
  }, [isPaused, refetch]);
  const { points, steps } = shownSteps(data, span);
  return (
    <Section
      title={zoomOf(shown) === null ? ranges[shown.range ?? '1h'].title : 'The selected time'}
      aside={<RangeChoice shown={shown} onChange={onChange} />}
    >
      <ReadFailure query={query} />
      <QueueCharts
        points={points}
        steps={steps}
        isLoading={query.isPending}
        marks={pausesOf(data, steps)}
        events={deploysOf(data)}
        onZoom={({ fromMs, toMs }) =>
          onChange({
            range: shown.range,
            from: isoTime(fromMs),
            to: isoTime(toMs),
          })
        }
      />
    </Section>
  );
};

const sparkWidth = 84;
const sparkHeight = 18;

/** The depths of a queue over the last hour. */
export const DepthSparkline = ({ depths }: { readonly depths: readonly number[] }) => {
  const max = Math.max(1, ...depths);
  const stepPx = sparkWidth / Math.max(1, depths.length - 1);
  const points = depths.map(
    (depth, index) =>
      `${(index * stepPx).toFixed(1)},${(sparkHeight - 1 - (depth / max) * (sparkHeight - 2)).toFixed(1)}`,
  );
  return (
    <svg
      className="depth-sparkline"
      width={sparkWidth}
      height={sparkHeight}
      role="img"
      aria-label={`Depth in the last hour: ${formatCount(depths.at(-1) ?? 0)} now, at most ${formatCount(Math.max(0, ...depths))}`}
    >
      <polyline points={points.join(' ')} />
    </svg>
  );
};
