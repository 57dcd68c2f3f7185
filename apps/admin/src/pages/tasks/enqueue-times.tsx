import { compileFilter, formatFilter, parseFilter } from '@spool/contracts';
import { useState } from 'react';
import { TimeFilter } from '../../components/filters.js';
import { isoTime } from '../../format.js';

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

/** Date fields for the parts `from:` and `until:` of a filter. */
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
    </div>
  );
};
