import { Button } from '@mantine/core';
import type { DeadTaskHistogram } from '@spool/contracts';
import { useState } from 'react';
import { useDeathHistogram } from '../../api/dead-tasks.js';
import { QueueFilter, TextFilter, TimeFilter, type Span } from '../../components/filters.js';
import { PartUnknown } from '../../components/query-result.js';
import { dayMs, formatCounted, hourMs, isoTime, minuteMs } from '../../format.js';
import { deadTaskFilterOf, deadTaskQueryOf, timeIssuesOf, type DlqSearch } from '../../routes/search.js';
import { DeathHistogram } from './death-histogram.js';

/** Tracks the fields of times. `issue` says why no action may use the filter; null when they may. */
export const useTimeFields = (search: DlqSearch) => {
  const [isFromIncomplete, onFromIncomplete] = useState(false);
  const [isToIncomplete, onToIncomplete] = useState(false);
  const issues = timeIssuesOf(search);
  const isFromWrong = isFromIncomplete || issues.from !== undefined;
  const isWrong = isFromWrong || isToIncomplete || issues.to !== undefined;
  return {
    issue: isWrong ? `Correct “${isFromWrong ? 'Died from' : 'Until'}” first.` : null,
    from: { issue: issues.from, onIncomplete: onFromIncomplete },
    to: { issue: issues.to, onIncomplete: onToIncomplete },
  };
};

const presets = [
  ['15 minutes', 15 * minuteMs],
  ['hour', hourMs],
  ['2 hours', 2 * hourMs],
  ['24 hours', dayMs],
  ['7 days', 7 * dayMs],
] as const;

/** In whole seconds, as the field shows it. */
const spanOfLast = (durationMs: number): Span => ({
  from: isoTime(Math.floor((Date.now() - durationMs) / 1_000) * 1_000),
  to: undefined,
});

/** The first and the last bar may reach beyond the filter, where they have counted nothing. */
const spanWithin = ({ from, to }: DlqSearch, fromMs: number, toMs: number): Span => ({
  from: Date.parse(from ?? '') > fromMs ? from : isoTime(fromMs),
  to: Date.parse(to ?? '') < toMs ? to : isoTime(toMs),
});

const describeMatches = ({ total, isExact }: DeadTaskHistogram): string =>
  `${isExact ? '' : 'At least '}${formatCounted(total, 'dead task matches', 'dead tasks match')}`;

interface DeathTimesProps {
  readonly search: DlqSearch;
  readonly issue: string | null;
  readonly onSelect: (span: Span) => void;
}

/** The number of matches, and the quick ways to choose times: presets and the histogram. */
const DeathTimes = ({ search, issue, onSelect }: DeathTimesProps) => {
  const { data, error, isPlaceholderData } = useDeathHistogram(deadTaskQueryOf(search));
  const isCurrent = data !== undefined && !isPlaceholderData && error === null;
  const preset = (label: string, span: () => Span) => (
    <Button key={label} variant="subtle" size="compact-xs" onClick={() => onSelect(span())}>
      {label}
    </Button>
  );
  return (
    <section className="death-times" aria-label="Times of death">
      <div className="death-times-head">
        <output aria-label="Matches">{issue ?? (isCurrent ? describeMatches(data) : '\u00A0')}</output>
        <div className="death-presets">
          {presets.map(([name, durationMs]) => preset(`Last ${name}`, () => spanOfLast(durationMs)))}
          {preset('Any time', () => ({ from: undefined, to: undefined }))}
        </div>
      </div>
      <div className="death-chart">
        {error !== null && issue === null && <PartUnknown name="Matches" error={error} />}
        {error === null && data !== undefined && data.buckets.length > 0 && (
          <DeathHistogram
            histogram={data}
            isOutdated={isPlaceholderData || issue !== null}
            onSelect={(fromMs, toMs) => onSelect(spanWithin(search, fromMs, toMs))}
          />
        )}
      </div>
    </section>
  );
};

interface DeadTaskFiltersProps {
  readonly search: DlqSearch;
  readonly times: ReturnType<typeof useTimeFields>;
  readonly onChange: (change: Partial<DlqSearch>) => void;
}

/** The filter of the list of dead tasks. */
export const DeadTaskFilters = ({ search, times, onChange }: DeadTaskFiltersProps) => {
  const filter = deadTaskFilterOf(search);
  // A chosen span replaces what is half typed, also in a field whose value it does not change.
  const [spanCount, setSpanCount] = useState(0);
  const field = (name: keyof typeof filter) => ({
    value: filter[name],
    onChange: (value: string | undefined) => onChange({ [name]: value }),
  });
  return (
    <>
      <search className="filters dead-task-filters" aria-label="Filter dead tasks">
        <QueueFilter {...field('queue')} />
        <TextFilter label="Thread" {...field('thread')} />
        <TextFilter label="Type" {...field('type')} />
        <TextFilter label="Tag" {...field('tag')} />
        {(search.group === undefined || search.error !== undefined) && (
          <TextFilter label="Error type" {...field('error')} />
        )}
        <TimeFilter key={`from ${spanCount}`} label="Died from" {...field('from')} {...times.from} />
        <TimeFilter key={`to ${spanCount}`} label="Until" {...field('to')} {...times.to} />
      </search>
      <DeathTimes
        search={search}
        issue={times.issue}
        onSelect={(span) => {
          setSpanCount(spanCount + 1);
          onChange(span);
        }}
      />
    </>
  );
};
