import { counted, type DeadTaskGroup, limits } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import { deadTaskFilterOf, type DlqSearch } from '../../features/addresses/search.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { useSelectionAnnouncement } from '../../ui/selection-announcement.js';
import { ExportMenu } from './export-menu.js';

/** The number of an error's tasks that the search selects. */
export const matchCountOf = ({ isFoundByNote, matches, count }: DeadTaskGroup): number =>
  isFoundByNote === true ? 0 : (matches?.count ?? count);

interface ErrorSelectionBarProps {
  readonly errors: readonly DeadTaskGroup[];
  /** Whether every loaded error is ticked, and whether the list has further errors. */
  readonly areAllTicked: boolean;
  readonly hasMore: boolean;
  readonly search: DlqSearch;
  readonly onClear: () => void;
}

/** The search of tasks acts on any number of errors, but it cannot filter by their status. */
const SearchLink = ({ search: { queue, q, terms, status } }: Pick<ErrorSelectionBarProps, 'search'>) => (
  <Link to="/dlq" search={{ queue, q, terms, view: 'tasks' }}>
    Show all matching tasks{status !== undefined && ', of errors with any status'}
  </Link>
);

/** The actions on those dead tasks of the ticked errors that the search selects. */
export const ErrorSelectionBar = ({
  errors,
  areAllTicked,
  hasMore,
  search,
  onClear,
}: ErrorSelectionBarProps) => {
  const navigate = useNavigate();
  const tooMany =
    errors.length > limits.filterValues ? `Select ${limits.filterValues} errors at most.` : null;
  const matched = errors.filter((error) => matchCountOf(error) > 0);
  const refusal = tooMany ?? (matched.length === 0 ? 'The search matches only the note, and no task.' : null);
  const disabledReason = useMissingPermission('operate') ?? refusal;
  const count = errors.reduce((sum, error) => sum + matchCountOf(error), 0);
  const tasks = `${errors.some(({ matches }) => matches?.isExact === false) ? 'at least ' : ''}${counted(count, 'task')}`;
  useSelectionAnnouncement(errors.length, `${counted(errors.length, 'error')} with ${tasks}`);
  if (errors.length === 0) return null;
  const missesErrors = areAllTicked && hasMore;
  const filter = {
    ...deadTaskFilterOf(search),
    group: matched.map(({ group }) => group).join(','),
  };
  const plan = (action: 'restart' | 'delete') => ({
    disabledReason,
    onClick: () => void navigate({ to: '/dlq/plan', search: { action, ...filter } }),
  });
  return (
    <div className="selection-bar" role="toolbar" aria-label="Selected errors">
      <span>
        {counted(errors.length, 'error')}, {tasks}
      </span>
      {missesErrors && <span>More errors match, and are not selected.</span>}
      {(missesErrors || tooMany !== null) && <SearchLink search={search} />}
      <ActionButton label="Restart…" variant="filled" {...plan('restart')} />
      {refusal === null ? (
        <ExportMenu name="Export the selected errors" search={filter} />
      ) : (
        <ActionButton
          label="Export"
          name="Export the selected errors"
          disabledReason={refusal}
          onClick={() => undefined}
        />
      )}
      <ActionButton label="Delete…" isDestructive {...plan('delete')} />
      <ActionButton label="Clear" variant="subtle" onClick={onClear} />
    </div>
  );
};
