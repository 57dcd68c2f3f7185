import { useRouter } from '@tanstack/react-router';
import type { MouseEvent } from 'react';
import { isSignedOut } from '../../api/client.js';
import type { UnknownOutcome } from '../../api/lost-answers.js';
import { withBasePath } from '../../ui/base-path.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { describeError } from '../reads/query-result.js';

/** Says why the outcome of a change is unknown, and links to the page that shows it. */
export const OutcomeAdvice = ({
  error: { explanation, place, refusal },
}: {
  readonly error: UnknownOutcome;
}) => {
  const router = useRouter();
  const address = withBasePath(place.address);
  // A new document would forget the idempotency key that makes a second try safe.
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    router.history.push(address);
  };
  // These refusals speak of versions, keys and credentials, which the operator has not entered.
  const hasReason =
    refusal !== undefined &&
    !isSignedOut(refusal) &&
    !['precondition_failed', 'idempotency_key_reused'].includes(refusal.code);
  return (
    <>
      {showMarks(explanation)} {hasReason && `${describeError(refusal)} `}Check{' '}
      <a href={address} onClick={open}>
        {place.name}
      </a>
      .
    </>
  );
};
