import { useQueueNames } from '../../api/queues.js';
import { type FilterProps, ChoiceFilter } from '../../ui/forms/filters.js';

/** A filter by queue. */
export const QueueFilter = ({ value, onChange }: Omit<FilterProps, 'label'>) => {
  const names = useQueueNames();
  const known = value === undefined || names.includes(value) ? names : [value, ...names];
  return (
    <ChoiceFilter
      label="Queue"
      all="All queues"
      value={value}
      choices={known.map((name) => ({ value: name, label: name }))}
      onChange={onChange}
    />
  );
};
