import { notifications, type NotificationData } from '@mantine/notifications';
import { SpoolProblem } from '@spool/client';
import { useEffect, useEffectEvent } from 'react';
import { isSignedOut } from '../../api/signed-out.js';
import { useSession } from '../../api/session.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { unansweredRequests, type UnansweredRequest } from '../../ui/forms/unanswered.js';
import { useObservable } from '../../ui/observable.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { describeError, mayBeGatewaySignIn } from '../reads/query-result.js';
import { lastingToast } from './toasts.js';

/** What keeps Spool from answering, if the operator can do something about it. A reload would forget the request. */
const adviceOn = (error: Error): string | false => {
  if (mayBeGatewaySignIn(error)) return 'If your sign-in at a gateway has ended, renew it in another tab.';
  const isRefusal = error instanceof SpoolProblem && !error.mayHaveTakenEffect && !isSignedOut(error);
  return isRefusal && `The latest try was turned away: ${describeError(error)}`;
};

const toastOf = ({ key, sentAt, error, sendAgain }: UnansweredRequest): NotificationData => ({
  ...lastingToast,
  id: key,
  title: 'The outcome is unknown',
  color: 'var(--state-paused)',
  message: (
    <>
      <p className="dialog-text">
        Spool may have made your change of <AbsoluteTime at={sentAt} />. Send it again to find out: it takes
        effect only once. {adviceOn(error)}
      </p>
      <span aria-live="off">
        <ActionButton
          label="Send again"
          size="compact-xs"
          isBusy={!sendAgain}
          onClick={() => sendAgain?.()}
        />
      </span>
    </>
  ),
});

const UnansweredToast = ({ request }: { readonly request: UnansweredRequest }) => {
  const show = useEffectEvent(() => notifications.show(toastOf(request)));
  useEffect(() => {
    const id = show();
    return () => void notifications.hide(id);
  }, []);
  useEffect(() => void notifications.update(toastOf(request)), [request]);
  return null;
};

/** The operator whose requests are listed. A key protects only the requests of one operator. */
let sender: string | undefined;

const keepOnlyFor = (username: string | undefined): void => {
  if (username === undefined || username === sender) return;
  sender = username;
  unansweredRequests.set([]);
};

/** Offers each request without an answer again, on every page, until its outcome is known. */
export const UnansweredToasts = () => {
  const username = useSession().data?.username;
  useEffect(() => keepOnlyFor(username), [username]);
  return useObservable(unansweredRequests).map((one) => <UnansweredToast key={one.key} request={one} />);
};
