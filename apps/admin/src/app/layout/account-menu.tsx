import {
  SegmentedControl,
  UnstyledButton,
  useMantineColorScheme,
  type SegmentedControlProps,
} from '@mantine/core';
import { IconChevronDown, IconKeyboard, IconLogout } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { useId } from 'react';
import { z } from 'zod';
import { useSession, useSignOut } from '../../api/session.js';
import { showFailure } from '../../features/changes/toasts.js';
import { PopoverAction, PopoverList } from '../../ui/forms/popover-list.js';
import { mayDiscard } from '../../ui/forms/unsaved-edits.js';
import { openKeyHelp } from '../../ui/keys.js';
import { IsolatedText } from '../../ui/text/text.js';
import { setZone, useZone, zoneName } from '../../ui/time/time.js';

const zones = z.enum(['utc', 'local']);
const schemes = z.enum(['auto', 'light', 'dark']);
const schemeLabels = { auto: 'System', light: 'Light', dark: 'Dark' } as const;

const MenuSwitch = ({ label, ...control }: SegmentedControlProps & { readonly label: string }) => {
  const labelId = useId();
  return (
    <div className="menu-row">
      <span id={labelId}>{label}</span>
      <SegmentedControl size="xs" aria-labelledby={labelId} {...control} />
    </div>
  );
};

const DisplaySwitches = () => {
  const { colorScheme, setColorScheme } = useMantineColorScheme();
  return (
    <>
      <MenuSwitch
        label="Times in"
        value={useZone()}
        onChange={(value) => setZone(zones.parse(value))}
        data={zones.options.map((value) => ({ value, label: zoneName(value) }))}
      />
      <MenuSwitch
        label="Colours"
        value={colorScheme}
        onChange={(value) => setColorScheme(schemes.parse(value))}
        data={schemes.options.map((value) => ({ value, label: schemeLabels[value] }))}
      />
    </>
  );
};

export const AccountMenu = () => {
  const { data: session } = useSession();
  const signOut = useSignOut();
  const navigate = useNavigate();
  // The sign-in page comes first: elsewhere a read without a session navigates, which cancels the redirect.
  const showSignedOut = async (providerAddress: string | null) => {
    await navigate({ to: '/sign-in' });
    if (providerAddress !== null) globalThis.location.assign(providerAddress);
  };
  const leaveConsole = () =>
    signOut.run(session?.source, {
      notify: (address) => void showSignedOut(address),
      notifyFailure: (error) => showFailure('You are still signed in', error),
    });
  return (
    <PopoverList
      renderButton={(onToggle) => (
        <UnstyledButton className="account" onClick={onToggle}>
          <IsolatedText className="account-name" text={session?.username ?? ''} />
          <span className="screen-reader-only">Account and display</span>
          <IconChevronDown size={14} aria-hidden />
        </UnstyledButton>
      )}
      renderList={(onClose) => (
        <>
          <p className="popover-label">Signed in as {session?.role}</p>
          <DisplaySwitches />
          <hr className="popover-divider" />
          <PopoverAction
            icon={<IconKeyboard size={14} aria-hidden />}
            onSelect={() => {
              onClose();
              openKeyHelp();
            }}
          >
            Keyboard shortcuts
          </PopoverAction>
          <PopoverAction
            icon={<IconLogout size={14} aria-hidden />}
            onSelect={() => void mayDiscard().then((may) => may && leaveConsole())}
          >
            Sign out
          </PopoverAction>
        </>
      )}
    />
  );
};
