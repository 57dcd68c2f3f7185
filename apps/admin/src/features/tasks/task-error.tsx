import { JsonText } from '@spool/client';
import type { TaskDetail, TaskError } from '@spool/contracts';
import { IsolatedText } from '../../ui/text/text.js';
import { ErrorCause } from '../errors/error-cause.js';
import './task-error.css';

/** Returns the last error of a task. Only the history contains the stack, but an expiry is no attempt. */
export const lastErrorOf = (task: TaskDetail): TaskError | undefined =>
  task.expired === true && task.error !== undefined
    ? task.error
    : (task.history.findLast((attempt) => attempt.error !== undefined)?.error ?? task.error);

/** More than three lines of a phone. The tab has the whole payload. */
const payloadCharacters = 300;

/** Why a task died. A phone also gets the beginning of the payload, whose tab is below its first screen. */
export const DeathCause = ({ task }: { readonly task: TaskDetail }) => {
  const error = lastErrorOf(task);
  if (error === undefined) return null;
  const payload = JsonText.from(task.payload).text;
  return (
    <section className="death-cause" aria-label="Root cause">
      <ErrorCause key={task.id} error={error} />
      <p className="death-cause-payload">
        <span className="faint">Payload</span>{' '}
        <IsolatedText
          className="untrusted"
          text={payload.length > payloadCharacters ? `${payload.slice(0, payloadCharacters)}…` : payload}
        />
      </p>
    </section>
  );
};
