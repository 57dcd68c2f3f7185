import { notifications } from '@mantine/notifications';
import { counted, type ItemRefusal } from '@spool/contracts';
import { useState, type ReactNode } from 'react';
import { useChange } from '../../api/client.js';
import { isSignedOut } from '../../api/signed-out.js';
import { UnusualOutcome } from '../../api/lost-answers.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { undoKeys, useKeyCommands } from '../../ui/keys.js';
import { visibleNode } from '../../ui/text/text.js';
import { describeError, sessionEndedText } from '../reads/query-result.js';

export const toastFrame = { withBorder: true, closeButtonProps: { 'aria-label': 'Close' } };

const toastMs = 8_000;
const undoToastMs = 12_000;

/** Shows that an action succeeded. */
export const showSuccess = (message: ReactNode): void => {
  notifications.show({ message: visibleNode(message), autoClose: toastMs, ...toastFrame });
};

/** A toast that stays until the operator closes it. */
export const lastingToast = {
  ...toastFrame,
  autoClose: false,
  // Mantine dims the text below a title, to less than the contrast that WCAG asks for.
  styles: { description: { color: 'var(--text)' } },
};

/** Shows why an action failed. `title` is left out if the action may have succeeded. */
export const showFailure = (title: string, error: Error): void => {
  const message = isSignedOut(error) ? sessionEndedText : describeError(error);
  notifications.show(
    error instanceof UnusualOutcome
      ? { ...toastFrame, message, autoClose: undoToastMs, color: 'var(--state-paused)' }
      : { ...lastingToast, message, title: visibleNode(title), color: 'var(--state-dead)' },
  );
};

/** Shows that an action has stopped for a question, which its closed page could not ask. */
export const showUnasked = (title: string): void =>
  showFailure(title, new Error('Spool has a warning about this action. Start it again to read the warning.'));

const maxReasons = 3;

/** Shows the number of refused items and the reasons. */
export const showRefusals = (label: string, refused: readonly ItemRefusal[]): void => {
  if (refused.length === 0) return;
  const reasons = new Set(refused.map(({ detail }) => detail));
  showFailure(
    `${counted(refused.length, 'task')} ${label}`,
    new Error([...reasons].slice(0, maxReasons).join(' ')),
  );
};

interface UndoableAction {
  readonly message: ReactNode;
  /** Resolves to the message after the undo. */
  readonly undo: () => Promise<string>;
}

const UndoButton = ({ undo, toastId }: Pick<UndoableAction, 'undo'> & { readonly toastId: string }) => {
  const { run, isPending, isSuccess } = useChange(undo);
  const [isByKeyboard] = useState(() => document.querySelector(':focus-visible') !== null);
  const start = (): void => {
    if (isPending || isSuccess) return;
    run(undefined, {
      // The result gets a toast of its own, because the time of this one may run out during the undo.
      notify: (message) => {
        notifications.hide(toastId);
        showSuccess(message);
      },
      notifyFailure: (error) => showFailure('The undo failed', error),
    });
  };
  useKeyCommands('Message', isSuccess ? [] : [{ keys: undoKeys, description: 'Undo', run: start }]);
  return (
    <>
      {/* Its spinner would change the alert around it, which would then be announced again. */}
      <span aria-live="off">
        <ActionButton label="Undo" size="compact-xs" isBusy={isPending} onClick={start} />
      </span>
      <kbd className={isByKeyboard ? undefined : 'screen-reader-only'}>{undoKeys}</kbd>
    </>
  );
};

let undoCount = 0;

/** Shows that an action succeeded, and offers to undo it while the toast is shown. */
export const showUndoable = ({ message, undo }: UndoableAction): void => {
  undoCount += 1;
  const toastId = `undo ${undoCount}`;
  notifications.show({
    id: toastId,
    autoClose: undoToastMs,
    ...toastFrame,
    message: (
      <span className="undo-toast">
        <span>{visibleNode(message)}</span>
        <UndoButton undo={undo} toastId={toastId} />
      </span>
    ),
  });
};
