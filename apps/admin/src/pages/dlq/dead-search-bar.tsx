import { formatFilter, type TaskSummary } from '@spool/contracts';
import type { ReactNode } from 'react';
import type { DlqSearch } from '../../features/addresses/search.js';
import { useExactDeadTerms, WidenOffer } from '../../features/search/exact-terms.js';
import { useFilterFields } from '../../features/search/filter-fields.js';
import { addressOfText, searchIssuesOf, searchPartsOf } from '../../features/search/search-text.js';
import { FilterBar } from '../../features/search/task-filter.js';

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
  const exact = useExactDeadTerms(search);
  return (
    <>
      <div className="filter-row dead-task-filters">
        <FilterBar
          label="Search dead tasks"
          placeholder="A word, or error:deadlock queue:orders"
          value={formatFilter(searchPartsOf(search))}
          onChange={(text) => onChange(addressOfText(text))}
          fields={fields.filter(({ key }) => key !== 'state')}
          issues={searchIssuesOf(search)}
        />
        {children}
      </div>
      <WidenOffer {...exact} />
    </>
  );
};
