import { Textarea } from '@mantine/core';
import { counted, type DeadTaskGroup, describeErrorKeys, formatCount } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useErrorGroup, useReopenGroup, useResolveGroup } from '../../api/dead-tasks.js';
import { useMissingPermission } from '../../api/session.js';
import { deadTaskFilterOf, isNarrowed, type DlqSearch } from '../../features/addresses/search.js';
import { showFailure } from '../../features/changes/toasts.js';
import { DeathsSparkline, GroupStatusBadge } from '../../features/error-lists/error-groups.js';
import { ErrorCause } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import { SampleMessages } from '../../features/errors/sample-messages.js';
import { PendingNotice } from '../../features/operations/pending-operations.js';
import { PartResult } from '../../features/reads/query-result.js';
import { ActionButton, DialogAction, DialogForm } from '../../ui/buttons/buttons.js';
import { PageActions } from '../../ui/page/page.js';
import { IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';

interface GroupProps {
  readonly group: DeadTaskGroup;
}

const notifyFailure = (error: Error) => showFailure('The status was not changed', error);

const ResolveForm = ({ group, onClose }: GroupProps & { readonly onClose: () => void }) => {
  const [note, setNote] = useState(group.note ?? '');
  const { run, isPending } = useResolveGroup(group);
  const resolve = () => run(note.trim() || null, { onSuccess: onClose, notifyFailure });
  return (
    <DialogForm submitLabel="Resolve" isBusy={isPending} onSubmit={resolve}>
      <p className="dialog-text">If another task dies with this error, Spool marks the error as regressed.</p>
      <Textarea
        label="Note"
        data-autofocus
        autosize
        minRows={2}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
    </DialogForm>
  );
};

const StatusAction = ({ group }: GroupProps) => {
  const disabledReason = useMissingPermission('operate');
  const change = useReopenGroup(group.group);
  if (group.status === 'resolved')
    return (
      <ActionButton
        label="Reopen"
        disabledReason={disabledReason}
        isBusy={change.isPending}
        onClick={() => change.run(group.note, { notifyFailure })}
      />
    );
  return (
    <DialogAction label="Resolve…" disabledReason={disabledReason} title="Mark this error as resolved?">
      {(close) => <ResolveForm group={group} onClose={close} />}
    </DialogAction>
  );
};

export interface FilterProps {
  readonly search: DlqSearch;
  /** Why no action may use the filter; null when they may. */
  readonly filterIssue: string | null;
}

const GroupActions = ({ group, search, filterIssue }: GroupProps & FilterProps) => {
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const disabledReason =
    missing ?? filterIssue ?? (group.count === 0 ? 'No dead task has this error.' : null);
  const open = (action: 'restart' | 'delete') =>
    void navigate({ to: '/dlq/plan', search: { action, ...deadTaskFilterOf(search), queue: group.queue } });
  return (
    <PageActions>
      <ActionButton
        label={isNarrowed(search) ? 'Restart matching…' : `Restart all ${formatCount(group.count)}…`}
        variant="filled"
        disabledReason={disabledReason}
        onClick={() => open('restart')}
      />
      <ActionButton
        label={isNarrowed(search) ? 'Delete matching…' : 'Delete all…'}
        isDestructive
        disabledReason={disabledReason}
        onClick={() => open('delete')}
      />
      <StatusAction group={group} />
    </PageActions>
  );
};

const otherMessages = 3;

const GroupSummary = ({ group, ...filter }: GroupProps & FilterProps) => {
  const { rootCause, count, threads, firstSeenAt, lastSeenAt, status, note } = group;
  const error = errorOfGroup(group, count);
  return (
    <>
      <div className="group-error">
        <ErrorCause {...error} />
      </div>
      <p className="group-facts">
        <GroupStatusBadge status={status} />
        <span>
          <strong>{counted(count, 'task')}</strong> dead
          {threads > 0 && `, in ${counted(threads, 'thread')}`}
        </span>
        {group.limitKeys !== undefined && <IsolatedText text={describeErrorKeys(group.limitKeys)} />}
        <span>
          first <RelativeTime at={firstSeenAt} />, last <RelativeTime at={lastSeenAt} />
        </span>
        <DeathsSparkline group={group} />
        {note !== null && <IsolatedText className="faint" text={`“${note}”`} />}
      </p>
      <SampleMessages
        sample={error.sharedText === undefined ? undefined : group.headlineSample}
        total={count}
        messages={group.messages
          ?.filter((other) => other !== (rootCause ?? group).message)
          .slice(0, otherMessages)}
      />
      <PendingNotice lead="Tasks of this error wait for their turn in" operations={group.pendingIn} />
      <GroupActions group={group} {...filter} />
    </>
  );
};

/** One error: its counts, its times, and the actions on those of its tasks that the filter selects. */
export const ErrorGroupHeader = (filter: FilterProps) => (
  <section className="group-head" aria-label="Error">
    <PartResult name="Error" query={useErrorGroup(filter.search.group, filter.search.queue)}>
      {(group) =>
        group === null || group.count === 0 ? (
          <p className="faint section-text">No dead task has this error.</p>
        ) : (
          <GroupSummary group={group} {...filter} />
        )
      }
    </PartResult>
  </section>
);
