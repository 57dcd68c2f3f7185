import { Popover, UnstyledButton } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { ReactElement, ReactNode } from 'react';
import { IsolatedText } from '../text/text.js';
import './popover-list.css';

interface PopoverListProps {
  readonly renderButton: (onToggle: () => void) => ReactElement;
  readonly renderList: (onClose: () => void) => ReactNode;
}

/** Choices and small forms below a button. It is not an ARIA menu, which may contain menu items only. */
export const PopoverList = ({ renderButton, renderList }: PopoverListProps) => {
  const [isOpen, popover] = useDisclosure(false);
  return (
    <Popover opened={isOpen} onDismiss={popover.close} position="bottom-end" width={300} trapFocus>
      <Popover.Target>{renderButton(popover.toggle)}</Popover.Target>
      <Popover.Dropdown className="popover-list">{renderList(popover.close)}</Popover.Dropdown>
    </Popover>
  );
};

interface PopoverActionProps {
  readonly icon?: ReactNode;
  readonly onSelect: () => void;
  readonly children: string;
}

/** One choice of a {@link PopoverList}. */
export const PopoverAction = ({ icon, onSelect, children }: PopoverActionProps) => (
  <UnstyledButton className="popover-action" onClick={onSelect}>
    {icon}
    <IsolatedText text={children} />
  </UnstyledButton>
);
