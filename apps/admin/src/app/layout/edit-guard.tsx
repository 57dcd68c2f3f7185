/**
 * This folder compares each open form with its saved values, and asks before a navigation or a dialog
 * discards the form. The layout component renders every dialog that has a form, so a live update of the page
 * cannot remove the dialog. When a session ends during an edit, `session-lock.tsx` keeps the console
 * mounted and hidden.
 */
import { Button, getDefaultZIndex, Group, Modal } from '@mantine/core';
import { useRouter } from '@tanstack/react-router';
import { useEffect } from 'react';
import { sessionEnd } from '../../api/session.js';
import { unansweredRequests } from '../../ui/forms/unanswered.js';
import { hasEdits, mayDiscard, openForms, pendingAnswer } from '../../ui/forms/unsaved-edits.js';
import { useObservable } from '../../ui/observable.js';
import { subjectOf } from './address-subject.js';

/** A panel is a part of the address, so every way to close one is a navigation. */
const useGuardedNavigation = (): void => {
  const { history } = useRouter();
  const hasForms = useObservable(openForms).length > 0;
  useEffect(() => {
    if (!hasForms) return undefined;
    return history.block({
      enableBeforeUnload: () => hasEdits(),
      blockerFn: async ({ currentLocation, nextLocation }) =>
        sessionEnd.get() === 'locked' ||
        (subjectOf(currentLocation) !== subjectOf(nextLocation) && !(await mayDiscard())),
    });
  }, [history, hasForms]);
};

/** Asks before edits are discarded. Escape and Enter both keep them, so a key that is pressed twice loses nothing. */
export const EditGuard = () => {
  useGuardedNavigation();
  const answer = useObservable(pendingAnswer);
  useEffect(() => () => pendingAnswer.get()?.(false), []);
  if (answer === null) return null;
  const isSecret = hasEdits('secret');
  const unsaved = unansweredRequests.get().length === 0 ? 'has not been saved' : 'may not have been saved';
  return (
    <Modal
      opened
      title={isSecret ? 'Discard the secret?' : 'Discard your changes?'}
      size="xs"
      overlayProps={{ backgroundOpacity: 0.55 }}
      withCloseButton={false}
      zIndex={getDefaultZIndex('popover')}
      onClose={() => answer(false)}
    >
      <p className="dialog-text">{isSecret ? 'It cannot be shown again.' : `What you entered ${unsaved}.`}</p>
      <Group justify="flex-end" gap="xs" mt="md">
        <Button variant="default" c="var(--state-dead)" onClick={() => answer(true)}>
          Discard
        </Button>
        <Button data-autofocus onClick={() => answer(false)}>
          {isSecret ? 'Keep it' : 'Keep editing'}
        </Button>
      </Group>
    </Modal>
  );
};
