import { Button, Skeleton } from '@mantine/core';
import { SpoolConnectionError, SpoolProblem } from '@spool/client';
import type { UseQueryResult } from '@tanstack/react-query';
import { useState, type ReactNode } from 'react';
import { isUnreachable } from '../../api/live/live-updates.js';
import { formatDuration } from '../../ui/format.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { useAgeMs } from '../../ui/time/time.js';
import { describeIssue, inConsoleWords } from './console-words.js';

/**
 * A gateway whose own sign-in has ended redirects the console's requests. The browser reports a redirect to another host
 * as a failed connection. Only a reload takes the operator to the gateway's sign-in.
 */
export const mayBeGatewaySignIn = (error: Error): boolean =>
  error instanceof SpoolConnectionError ||
  (error instanceof SpoolProblem && error.code === 'unexpected_answer' && error.status < 404);

/** Returns the message of an error in the console's words; the messages of its fields, if it has any. */
export const describeError = (error: Error): string =>
  showMarks(
    error instanceof SpoolProblem && error.errors.length > 0
      ? [...new Set(error.errors.map(describeIssue))].join(' ')
      : `${inConsoleWords(error.message)}${mayBeGatewaySignIn(error) ? ' If your sign-in at a gateway has ended, reload the page.' : ''}`,
  );

/** The service's own message is about credentials, and would be wrong after the next sign-in. */
export const sessionEndedText = 'Your session had ended. Try again.';

const FirstRequestId = ({ id }: { readonly id: string }) => {
  const [firstId] = useState(id);
  return (
    <span className="faint">
      {' '}
      Request <code className="request-id">{firstId}</code>
    </span>
  );
};

/** Names the first request that failed in this way. With the id of each retry, its alert would be announced again. */
const RequestId = ({ error }: { readonly error: Error }) =>
  error instanceof SpoolProblem &&
  error.requestId !== null && <FirstRequestId key={error.message} id={error.requestId} />;

const titleOf = (error: Error): string => {
  if (!(error instanceof SpoolProblem)) return 'Spool is not reachable';
  if (error.code === 'forbidden') return 'You may not see this';
  return error.status === 404 ? 'Not found' : 'This could not be loaded';
};

interface ErrorNoticeProps {
  readonly error: Error;
  readonly onRetry: () => void;
}

/** Replaces data that could not be loaded. */
export const ErrorNotice = ({ error, onRetry }: ErrorNoticeProps) => (
  <div className="notice" role="alert">
    <h2>{titleOf(error)}</h2>
    <p>
      {describeError(error)}
      <RequestId error={error} />
    </p>
    <Button variant="default" onClick={onRetry}>
      Retry
    </Button>
  </div>
);

/** An outage gives each part of a page the same notice. Only the first one is announced. */
const alertUnlessSaid = (element: HTMLElement | null): void => {
  const alerts = [...document.querySelectorAll('[role=alert]')];
  if (alerts.every(({ textContent }) => textContent !== element?.textContent))
    element?.setAttribute('role', 'alert');
};

/** The notice above data that could not be refreshed. The age is outside of the alert, because it changes every second. */
export const StaleNotice = ({ error, onRetry, since }: ErrorNoticeProps & { readonly since: number }) => {
  const ageMs = useAgeMs(since);
  return (
    <div className="stale-notice">
      <span>
        Data from {formatDuration(ageMs)} ago.{' '}
        <span ref={alertUnlessSaid}>
          <span className="screen-reader-only">The page is out of date. </span>
          {describeError(error)}
        </span>
        <RequestId error={error} />
      </span>
      <Button variant="default" size="compact-xs" onClick={onRetry}>
        Retry
      </Button>
    </div>
  );
};

interface FilterIssuesProps {
  readonly messages: readonly string[];
  readonly children?: ReactNode;
}

/** Replaces a list whose filter is wrong. */
export const FilterIssues = ({ messages, children }: FilterIssuesProps) => (
  <div className="notice" role="alert">
    <h2>Correct the filter</h2>
    {messages.map((message, index) => (
      <p key={index}>{showMarks(inConsoleWords(message))}</p>
    ))}
    {children}
  </div>
);

const skeletonFacts = 8;

/** The placeholder of a page about one thing. */
export const FactSkeletons = () => (
  <output className="facts" aria-label="Loading">
    {Array.from({ length: skeletonFacts }, (_, fact) => (
      <span key={fact}>
        <Skeleton height={10} width="40%" my={3} />
        <Skeleton height={12} width="80%" my={4} />
      </span>
    ))}
  </output>
);

/** Replaces a part of a page that could not be loaded. */
export const PartUnknown = ({ name, error }: { readonly name: string; readonly error: Error }) => (
  <p className="part-unknown" role="alert">
    {name} unknown: {describeError(error)}
    {isUnreachable(error) && ' The console tries again every 2 s.'}
  </p>
);

const skeletonRows = 3;

interface PartResultProps<Data> {
  /** The name of the part's contents, for its placeholder. */
  readonly name: string;
  readonly query: UseQueryResult<Data>;
  readonly children: (data: Data) => ReactNode;
}

/** The result of a query that is a part of a page. Without a response the part is shown as unknown. */
export const PartResult = <Data,>({ name, query, children }: PartResultProps<Data>) => {
  const { data, error, dataUpdatedAt, refetch } = query;
  if (data === undefined && error === null)
    return (
      <output className="part-skeleton" aria-label={`${name}: loading`}>
        {Array.from({ length: skeletonRows }, (_, row) => (
          <Skeleton key={row} height={12} my={8} width={`${90 - row * 20}%`} />
        ))}
      </output>
    );
  if (data === undefined) return error !== null && <PartUnknown name={name} error={error} />;
  return (
    <>
      {error !== null && <StaleNotice error={error} onRetry={() => void refetch()} since={dataUpdatedAt} />}
      {children(data)}
    </>
  );
};

interface QueryResultProps<Data> {
  readonly query: UseQueryResult<Data>;
  readonly children: (data: Data) => ReactNode;
}

/** The result of a query in every state: loading, failed, stale, loaded. */
export const QueryResult = <Data,>({ query, children }: QueryResultProps<Data>) => {
  const retry = () => void query.refetch();
  if (query.data === undefined) {
    return query.error === null ? <FactSkeletons /> : <ErrorNotice error={query.error} onRetry={retry} />;
  }
  return (
    <>
      {query.error !== null && (
        <StaleNotice error={query.error} onRetry={retry} since={query.dataUpdatedAt} />
      )}
      {children(query.data)}
    </>
  );
};
