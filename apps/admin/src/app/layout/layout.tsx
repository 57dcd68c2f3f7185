import { ActionIcon, Button, UnstyledButton } from '@mantine/core';
import { useDisclosure, useHotkeys } from '@mantine/hooks';
import { Notifications } from '@mantine/notifications';
import { IconMenu2, IconPlayerPause, IconPlayerPlay, IconSearch, IconX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, Outlet, useRouter, type ErrorComponentProps } from '@tanstack/react-router';
import { lazy, type ReactNode, Suspense, useEffect } from 'react';
import { client, errorOf } from '../../api/client.js';
import { pollIntervalMs, useLive, useLiveUpdates, type LiveState } from '../../api/live/live-updates.js';
import { sessionEnd } from '../../api/session.js';
import { AmongQueues } from '../../features/addresses/queue-name.js';
import { UnansweredToasts } from '../../features/changes/unanswered-toasts.js';
import { ErrorNotice, FactSkeletons } from '../../features/reads/query-result.js';
import { withBasePath } from '../../ui/base-path.js';
import { formatDuration } from '../../ui/format.js';
import { keepEarlyKeys, KeyHelp, takeEarlyKeys, useKeyListener, withModifier } from '../../ui/keys.js';
import { observable, useObservable } from '../../ui/observable.js';
import { useFocusKeeper } from '../../ui/page/focus.js';
import { Page } from '../../ui/page/page.js';
import { useIsPhone } from '../../ui/tables/phone.js';
import { useAgeMs } from '../../ui/time/time.js';
import { AccountMenu } from './account-menu.js';
import { DialogHost } from './dialog-host.js';
import { EditGuard } from './edit-guard.js';
import { Navigation, useNavigationKeys } from './navigation.js';
import { offerReload, reload } from './reload.js';
import { SessionLock } from './session-lock.js';
import './layout.css';

/** Takes the place of the palette until a reload, because a browser remembers that a script has failed to load. */
const MissingPalette = ({ opening }: { readonly opening: number }): ReactNode => {
  useEffect(() => {
    if (opening === 0) return;
    takeEarlyKeys();
    offerReload('The command palette');
  }, [opening]);
  return null;
};

const LazyPalette = lazy(() =>
  import('../palette/palette.js').then(
    ({ Palette }): { default: typeof MissingPalette } => ({ default: Palette }),
    () => ({ default: MissingPalette }),
  ),
);

/** Counts the openings of the palette. Its code is loaded at the first one. */
const openCount = observable(0);
const openPalette = (): void => {
  if (document.activeElement?.id !== 'palette') keepEarlyKeys();
  openCount.set(openCount.get() + 1);
};

const PaletteHost = () => {
  const count = useObservable(openCount);
  useHotkeys([['mod+K', openPalette]], []);
  // Else the palette opens by itself after the next sign-in.
  useEffect(() => () => openCount.set(0), []);
  if (count === 0) return null;
  return (
    <Suspense fallback={null}>
      <LazyPalette opening={count} />
    </Suspense>
  );
};

const stateLabels: Record<LiveState, string> = {
  live: 'Live',
  paused: 'Paused',
  reconnecting: 'Reconnecting',
};
/** The service sends a heartbeat every 2 s. */
const staleAfterMs = 5_000;

const LiveStatusBadge = () => {
  const { state, isPolling, confirmedAtMs, pause, resume } = useLive();
  const ageMs = useAgeMs(confirmedAtMs ?? Infinity);
  const isPaused = state === 'paused';
  const isStale = state === 'live' && ageMs >= staleAfterMs;
  const source = isPolling ? 'Refreshed every 2 s' : 'Updated on every change';
  const Icon = isPaused ? IconPlayerPlay : IconPlayerPause;
  return (
    <div className="live-badge" data-state={isStale ? 'stale' : state} title={isPaused ? undefined : source}>
      <span className="live-dot" aria-hidden="true" />
      <output aria-live="off" aria-label="Live data">
        {isStale ? 'Not current' : stateLabels[state]}
        {ageMs >= staleAfterMs && `, data ${formatDuration(ageMs)} old`}
      </output>
      <UnstyledButton
        className="live-switch"
        aria-label={isPaused ? 'Resume live updates' : 'Pause live updates'}
        onClick={isPaused ? resume : pause}
      >
        <Icon size={14} aria-hidden />
      </UnstyledButton>
    </div>
  );
};

interface TopBarProps {
  readonly isMenuOpen: boolean;
  readonly onToggleMenu: () => void;
}

const TopBar = ({ isMenuOpen, onToggleMenu }: TopBarProps) => (
  <header className="app-header">
    <ActionIcon
      className="menu-button"
      variant="subtle"
      color="gray"
      size="lg"
      aria-label={isMenuOpen ? 'Close the menu' : 'Open the menu'}
      aria-expanded={isMenuOpen}
      aria-controls="main-navigation"
      onClick={onToggleMenu}
    >
      {isMenuOpen ? <IconX size={18} /> : <IconMenu2 size={18} />}
    </ActionIcon>
    <Link to="/" className="wordmark">
      <img src={withBasePath('/icon.svg')} alt="" width="20" height="20" />
      <span>Spool</span>
    </Link>
    <button type="button" className="palette-button" onClick={openPalette}>
      <IconSearch size={14} aria-hidden />
      <span>Go to any id, thread or command</span>
      <kbd>{withModifier('K')}</kbd>
    </button>
    <LiveStatusBadge />
    <AccountMenu />
  </header>
);

/** The layout of every page for operators: top bar, navigation, page, palette and keyboard shortcuts. */
export const AppLayout = () => {
  const [isMenuOpen, menu] = useDisclosure(false);
  const isMenuOverPage = useIsPhone() && isMenuOpen;
  useLiveUpdates(useObservable(sessionEnd) !== 'locked');
  useKeyListener();
  useNavigationKeys();
  return (
    <SessionLock>
      <div className="app-layout" data-menu={isMenuOpen}>
        <a className="skip-link" href="#main">
          Skip to content
        </a>
        <TopBar isMenuOpen={isMenuOpen} onToggleMenu={menu.toggle} />
        <Navigation onNavigate={menu.close} />
        <main className="app-main" id="main" tabIndex={-1} inert={isMenuOverPage}>
          <AmongQueues>
            <Outlet />
          </AmongQueues>
        </main>
        <DialogHost />
        <EditGuard />
        <UnansweredToasts />
        <PaletteHost />
        <KeyHelp />
      </div>
    </SessionLock>
  );
};

/** The root of all pages, the sign-in included: toasts and the page. */
export const Root = () => {
  useFocusKeeper();
  return (
    <>
      <Notifications position="bottom-right" />
      <Outlet />
    </>
  );
};

/** The code of a page could not be loaded: the service is not reachable, or was updated. */
export class PageLoadError extends Error {
  override readonly name = 'PageLoadError';
}

/** A file that is missing although the service responds must not cause a loop of reloads. */
const minReloadIntervalMs = 60_000;
const storageKey = 'spool-loaded-anew-at';

const reloadOnce = (): void => {
  const reloadedAtMs = Number(sessionStorage.getItem(storageKey) ?? 0);
  if (Math.abs(Date.now() - reloadedAtMs) < minReloadIntervalMs) return;
  sessionStorage.setItem(storageKey, String(Date.now()));
  void reload();
};

/** Reloads the window once the service responds. */
const PageLoadNotice = () => {
  const { isSuccess } = useQuery({
    queryKey: ['liveness'],
    queryFn: ({ signal }) => client.health.live({ signal }),
    refetchInterval: pollIntervalMs,
    gcTime: 0,
  });
  useEffect(() => {
    if (isSuccess) reloadOnce();
  }, [isSuccess]);
  return (
    <div className="notice" role="alert">
      <h2>This page could not be loaded</h2>
      <p>Spool is not reachable, or was updated. The page reloads as soon as Spool responds.</p>
      <Button variant="default" onClick={() => void reload()}>
        Reload
      </Button>
    </div>
  );
};

/** Replaces a page that failed. */
export const ErrorPage = ({ error, reset }: ErrorComponentProps) => {
  const router = useRouter();
  const retry = () => {
    reset();
    void router.invalidate();
  };
  if (error instanceof PageLoadError) return <PageLoadNotice />;
  return <ErrorNotice error={errorOf(error)} onRetry={retry} />;
};

/** Replaces the page before while the code of the next one is loaded. */
export const LoadingPage = () => (
  <div className="page" aria-busy="true">
    <FactSkeletons />
  </div>
);

/** The page of an address that has no route. */
export const NotFoundPage = () => (
  <Page title="Page not found">
    <p className="page-text">There is no page at this address.</p>
  </Page>
);
