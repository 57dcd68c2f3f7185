import type { HealthProblem, HealthProblems } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { countProblems } from '../../components/problem-count.js';
import { groupByQueue } from '../../components/problem-groups.js';
import { IsolatedText } from '../../components/text.js';
import { actionsColumn, DataTable, type Column } from '../../table/data-table.js';

interface ProblemRow extends Pick<HealthProblem, 'severity' | 'message'> {
  readonly key: string;
  /** Missing for a failing channel, which no silence covers. */
  readonly problem?: HealthProblem;
}

const columns: readonly Column<ProblemRow>[] = [
  {
    name: 'Severity',
    width: 90,
    showsOnPhone: false,
    cell: ({ severity }) => (severity === 'info' ? 'note' : severity),
  },
  { name: 'Problem', cell: ({ message }) => <IsolatedText title={message} text={message} /> },
  actionsColumn(
    80,
    ({ problem }) =>
      problem !== undefined && (
        <Link
          to="/alerts"
          search={{ silence: problem.queue, kind: problem.kind }}
          aria-label={`Silence ${problem.kind} in ${problem.queue}`}
        >
          Silence
        </Link>
      ),
  ),
];

const rowsOf = ({ items, failingChannels = [] }: HealthProblems): ProblemRow[] => [
  ...failingChannels.map(({ channel, message }) => ({ key: channel, severity: 'warning' as const, message })),
  ...groupByQueue(items)
    .flatMap(({ lines }) => lines)
    .map(({ problem }) => {
      const { kind, queue, subject, severity, message } = problem;
      return { key: `${kind} ${queue} ${subject.id} ${severity}`, severity, message, problem };
    }),
];

/** The problems that the Overview lists, each with a link to its silence. */
export const ProblemTable = ({ problems }: { readonly problems: HealthProblems }) => {
  const { problemsText, notesText } = countProblems(problems);
  const rows = rowsOf(problems);
  return (
    <>
      <p className="faint section-text">{`${problemsText} ${notesText}`.trim()}.</p>
      {rows.length > 0 && (
        <DataTable label="Problems" columns={columns} rows={rows} rowKey={({ key }) => key} />
      )}
    </>
  );
};
