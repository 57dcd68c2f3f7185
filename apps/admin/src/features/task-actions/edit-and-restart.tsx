import { Textarea } from '@mantine/core';
import { JsonText, SpoolProblem } from '@spool/client';
import type { TaskDetail } from '@spool/contracts';
import { useState } from 'react';
import { useRestartWithPayload } from '../../api/dead-tasks.js';
import { UnusualOutcome } from '../../api/lost-answers.js';
import { useMissingPermission } from '../../api/session.js';
import { useTask } from '../../api/tasks.js';
import { CopyText, DialogAction, DialogForm, type ActionButtonProps } from '../../ui/buttons/buttons.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { TaskLink } from '../addresses/links.js';
import { showFailure, showSuccess } from '../changes/toasts.js';
import { PartResult } from '../reads/query-result.js';
import { DifferenceView } from '../tasks/difference-view.js';
import { findPayloadIssue } from '../tasks/payload-issue.js';
import { type NamedTask, taskNameAndId } from '../tasks/task-name.js';
import { RestartOrderNotice } from './earlier-dead.js';
import { Forecast } from './forecast.js';
import { RestartedTask } from './task-restart.js';
import '../../ui/page/notice.css';
import { inConsoleWords } from '../reads/console-words.js';
import './edit-and-restart.css';

const payloadOf = ({ payload }: TaskDetail): string => JsonText.from(payload).format(2);

/** The colleague may have edited the payload too. */
const EarlierRestart = ({ task, newId }: { readonly task: TaskDetail; readonly newId: string }) => {
  const { data: restarted } = useTask(newId);
  return (
    <>
      This task has already been restarted as task <TaskLink id={newId} />
      {restarted !== undefined &&
        `, which runs with ${payloadOf(restarted) === payloadOf(task) ? 'the old' : 'an edited'} payload`}
      .
    </>
  );
};

const TooLateNotice = ({ task, text }: { readonly task: TaskDetail; readonly text: string }) => (
  <div className="hold-notice" role="alert">
    <p>
      <strong>Your edit cannot be applied.</strong>{' '}
      {task.restartedAs === undefined ? (
        'This task is no longer among the dead tasks.'
      ) : (
        <EarlierRestart task={task} newId={task.restartedAs} />
      )}
    </p>
    <CopyText text={text} label="Copy your payload" />
  </div>
);

interface PayloadFormProps {
  readonly task: TaskDetail;
  readonly isDeleted: boolean;
  readonly onDone: () => void;
}

const PayloadForm = ({ task, isDeleted, onDone }: PayloadFormProps) => {
  const { id } = task;
  const [text, setText] = useState(() => payloadOf(task));
  const restart = useRestartWithPayload(id);
  const reason = useReason();
  const issue = findPayloadIssue(text);
  const outcome = restart.data?.results[0];
  const mayBeOwnRestart =
    restart.isPending || restart.error instanceof UnusualOutcome || outcome?.status === 'ok';
  const isTooLate = (isDeleted || task.state !== 'DEAD') && !mayBeOwnRestart;
  const submit = () =>
    restart.run(
      { payloadText: text, ...reason.members },
      {
        onSuccess: ({ results: [result] }) => result?.status === 'ok' && onDone(),
        notify: ({ results: [result] }) =>
          result?.status === 'ok' && showSuccess(<RestartedTask id={result.id} newId={result.newId} />),
        notifyFailure: (error) => showFailure(`Task ${id} was not restarted`, error),
      },
    );
  return (
    <DialogForm
      submitLabel="Restart with this payload"
      isBusy={restart.isPending}
      isDisabled={issue !== null || isTooLate}
      onSubmit={submit}
    >
      <div className="payload-form">
        <Textarea
          label="Payload"
          description="The restarted task gets this payload. The dead task keeps its own. A changed payload gets a new idempotency key, so other systems take it as new work. An unchanged payload keeps the key."
          autosize
          minRows={8}
          maxRows={20}
          spellCheck={false}
          data-autofocus
          classNames={{ input: 'json-input' }}
          error={issue}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <div>
          {issue === null && !isDeleted && (
            <DifferenceView before={payloadOf(task)} after={text} sameText="The payload is unchanged." />
          )}
          {reason.field}
        </div>
      </div>
      {isTooLate ? (
        <TooLateNotice task={task} text={text} />
      ) : (
        <>
          {outcome !== undefined && outcome.status !== 'ok' && (
            <p className="hold-notice" role="alert">
              The task was not restarted. {inConsoleWords(outcome.detail)}
            </p>
          )}
          <RestartOrderNotice id={id} />
          <Forecast request={{ action: 'restart', ids: [id] }} />
        </>
      )}
    </DialogForm>
  );
};

const LoadedPayloadForm = ({ id, onDone }: { readonly id: string; readonly onDone: () => void }) => {
  const query = useTask(id);
  const { data, error } = query;
  const isDeleted = error instanceof SpoolProblem && error.code === 'task_not_found';
  if (data !== undefined) return <PayloadForm task={data} isDeleted={isDeleted} onDone={onDone} />;
  return (
    <PartResult query={query} name="Payload">
      {() => null}
    </PartResult>
  );
};

interface RestartWithPayloadProps extends Pick<ActionButtonProps, 'isHidden'> {
  readonly id: string;
  /** The task of that id, whose name the dialog then shows. */
  readonly task?: NamedTask | undefined;
}

/** Restarts a dead task with another payload. */
export const RestartWithPayloadAction = ({ id, task, ...button }: RestartWithPayloadProps) => (
  <DialogAction
    {...button}
    label="Edit and restart"
    title={`Edit and restart ${task === undefined ? `task ${id}` : taskNameAndId(task)}`}
    dialogSize={1020}
    disabledReason={useMissingPermission('operate')}
  >
    {(close) => <LoadedPayloadForm id={id} onDone={close} />}
  </DialogAction>
);
