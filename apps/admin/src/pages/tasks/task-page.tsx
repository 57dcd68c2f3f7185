import { SpoolProblem } from '@spool/client';
import { getRouteApi, useNavigate } from '@tanstack/react-router';
import { useTaskWithChain } from '../../api/tasks.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { TaskActions } from '../../features/task-actions/task-actions.js';
import { AuditEntries, TaskView } from '../../features/task-details/task-view.js';
import { TaskHeading } from '../../features/tasks/task-heading.js';
import { taskName } from '../../features/tasks/task-name.js';
import { TaskBadge } from '../../features/tasks/task-status.js';
import { Page, Section } from '../../ui/page/page.js';

/** The audit entries of a missing task: they show who deleted it, and when. */
const MissingTaskAudit = ({ id, error }: { readonly id: string; readonly error: Error | null }) => {
  const mayRead = useMayOpen()('/audit');
  if (!mayRead || !(error instanceof SpoolProblem) || error.code !== 'task_not_found') return null;
  return (
    <Section title="Audit">
      <AuditEntries id={id} />
    </Section>
  );
};

const route = getRouteApi('/console/tasks/$taskId');

/** The page of one task. */
export const TaskPage = () => {
  const { taskId } = route.useParams();
  const { tab } = route.useSearch();
  const navigate = useNavigate();
  const setSearch = route.useNavigate();
  const query = useTaskWithChain(taskId);
  const leave = () => void navigate({ to: '/tasks' });
  return (
    <Page
      title={query.data === undefined ? `Task ${taskId}` : `${taskName(query.data)} · Task ${taskId}`}
      heading={query.data && <TaskHeading task={query.data} id={taskId} />}
      aside={
        query.data !== undefined && (
          <>
            <TaskBadge task={query.data} />
            <TaskActions task={query.data} onDeleted={leave} />
          </>
        )
      }
    >
      <QueryResult query={query}>
        {(task) => (
          <TaskView
            task={task}
            tab={tab}
            onDeleted={leave}
            onTab={(next) => void setSearch({ search: { tab: next }, replace: true })}
          />
        )}
      </QueryResult>
      {query.data === undefined && <MissingTaskAudit id={taskId} error={query.error} />}
    </Page>
  );
};
