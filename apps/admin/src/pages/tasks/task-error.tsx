import { JsonText } from '@spool/client';
import {
  errorSummary,
  parseTrace,
  rootCauseOf,
  type TaskDetail,
  type TaskError,
  withoutPackage,
} from '@spool/contracts';
import { CopyText } from '../../components/buttons.js';
import { ErrorSummary, ErrorText, IsolatedText } from '../../components/text.js';
import { StackTrace } from '../../components/stack-trace.js';
import './task-error.css';

/** Returns the last error of a task. Only the history contains the stack, but an expiry is no attempt. */
export const lastErrorOf = (task: TaskDetail): TaskError | undefined =>
  task.expired === true && task.error !== undefined
    ? task.error
    : (task.history.findLast((attempt) => attempt.error !== undefined)?.error ?? task.error);

const errorAsText = ({ type, message, stack }: TaskError): string =>
  [type === null ? message : `${type}: ${message}`, stack ?? ''].join('\n').trim();

/** The error as the worker reported it. */
export const ErrorTab = ({ error }: { readonly error: TaskError }) => (
  <>
    <div className="error-head">
      <ErrorText error={error} />
      <CopyText text={errorAsText(error)} label="Copy error" />
    </div>
    {error.stack !== undefined && <StackTrace stack={error.stack} />}
  </>
);

/** More than three lines of a wide screen. The tab has the whole payload. */
const payloadCharacters = 1_000;

/** Why a task died, where, and with which payload. Each part has a bounded height, so that all fit a phone's screen. */
export const DeathCause = ({ task }: { readonly task: TaskDetail }) => {
  const error = lastErrorOf(task);
  if (error === undefined) return null;
  const [chain, ...others] = parseTrace(error.stack ?? '').chains;
  const cause = rootCauseOf(error, chain);
  const frame = [cause.function && withoutPackage(cause.function), cause.place].filter(Boolean).join(' · ');
  const payload = JsonText.from(task.payload).text;
  return (
    <section className="death-cause" aria-label="Root cause">
      <p className="death-cause-label">
        {others.length === 0 ? 'Root cause' : 'First of several root causes'}
      </p>
      <p className="death-cause-error">
        {cause.type !== null && (
          <IsolatedText className="death-cause-type" title={cause.type} text={withoutPackage(cause.type)} />
        )}{' '}
        <IsolatedText text={errorSummary(cause.message)} />
      </p>
      <dl>
        {frame !== '' && (
          <>
            <dt>In</dt>
            <dd>
              <IsolatedText className="untrusted" text={frame} />
            </dd>
          </>
        )}
        {chain.length > 1 && (
          <>
            <dt>Reported as</dt>
            <dd>
              <ErrorSummary type={error.type} message={error.message} />
            </dd>
          </>
        )}
        <dt>Payload</dt>
        <dd>
          <IsolatedText
            className="untrusted"
            text={payload.length > payloadCharacters ? `${payload.slice(0, payloadCharacters)}…` : payload}
          />
        </dd>
      </dl>
    </section>
  );
};
