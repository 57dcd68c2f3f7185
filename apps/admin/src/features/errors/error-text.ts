/** The words by which a list names an error. */
import { errorHeadline, type RootCause, withoutPackage } from '@spool/contracts';

export interface ReportedError {
  readonly type: string | null;
  readonly message: string;
  readonly stack?: string | undefined;
}

/** An error as the service lists it. */
export interface ListedError {
  readonly error: ReportedError;
  /** The root cause that the service found. Without it, the stack is searched. */
  readonly rootCause?: RootCause | undefined;
  /** The headline that the service found in the whole message, of which a list may have only the beginning. */
  readonly headline?: string | undefined;
}

/** The headline of an error. The service leaves out one that only repeats the message, and older replicas send none. */
export const shownHeadline = ({ error, rootCause, headline }: ListedError): string =>
  headline ?? errorHeadline(error.stack === undefined ? (rootCause ?? error) : error);

/** A text to compare errors by. A headline leaves out parts of the message, and a list has only the message's beginning. */
export const comparedTextOf = (listed: ListedError): string =>
  `${shownHeadline(listed)}\n${(listed.rootCause ?? listed.error).message}`;

/** A class without its package and its outer classes, such as `ServiceUnavailable`. */
export const shortTypeOf = (type: string): string => withoutPackage(type).replace(/^.*\$(?=[A-Z])/, '');

/** An error as plain text. The class follows the headline, because a message such as `'amount'` says little alone. */
export const errorLine = (listed: ListedError): string =>
  [shownHeadline(listed), shortTypeOf((listed.rootCause ?? listed.error).type ?? '')]
    .filter((part) => part !== '')
    .join(' · ');
