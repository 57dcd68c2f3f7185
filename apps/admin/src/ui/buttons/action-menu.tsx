import { ActionIcon, Button, Menu } from '@mantine/core';
import { IconChevronDown, IconDots } from '@tabler/icons-react';
import { createContext, useContext, useId, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { visibleNode } from '../text/text.js';
import './action-menu.css';

interface MenuEntry {
  readonly label: string;
  readonly disabledReason: string | null;
  readonly isDestructive: boolean;
  readonly isBusy: boolean;
  readonly isHidden: boolean;
  readonly run: () => void;
}

type Entries = ReadonlyMap<string, MenuEntry>;

const SetEntries = createContext<((change: (before: Entries) => Entries) => void) | null>(null);

/** Lists an action in the menu around it. Returns false when there is no such menu. */
export const useMenuEntry = ({
  label,
  disabledReason,
  isDestructive,
  isBusy,
  isHidden,
  run,
}: MenuEntry): boolean => {
  const setEntries = useContext(SetEntries);
  const id = useId();
  const latest = useRef(run);
  useLayoutEffect(() => {
    latest.current = run;
  });
  useLayoutEffect(() => {
    const entry = { label, disabledReason, isDestructive, isBusy, isHidden, run: () => latest.current() };
    setEntries?.((before) => new Map(before).set(id, entry));
  }, [setEntries, id, label, disabledReason, isDestructive, isBusy, isHidden]);
  useLayoutEffect(
    () => () => setEntries?.((before) => new Map([...before].filter(([other]) => other !== id))),
    [setEntries, id],
  );
  return setEntries !== null;
};

/** Buttons in here stay buttons, although a menu holds the action that shows them. */
export const OutsideMenu = ({ children }: { readonly children: ReactNode }) => (
  <SetEntries value={null}>{children}</SetEntries>
);

/** Mantine's own `disabled` would hide the entry and its reason from the arrow keys. */
const Entry = ({ entry, onSelect }: { readonly entry: MenuEntry; readonly onSelect: () => void }) => {
  const { label, disabledReason, isDestructive, isBusy } = entry;
  const isEnabled = disabledReason === null && !isBusy;
  return (
    <Menu.Item
      className="menu-action"
      aria-disabled={!isEnabled}
      data-destructive={isDestructive}
      closeMenuOnClick={isEnabled}
      onClick={() => isEnabled && onSelect()}
    >
      {visibleNode(label)}
      {disabledReason !== null && <small>{visibleNode(disabledReason)}</small>}
    </Menu.Item>
  );
};

interface ActionMenuProps {
  /** The accessible name, which tells the menus of a page apart. */
  readonly name?: string;
  /** Whether the button is a small icon, which fits into a table's row. */
  readonly isInRow?: boolean;
  readonly children: ReactNode;
}

/**
 * Shows the action buttons within it as the entries of a menu, destructive ones last. The actions stay mounted while
 * the menu is closed, so that their dialogs live on and the palette offers them.
 */
export const ActionMenu = ({ name = 'More actions', isInRow = false, children }: ActionMenuProps) => {
  const [entries, setEntries] = useState<Entries>(new Map());
  const button = useRef<HTMLButtonElement>(null);
  const shown = [...entries]
    .filter(([, { isHidden }]) => !isHidden)
    .toSorted(([, left], [, right]) => Number(left.isDestructive) - Number(right.isDestructive));
  const select = ({ run }: MenuEntry): void => {
    // A dialog returns the focus to the element that had it, and the entry is gone by then.
    button.current?.focus();
    run();
  };
  return (
    <>
      <Menu
        position="bottom-end"
        withInitialFocusPlaceholder={false}
        returnFocus={false}
        transitionProps={{ duration: 0 }}
      >
        <Menu.Target>
          {isInRow ? (
            <ActionIcon
              ref={button}
              className="row-menu"
              variant="subtle"
              size={24}
              aria-label={name}
              title="More"
            >
              <IconDots size={16} aria-hidden />
            </ActionIcon>
          ) : (
            <Button
              ref={button}
              variant="default"
              aria-label={name}
              rightSection={<IconChevronDown size={14} aria-hidden />}
            >
              More
            </Button>
          )}
        </Menu.Target>
        <Menu.Dropdown className="action-menu">
          {shown.map(([id, entry]) => (
            <Entry key={id} entry={entry} onSelect={() => select(entry)} />
          ))}
        </Menu.Dropdown>
      </Menu>
      <SetEntries value={setEntries}>{children}</SetEntries>
    </>
  );
};
