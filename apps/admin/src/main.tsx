import './ui/theme/before-start.js';
import '@fontsource-variable/inter';
import '@fontsource-variable/jetbrains-mono';
import '@mantine/core/styles.css';
import '@mantine/notifications/styles.css';
import './ui/theme/theme.css';
import './ui/theme/forced-colors.css';
import { MantineProvider } from '@mantine/core';
import { QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { createQueryClient, onUnseenOutcome } from './api/client.js';
import { LiveUpdatesContext, RefreshScheduler, Screen } from './api/live/live-updates.js';
import { onPayloadWarning } from './api/payload-client.js';
import { sessionEnd, sessionQuery } from './api/session.js';
import { createAppRouter } from './app/router.js';
import { showFailure, showSuccess } from './features/changes/toasts.js';
import { Announcements } from './ui/announcements.js';
import { addMissingBasePath } from './ui/base-path.js';
import { hasEdits } from './ui/forms/unsaved-edits.js';
import { cssVariablesResolver, theme } from './ui/theme/theme.js';

addMissingBasePath();

const queryClient = createQueryClient(() => {
  const { pathname, href } = router.state.location;
  if (pathname.startsWith('/sign-in')) return;
  if (hasEdits()) return sessionEnd.set('locked');
  if (queryClient.getQueryData(sessionQuery.queryKey) !== undefined) sessionEnd.set('ended');
  queryClient.clear();
  void router.navigate({ to: '/sign-in', search: { from: href }, ignoreBlocker: true });
});
const router = createAppRouter(queryClient);
const scheduler = new RefreshScheduler(new Screen(queryClient));
onUnseenOutcome({
  showSuccess: () => showSuccess('Your change was made'),
  showFailure: (error) => showFailure('Your change was not made', error),
});
onPayloadWarning((message) => showFailure('Check what Spool has stored', new Error(message)));

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no root element.');

createRoot(root).render(
  <StrictMode>
    <MantineProvider theme={theme} cssVariablesResolver={cssVariablesResolver} defaultColorScheme="auto">
      <QueryClientProvider client={queryClient}>
        <LiveUpdatesContext value={scheduler}>
          <RouterProvider router={router} />
        </LiveUpdatesContext>
      </QueryClientProvider>
      <Announcements />
    </MantineProvider>
  </StrictMode>,
);
