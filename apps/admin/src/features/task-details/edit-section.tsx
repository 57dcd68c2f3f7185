import { JsonText } from '@spool/client';
import type { TaskDetail } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { editQuery, type FoundEdit } from '../../api/payload-edit.js';
import { IsolatedText } from '../../ui/text/text.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { Actor } from '../activity/audit-columns.js';
import { TaskLink } from '../addresses/links.js';
import { PartUnknown } from '../reads/query-result.js';
import { DifferenceView } from '../tasks/difference-view.js';

/** Both payloads come from the service's own responses, so the difference has nothing that the operator may not read. */
const EditDifference = ({ task, edit }: { readonly task: TaskDetail; readonly edit: FoundEdit }) =>
  edit.deadTask === null ? (
    <p className="difference-note faint">
      Task {edit.deadTaskId} is no longer stored, or is in a queue that you may not read, so the difference is
      unknown.
    </p>
  ) : (
    <DifferenceView
      before={JsonText.from(edit.deadTask.payload).text}
      after={JsonText.from(task.payload).text}
      sameText={edit.hasHiddenChange ? '' : 'No visible value differs.'}
    />
  );

/** Who edited the payload of a restarted task, why, and what changed; nothing if nobody did. */
export const EditSection = ({ task }: { readonly task: TaskDetail }) => {
  const { data: edit, error } = useQuery(editQuery(task));
  if (edit === undefined) return error !== null && <PartUnknown name="Edits of the payload" error={error} />;
  if (edit === null) return null;
  return (
    <section className="payload-edit" aria-label="Edited payload">
      <p className="section-text">
        <strong>The payload was edited</strong> by <Actor actor={edit.actor} /> in the restart of task{' '}
        <TaskLink id={edit.deadTaskId} />, <AbsoluteTime at={edit.at} />.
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
      <EditDifference task={task} edit={edit} />
      {edit.hasHiddenChange && (
        <p className="difference-note">A value that the redaction hides has changed.</p>
      )}
    </section>
  );
};
