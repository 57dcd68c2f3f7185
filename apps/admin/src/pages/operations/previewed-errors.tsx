import { limits, type PreviewedGroup } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { queueColumn } from '../../features/addresses/links.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import { countColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';

const columns: readonly Column<PreviewedGroup>[] = [
  errorColumnOf(
    (row) => (
      <Link to="/dlq" search={{ group: row.group, queue: row.queue }} className="plain-link error-link">
        <ErrorCause compact {...errorOfGroup(row, row.count)} />
      </Link>
    ),
    { hasTwoLines: true },
  ),
  queueColumn({ showsOnPhone: true }),
  countColumn('Tasks', ({ count }) => count, { width: 64 }),
];

export const PreviewedErrors = ({ groups }: { readonly groups: readonly PreviewedGroup[] }) => (
  <div className="previewed-errors">
    <DataTable label="Errors of the tasks" columns={columns} rows={groups} rowKey={({ group }) => group} />
    {groups.length === limits.filterValues && (
      <p className="section-text faint">These are the {limits.filterValues} errors with the most tasks.</p>
    )}
  </div>
);
