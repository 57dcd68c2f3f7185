import type { ModalProps } from '@mantine/core';
import type { ReactNode } from 'react';
import { mayDiscard, releaseEdits } from '../forms/unsaved-edits.js';
import { observable } from '../observable.js';

export interface HostedDialog {
  readonly title: string;
  readonly size?: ModalProps['size'];
  /** It sees the values from when the dialog opened, so its components own their state and their calls. */
  readonly render: (onDone: () => void) => ReactNode;
}

/** A closed dialog is kept, because it still fades out. */
export const latestDialog = observable<HostedDialog & { readonly serial: number; readonly isOpen: boolean }>({
  title: '',
  render: () => null,
  serial: 0,
  isOpen: false,
});

export const closeDialog = (): void => {
  releaseEdits('dialog');
  latestDialog.set({ ...latestDialog.get(), isOpen: false });
};

const unlessKept = (leave: () => void): void => void mayDiscard('dialog').then((may) => may && leave());

/** Closes the dialog, after a question if it has edits. */
export const dismissDialog = (): void => unlessKept(closeDialog);

/** The palette can open a dialog in the place of another one. */
export const openDialog = (dialog: HostedDialog): void =>
  unlessKept(() => latestDialog.set({ ...dialog, serial: latestDialog.get().serial + 1, isOpen: true }));
