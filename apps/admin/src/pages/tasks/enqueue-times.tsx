import { compileFilter, formatFilter, parseFilter } from '@spool/contracts';
import { useState } from 'react';
import { isoTime } from '../../ui/format.js';
import { ChoiceFilter, TimeFilter } from '../../ui/forms/filters.js';

const labels = { from: 'Enqueued from', until: 'Until' } as const;
type TimeKey = keyof typeof labels;

/** Tracks half-typed times. `issue` says why no action may use the filter; null when they may. */
export const useEnqueueTimes = () => {
  const [isFromIncomplete, from] = useState(false);
  const [isUntilIncomplete, until] = useState(false);
  const label = isFromIncomplete ? labels.from : labels.until;
  return {
    issue: isFromIncomplete || isUntilIncomplete ? `Correct “${label}” first.` : null,
    onIncomplete: { from, until },
  };
};

interface EnqueueTimesProps {
  readonly q: string;
  readonly times: ReturnType<typeof useEnqueueTimes>;
  readonly onChange: (q: string | undefined) => void;
}

const endChoices = [
  { value: '<10m', label: 'In the last 10 minutes' },
  { value: '<1h', label: 'In the last hour' },
  { value: '<24h', label: 'In the last 24 hours' },
  { value: '>24h', label: 'Over 24 hours ago' },
];

const EndFilter = ({ q, onChange }: Omit<EnqueueTimesProps, 'times'>) => {
  const parts = parseFilter(q);
  const chosen = parts.find(({ key }) => key === 'ended')?.value;
  const isTyped = chosen !== undefined && endChoices.every(({ value }) => value !== chosen);
  return (
    <ChoiceFilter
      label="Ended"
      all="Any time, or not yet"
      value={chosen}
      choices={isTyped ? [...endChoices, { value: chosen, label: chosen }] : endChoices}
      onChange={(value) => {
        const others = parts.filter(({ key }) => key !== 'ended');
        onChange(formatFilter(value === undefined ? others : [...others, { key: 'ended', value }]));
      }}
    />
  );
};

/** Fields for the parts `from:`, `until:` and `ended:` of a filter. */
export const EnqueueTimes = ({ q, times, onChange }: EnqueueTimesProps) => {
  const { from, to } = compileFilter(q).values;
  const field = (key: TimeKey, ms: number | undefined) => (
    <TimeFilter
      label={labels[key]}
      value={ms === undefined ? undefined : isoTime(ms)}
      onIncomplete={times.onIncomplete[key]}
      onChange={(value) => {
        const others = parseFilter(q).filter((part) => part.key !== key);
        onChange(formatFilter(value === undefined ? others : [...others, { key, value }]));
      }}
    />
  );
  return (
    <div className="filters">
      {field('from', from)}
      {field('until', to)}
      <EndFilter q={q} onChange={onChange} />
    </div>
  );
};
