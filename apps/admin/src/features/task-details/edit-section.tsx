import { JsonText, SpoolProblem } from '@spool/client';
import type { PayloadEdit, TaskDetail } from '@spool/contracts';
import { useTask } from '../../api/tasks.js';
import { IsolatedText } from '../../ui/text/text.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { Actor } from '../activity/audit-columns.js';
import { TaskLink } from '../addresses/links.js';
import { PartResult } from '../reads/query-result.js';
import { DifferenceView } from '../tasks/difference-view.js';

interface EditProps {
  readonly task: TaskDetail;
  readonly edit: PayloadEdit;
  readonly deadTaskId: string;
}

/** Both payloads come from the service's own responses, so the difference has nothing that the operator may not read. */
const EditDifference = ({ task, edit, deadTaskId }: EditProps) => {
  const query = useTask(deadTaskId);
  // The query keeps its last response after an erasure.
  if (query.error instanceof SpoolProblem && query.error.code === 'task_not_found')
    return (
      <p className="difference-note faint">
        Task {deadTaskId} is no longer stored, or is in a queue that you may not read, so the difference is
        unknown.
      </p>
    );
  return (
    <PartResult query={query} name="Difference">
      {({ payload }) => (
        <DifferenceView
          before={JsonText.from(payload).text}
          after={JsonText.from(task.payload).text}
          sameText={edit.hasHiddenChange ? '' : 'No visible value differs.'}
        />
      )}
    </PartResult>
  );
};

/** Who edited the payload of a restarted task, why, and what changed; nothing for any other task. */
export const EditSection = ({ task }: { readonly task: TaskDetail }) => {
  const { edit, restartedFrom } = task;
  if (edit === undefined || restartedFrom === undefined) return null;
  return (
    <section className="payload-edit" aria-label="Edited payload">
      <p className="section-text">
        <strong>The payload was edited</strong> by <Actor actor={edit.actor} /> in the restart of task{' '}
        <TaskLink id={restartedFrom} />, <AbsoluteTime at={edit.at} />.
      </p>
      <p className="section-text">
        {edit.reason === null ? (
          <span className="faint">No reason was given.</span>
        ) : (
          <>
            Reason: <IsolatedText text={edit.reason} />
          </>
        )}
      </p>
      <EditDifference task={task} edit={edit} deadTaskId={restartedFrom} />
      {edit.hasHiddenChange && (
        <p className="difference-note">A value that the redaction hides has changed.</p>
      )}
    </section>
  );
};
