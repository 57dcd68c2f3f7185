/** The words by which a list names an error. */
import {
  errorHeadline,
  type ErrorKeys,
  type HeadlineSample,
  type OperationGroup,
  type RootCause,
  withoutPackage,
} from '@spool/contracts';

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
  /** What several tasks have in common, if the headline may be true of only one of them. */
  readonly sharedText?: string | undefined;
  readonly limitKeys?: ErrorKeys | undefined;
}

type Group = Pick<OperationGroup, 'errorType' | 'message' | 'rootCause' | 'headline' | 'sharedText'> &
  Pick<ListedError, 'limitKeys'>;

/** The error that stands for an unknown number of a group's tasks, whose reasons may differ. */
export const sharedErrorOf = (group: Group | ListedError): ListedError => ({
  error: 'error' in group ? group.error : { type: group.errorType, message: group.message ?? '' },
  rootCause: group.rootCause,
  headline: group.headline,
  sharedText: group.sharedText,
  limitKeys: group.limitKeys,
});

/** The error that stands for `tasks` tasks. It needs no shared text if all of them are known to have its headline. */
export const errorOfGroup = (
  group: (Group | ListedError) & { readonly headlineSample?: HeadlineSample | undefined },
  tasks: number,
): ListedError => ({
  ...sharedErrorOf(group),
  sharedText: tasks === (group.headlineSample?.headlines[0]?.count ?? 1) ? undefined : group.sharedText,
});

const leadingCharacters = 24;

/**
 * The texts that name an error. If its tasks may have different reasons, a shared text such as "403 Forbidden" leads,
 * and the headline is an example. A command line, or a mere "(403)", names no error, and so follows the example.
 */
export const namesOfError = (headline: string, sharedText: string | undefined): readonly string[] => {
  if (sharedText === undefined) return [headline];
  const example = `For example: ${headline}`;
  const isName = sharedText.length <= leadingCharacters && /\p{L}/u.test(sharedText);
  return isName ? [sharedText, example] : [example, sharedText];
};

/** The headline of an error. The service leaves out one that only repeats the message. */
export const shownHeadline = ({ error, rootCause, headline }: ListedError): string =>
  headline ?? errorHeadline(error.stack === undefined ? (rootCause ?? error) : error);

/** A text to compare errors by. A headline leaves out parts of the message, and a list has only the message's beginning. */
export const comparedTextOf = (listed: ListedError): string =>
  `${shownHeadline(listed)}\n${(listed.rootCause ?? listed.error).message}`;

/** A class without its package and its outer classes, such as `ServiceUnavailable`. */
export const shortTypeOf = (type: string): string => withoutPackage(type).replace(/^.*\$(?=[A-Z])/, '');

/** An error as plain text. The class follows the headline, because a message such as `'amount'` says little alone. */
export const errorLine = (listed: ListedError): string =>
  [
    ...namesOfError(shownHeadline(listed), listed.sharedText),
    shortTypeOf((listed.rootCause ?? listed.error).type ?? ''),
  ]
    .filter((part) => part !== '')
    .join(' · ');
