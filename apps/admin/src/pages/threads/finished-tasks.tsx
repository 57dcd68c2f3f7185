import type { QueueNameList, TaskSummary } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useNamedQueues } from '../../api/queue-names.js';
import { useKeptTasks, type ThreadKey } from '../../api/threads.js';
import { keyOfTask, useColumnsWithKey } from '../../features/addresses/limit-key-column.js';
import { queueColumn, taskColumn } from '../../features/addresses/links.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { PartResult } from '../../features/reads/query-result.js';
import { attemptColumn, errorColumn, outcomeColumn, typeColumn } from '../../features/tasks/task-columns.js';
import { Section } from '../../ui/page/page.js';
import { ageColumn, type Column } from '../../ui/tables/columns.js';

const columns: readonly Column<TaskSummary>[] = [
  taskColumn('Task', ({ id }) => id),
  outcomeColumn,
  queueColumn(),
  { ...typeColumn, showsOnPhone: true, hasOwnLineOnPhone: true },
  { ...errorColumn, showsOnPhone: false },
  attemptColumn,
  ageColumn('Enqueued', ({ enqueuedAt }) => enqueuedAt, { showsOnPhone: false }),
  ageColumn('Finished', ({ finishedAt }) => finishedAt, { showsOnPhone: false }),
];

interface ThreadProps {
  readonly thread: ThreadKey;
  /** Whether the history shows that the id is right. */
  readonly hasHistory: boolean;
}

const KeptTasks = ({ thread, hasHistory, queues }: ThreadProps & { readonly queues: QueueNameList }) => {
  const scopes = new Map(queues.items.map(({ name, threadScope }) => [name, threadScope]));
  const scopeOf = (queue = ''): string | null => (scopes.get(queue) === 'queue' ? queue : null);
  const list = useKeptTasks(thread, ({ queue }) => scopeOf(queue) === scopeOf(thread.queue));
  return (
    <Section
      title="Tasks, newest first"
      aside={
        list.rows.some(({ state }) => state === 'DEAD') && (
          <Link
            to="/dlq"
            search={{ thread: thread.threadId, queue: scopeOf(thread.queue) ?? undefined, view: 'tasks' }}
          >
            Dead tasks of this thread
          </Link>
        )
      }
    >
      <LiveTable
        label="Finished tasks of the thread"
        columns={useColumnsWithKey(columns, list.rows, keyOfTask)}
        list={list}
        emptyText={
          hasHistory
            ? 'Only the history is left of this thread.'
            : 'Spool has no task with this thread id. Check the id, or the retention of the queue.'
        }
      />
    </Section>
  );
};

/** What became of the tasks of a thread that has no members. */
export const FinishedTasks = (props: ThreadProps) => (
  <PartResult query={useNamedQueues()} name="Tasks">
    {(queues) => <KeptTasks {...props} queues={queues} />}
  </PartResult>
);
