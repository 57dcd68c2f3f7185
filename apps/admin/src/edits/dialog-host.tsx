import { Modal, type ModalProps } from '@mantine/core';
import { useLocation } from '@tanstack/react-router';
import { Fragment, useEffect, type ReactNode } from 'react';
import { sessionEnd } from '../api/session.js';
import { restoreFocusAfterDialog } from '../components/page.js';
import { visibleNode } from '../components/text.js';
import { observable, useObservable } from '../observable.js';
import { subjectOf } from './address-subject.js';
import { mayDiscard, releaseEdits } from './unsaved-edits.js';

export interface HostedDialog {
  readonly title: string;
  readonly size?: ModalProps['size'];
  /** It sees the values from when the dialog opened, so its components own their state and their calls. */
  readonly render: (onDone: () => void) => ReactNode;
}

/** A closed dialog is kept, because it still fades out. */
const latest = observable<HostedDialog & { readonly serial: number; readonly isOpen: boolean }>({
  title: '',
  render: () => null,
  serial: 0,
  isOpen: false,
});

const close = (): void => {
  releaseEdits('dialog');
  latest.set({ ...latest.get(), isOpen: false });
};

const unlessKept = (leave: () => void): void => void mayDiscard('dialog').then((may) => may && leave());

/** Closes the dialog, after a question if it has edits. */
export const dismissDialog = (): void => unlessKept(close);

/** The palette can open a dialog in the place of another one. */
export const openDialog = (dialog: HostedDialog): void =>
  unlessKept(() => latest.set({ ...dialog, serial: latest.get().serial + 1, isOpen: true }));

const DialogOfPage = () => {
  const { title, size = 'md', render, serial, isOpen } = useObservable(latest);
  useEffect(() => close, []);
  return (
    <Modal
      opened={isOpen}
      title={visibleNode(title)}
      size={size}
      closeOnEscape={useObservable(sessionEnd) !== 'locked'}
      onClose={dismissDialog}
      onExitTransitionEnd={restoreFocusAfterDialog}
    >
      <Fragment key={serial}>{render(close)}</Fragment>
    </Modal>
  );
};

/** Shows a dialog apart from the button that opened it, because a live update can remove that button at any time. */
export const DialogHost = () => <DialogOfPage key={useLocation({ select: subjectOf })} />;
