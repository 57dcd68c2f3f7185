import {
  actionTraits,
  formatCount,
  type Operation,
  operationOutcome,
  type OperationOutcome,
  type OperationTask,
  unitOf,
} from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import { useOperationTasks } from '../../api/operation-tasks.js';
import { keyOfTask, useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import { queueColumn, taskColumn, threadColumn } from '../../features/addresses/links.js';
import { awaitsEnds } from '../../features/operations/operation-text.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { ChoiceFilter } from '../../ui/forms/filters.js';
import { Section } from '../../ui/page/page.js';
import { typeColumnOf, type Column } from '../../ui/tables/columns.js';
import { exportRestart } from './restart-export.js';
import { firstOutcomes, presentOutcomeOf } from './task-outcomes.js';
import './operation-tasks.css';

const route = getRouteApi('/console/operations/$operationId');

const outcomesOf = ({ action }: Operation): readonly OperationOutcome[] => {
  if (awaitsEnds({ action })) return operationOutcome.exclude(['deleted', 'done']).options;
  return actionTraits[action].isFinal === true
    ? ['pending', 'deleted', 'failed']
    : ['pending', 'done', 'failed', 'undone'];
};

const outcomeChoices = (operation: Operation) =>
  outcomesOf(operation).map((outcome) => ({ value: outcome, label: firstOutcomes[outcome].label }));

/** What happened to a task before its present outcome. */
const remarks: Readonly<Partial<Record<OperationOutcome, string>>> = {
  failed_again: 'after it failed again',
  undone: 'after the undo',
  failed: 'not by this restart',
};

const RestartOutcome = ({ task }: { readonly task: OperationTask }) => {
  const present = presentOutcomeOf(task);
  const remark = present === null ? 'first outcome only' : remarks[task.outcome];
  return (
    <>
      <StatusBadge {...(present ?? firstOutcomes[task.outcome])} />
      {remark !== undefined && <span className="outcome-remark"> {remark}</span>}
    </>
  );
};

/** The latest task, unless that is still the dead task itself. */
const latestIdOf = ({ id, newId, current }: OperationTask): string | null =>
  current?.id === id ? null : (current?.id ?? newId);

const position: Column<OperationTask> = {
  name: 'Position',
  width: 64,
  align: 'end',
  showsOnPhone: false,
  cell: ({ place }) => formatCount(place),
};

const restartColumns: readonly Column<OperationTask>[] = [
  position,
  // A phone gives its first column the spare width, which "no longer recorded" needs.
  { name: 'Outcome', width: 156, hasTwoLines: true, cell: (task) => <RestartOutcome task={task} /> },
  taskColumn('Dead task', ({ id }) => id),
  taskColumn('Latest task', latestIdOf, { width: 104 }),
  queueColumn(),
  threadColumn({ hasOwnLineOnPhone: true }),
  typeColumnOf(({ type }) => type, { showsOnPhone: false }),
];

const otherColumns: readonly Column<OperationTask>[] = [
  position,
  taskColumn('Task', ({ id }) => id, { width: 104 }),
  { name: 'Outcome', width: 130, cell: ({ outcome }) => <StatusBadge {...firstOutcomes[outcome]} /> },
  queueColumn(),
  threadColumn({ hasOwnLineOnPhone: true }),
];

/** The tasks or threads of an operation, with their outcomes. */
export const OperationTasks = ({ operation }: { readonly operation: Operation }) => {
  const outcome = operationOutcome.safeParse(route.useSearch().outcome).data;
  const navigate = route.useNavigate();
  const isRestart = awaitsEnds(operation);
  const list = useOperationTasks(operation.id, outcome);
  const columns = useColumnsWithKey(isRestart ? restartColumns : otherColumns, list.rows, keyOfTask);
  return (
    <Section
      title={unitOf(operation.action) === 'task' ? 'Tasks' : 'Threads'}
      aside={
        <div className="operation-task-actions">
          <ChoiceFilter
            label={isRestart ? 'First outcome' : 'Outcome'}
            all="All"
            value={outcome}
            choices={outcomeChoices(operation)}
            onChange={(value) =>
              void navigate({ search: (before) => ({ ...before, outcome: value }), replace: true })
            }
          />
          {isRestart && (
            <ActionButton label="Export CSV" onClick={() => void exportRestart(operation, outcome)} />
          )}
        </div>
      }
    >
      <LiveTable
        label="Tasks of the operation"
        columns={columns}
        list={list}
        isFiltered={outcome !== undefined}
        emptyText="The operation has no tasks."
      />
    </Section>
  );
};
