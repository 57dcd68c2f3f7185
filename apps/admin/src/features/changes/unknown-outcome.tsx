import { useRouter } from '@tanstack/react-router';
import type { MouseEvent } from 'react';
import type { UnknownOutcome } from '../../api/lost-answers.js';
import { withBasePath } from '../../ui/base-path.js';
import { showMarks } from '../../ui/text/direction-marks.js';

/** Says why the outcome of a change is unknown, and links to the page that shows it. */
export const OutcomeAdvice = ({ error: { explanation, place } }: { readonly error: UnknownOutcome }) => {
  const router = useRouter();
  const address = withBasePath(place.address);
  // A new document would forget the idempotency key that makes a second try safe.
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    router.history.push(address);
  };
  return (
    <>
      {showMarks(explanation)} Check{' '}
      <a href={address} onClick={open}>
        {place.name}
      </a>
      .
    </>
  );
};
