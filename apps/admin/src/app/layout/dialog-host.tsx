import { Modal } from '@mantine/core';
import { useLocation } from '@tanstack/react-router';
import { Fragment, useEffect } from 'react';
import { sessionEnd } from '../../api/session.js';
import { SecretHost } from '../../features/changes/form-panel.js';
import { useObservable } from '../../ui/observable.js';
import { latestDialog, closeDialog, dismissDialog } from '../../ui/page/dialogs.js';
import { visibleNode } from '../../ui/text/text.js';
import { subjectOf } from './address-subject.js';

const DialogOfPage = () => {
  const { title, size = 'md', render, serial, isOpen } = useObservable(latestDialog);
  useEffect(() => closeDialog, []);
  return (
    <Modal
      opened={isOpen}
      title={visibleNode(title)}
      size={size}
      closeOnEscape={useObservable(sessionEnd) !== 'locked'}
      onClose={dismissDialog}
    >
      <Fragment key={serial}>{render(closeDialog)}</Fragment>
    </Modal>
  );
};

/** Shows a dialog apart from the button that opened it, because a live update can remove that button at any time. */
export const DialogHost = () => (
  <Fragment key={useLocation({ select: subjectOf })}>
    <DialogOfPage />
    <SecretHost />
  </Fragment>
);
