import {
  describeErrorKeys,
  errorSummary,
  parseTrace,
  rootCauseOf,
  withoutPackage,
  type RootCause,
} from '@spool/contracts';
import { useMemo, useState } from 'react';
import { CopyText } from '../../ui/buttons/buttons.js';
import type { Column } from '../../ui/tables/columns.js';
import { IsolatedText, UntrustedBlock } from '../../ui/text/text.js';
import {
  namesOfError,
  shownHeadline,
  shortTypeOf,
  type ListedError,
  type ReportedError,
} from './error-text.js';
import { StackTrace } from './stack-trace.js';
import './error-cause.css';

interface ErrorCauseProps extends ListedError {
  /** Two lines for a row, without controls, so that it can be inside a link. */
  readonly compact?: boolean;
  /** Like `compact`, in one line. */
  readonly inline?: boolean;
  /** Begins the second line of a row. */
  readonly remark?: string | undefined;
}

interface Cause extends RootCause, Pick<ListedError, 'sharedText'> {
  readonly headline: string;
  readonly isOneOfSeveral: boolean;
}

const findCause = ({ error, rootCause, headline, sharedText }: ListedError): Cause => {
  const [chain, ...others] = parseTrace(error.stack ?? '').chains;
  return {
    ...(rootCause ?? rootCauseOf(error, chain)),
    headline: shownHeadline({ error, rootCause, headline }),
    sharedText,
    isOneOfSeveral: others.length > 0,
  };
};

const functionsOf = (cause: Cause): string =>
  [cause.function, cause.caller]
    .flatMap((name) => (name === undefined ? [] : withoutPackage(name)))
    .join(' from ');

/** An error for a row: why it happened, and then more quietly its keys, its class and its function. */
const CauseLines = ({ cause, keys }: { readonly cause: Cause; readonly keys: string }) => {
  const type = shortTypeOf(cause.type ?? '');
  const [headline = '', ...more] = namesOfError(cause.headline || type, cause.sharedText);
  const where = functionsOf(cause) || (cause.place ?? '');
  const place = [headline === type ? '' : type, where && `in ${where}`].filter(Boolean).join(' ');
  const origin = [keys, ...more, place].filter(Boolean).join(' · ');
  const title = [...new Set([headline, ...more, errorSummary(cause.message)])].join('\n').trim();
  return (
    <>
      <IsolatedText className="error-headline" title={title} text={headline} />{' '}
      {origin !== '' && (
        <IsolatedText
          className="error-origin faint"
          title={[keys, [cause.type, where].filter(Boolean).join(' in ')].filter(Boolean).join('\n')}
          text={origin}
        />
      )}
    </>
  );
};

/** An error for a page: its headline, unless the message begins with the same words, then its class, its place and its message. */
const CauseDetails = ({ cause, where }: { readonly cause: Cause; readonly where: string }) => {
  const message = errorSummary(cause.message);
  const [beginning = ''] = cause.headline.split(' … ');
  const hasHeadline = !message.replaceAll(/\s+/g, ' ').startsWith(beginning);
  const headline = cause.sharedText ?? (hasHeadline ? cause.headline : '');
  return (
    <>
      {headline !== '' && <IsolatedText className="error-cause-headline" text={headline} />}{' '}
      {(cause.type !== null || where !== '') && (
        <span className="error-cause-origin">
          {cause.type !== null && (
            <IsolatedText className="error-cause-type" title={cause.type} text={withoutPackage(cause.type)} />
          )}{' '}
          {where !== '' && <IsolatedText className="faint" title={where} text={`in ${where}`} />}
        </span>
      )}{' '}
      {cause.sharedText !== undefined && (
        <p>
          <IsolatedText text={`For example: ${cause.headline}`} />
        </p>
      )}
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
      <CauseDetails cause={cause} where={where} />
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

/** An error by its root cause. A row leads with the headline, and a page also has the message and the trace. */
export const ErrorCause = ({ compact = false, inline = false, remark, ...listed }: ErrorCauseProps) => {
  const { error, rootCause, headline, sharedText, limitKeys } = listed;
  const keys = [remark, limitKeys && describeErrorKeys(limitKeys)].filter(Boolean).join(' · ');
  const { type, message, stack } = error;
  const cause = useMemo(
    () => findCause({ error: { type, message, stack }, rootCause, headline, sharedText }),
    [type, message, stack, rootCause, headline, sharedText],
  );
  if (inline) return <CauseLines cause={cause} keys={keys} />;
  return compact ? (
    <span className="error-lines">
      <CauseLines cause={cause} keys={keys} />
    </span>
  ) : (
    <CauseBlock error={error} cause={cause} />
  );
};

/** A column of errors. It asks for the room of a headline, which a phone can give only in a line of its own. */
export const errorColumnOf = <Row,>(
  cell: Column<Row>['cell'],
  options: Partial<Column<Row>> = {},
): Column<Row> => ({
  name: 'Error',
  wishedWidth: 480,
  hasOwnLineOnPhone: true,
  cell,
  ...options,
});
