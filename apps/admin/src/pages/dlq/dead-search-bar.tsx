import { formatFilter, type TaskSummary } from '@spool/contracts';
import type { ReactNode } from 'react';
import type { DlqSearch } from '../../routes/search.js';
import { useFilterFields } from '../tasks/filter-fields.js';
import { FilterBar } from '../tasks/task-filter.js';
import { addressOfText, searchIssuesOf, searchPartsOf } from './search-text.js';

export interface DlqViewProps {
  readonly search: DlqSearch;
  readonly onChange: (change: Partial<DlqSearch>) => void;
}

interface DeadSearchBarProps extends DlqViewProps {
  readonly tasks?: readonly TaskSummary[];
  readonly children?: ReactNode;
}

export const DeadSearchBar = ({ search, onChange, tasks = [], children }: DeadSearchBarProps) => {
  const fields = useFilterFields(tasks, 'death');
  return (
    <div className="filter-row dead-task-filters">
      <FilterBar
        label="Search dead tasks"
        placeholder="A word, or error:deadlock queue:orders"
        value={formatFilter(searchPartsOf(search))}
        onChange={(text) => onChange(addressOfText(text, search))}
        fields={fields.filter(({ key }) => key !== 'state')}
        issues={searchIssuesOf(search)}
      />
      {children}
    </div>
  );
};
