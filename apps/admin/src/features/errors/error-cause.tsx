import { errorSummary, parseTrace, type RootCause, rootCauseOf, withoutPackage } from '@spool/contracts';
import { useMemo, useState } from 'react';
import { CopyText } from '../../ui/buttons/buttons.js';
import { IsolatedText, UntrustedBlock } from '../../ui/text/text.js';
import { StackTrace } from './stack-trace.js';
import './error-cause.css';

interface ReportedError {
  readonly type: string | null;
  readonly message: string;
  readonly stack?: string | undefined;
}

interface ErrorCauseProps {
  readonly error: ReportedError;
  /** The root cause that the service found. Without it, the stack is searched. */
  readonly rootCause?: RootCause | undefined;
  /** Two lines for a row, without controls, so that it can be inside a link. */
  readonly compact?: boolean;
  /** Like `compact`, in one line. */
  readonly inline?: boolean;
}

interface Cause extends RootCause {
  readonly isOneOfSeveral: boolean;
}

const findCause = ({ type, message, stack }: ReportedError, known: RootCause | undefined): Cause => {
  const [chain, ...others] = parseTrace(stack ?? '').chains;
  return { ...(known ?? rootCauseOf({ type, message }, chain)), isOneOfSeveral: others.length > 0 };
};

const functionsOf = (cause: Cause): string =>
  [cause.function, cause.caller]
    .flatMap((name) => (name === undefined ? [] : withoutPackage(name)))
    .join(' from ');

const phoneTypeCharacters = 12;

const CauseLine = ({ cause }: { readonly cause: Cause }) => {
  const shortType = withoutPackage(cause.type ?? '');
  const isLong = shortType.length > phoneTypeCharacters && cause.message !== '';
  const text = [errorSummary(cause.message), functionsOf(cause) || cause.place].filter(Boolean).join(' · ');
  return (
    <>
      {cause.type !== null && (
        <>
          <IsolatedText
            className={isLong ? 'untrusted long-error-type' : 'untrusted'}
            title={cause.type}
            text={shortType}
          />{' '}
        </>
      )}
      <IsolatedText className="faint" title={text} text={text} />
    </>
  );
};

const CauseLines = ({ cause, where }: { readonly cause: Cause; readonly where: string }) => {
  const message = errorSummary(cause.message);
  return (
    <>
      {(cause.type !== null || where !== '') && (
        <span className="error-cause-origin">
          {cause.type !== null && (
            <IsolatedText className="error-cause-type" title={cause.type} text={withoutPackage(cause.type)} />
          )}{' '}
          {where !== '' && <IsolatedText className="faint" title={where} text={`in ${where}`} />}
        </span>
      )}{' '}
      <IsolatedText className="error-cause-message" title={message} text={message} />
    </>
  );
};

const errorAsText = ({ type, message, stack }: ReportedError): string =>
  [type === null ? message : `${type}: ${message}`, stack ?? ''].join('\n').trim();

/** A longer message may be cut on a phone. */
const wholeMessageCharacters = 120;

const CauseBlock = ({ error, cause }: { readonly error: ReportedError; readonly cause: Cause }) => {
  const [isOpen, setOpen] = useState(false);
  const { type, message, stack = '' } = error;
  const functions = functionsOf(cause);
  const { place = '' } = cause;
  const where = functions !== '' && place !== '' ? `${functions} (${place})` : functions || place;
  const isWrapped = type !== cause.type || (message !== '' && message !== cause.message);
  // A wrapper often quotes its cause, which is shown above.
  const ownMessage = cause.message === '' ? message : message.replace(cause.message, '…');
  const wrapper = [withoutPackage(type ?? ''), ownMessage === '…' ? '' : errorSummary(ownMessage)];
  const isCut = message.length > wholeMessageCharacters || errorSummary(message) !== message;
  return (
    <div className="error-cause">
      <CauseLines cause={cause} where={where} />
      {cause.isOneOfSeveral && <p className="faint">This is the first of several root causes.</p>}
      {isWrapped && (
        <p className="faint error-cause-wrapper">
          Reported as <IsolatedText text={wrapper.filter(Boolean).join(': ')} />
        </p>
      )}
      <div className="error-cause-actions">
        {(stack !== '' || isCut) && (
          <button
            type="button"
            className="error-cause-toggle"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen ? 'Hide' : 'Show'} the {stack === '' ? 'whole message' : 'trace'}
          </button>
        )}
        <CopyText text={errorAsText(error)} label="Copy error" />
      </div>
      {isOpen && isCut && !stack.includes(message) && <UntrustedBlock label="Message" text={message} />}
      {isOpen && stack !== '' && <StackTrace stack={stack} />}
    </div>
  );
};

/** Stands in a row for the error that the top of its view shows. */
export const ErrorAbove = () => <span className="faint">The error above</span>;

/** An error by its root cause: the type and the function, the message below, and the trace on request. */
export const ErrorCause = ({ error, rootCause, compact = false, inline = false }: ErrorCauseProps) => {
  const { type, message, stack } = error;
  const cause = useMemo(
    () => findCause({ type, message, stack }, rootCause),
    [type, message, stack, rootCause],
  );
  if (inline) return <CauseLine cause={cause} />;
  return compact ? (
    <span className="error-cause" data-compact>
      <CauseLines cause={cause} where={functionsOf(cause) || (cause.place ?? '')} />
    </span>
  ) : (
    <CauseBlock error={error} cause={cause} />
  );
};
