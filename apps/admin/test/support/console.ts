// @builds @spool/admin
import { tmpdir } from 'node:os';
import { afterEach, beforeAll, expect } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import { type SignedIn, signInAdmin } from '@spool/test-bed/support/callers.js';
import { forAllTests, setUpSpool, type TestSpool } from '@spool/test-bed/support/spool.js';
import { takesPictures } from './pictures.js';

const browserArguments = [
  '--disable-gpu',
  '--in-process-gpu',
  '--process-per-site',
  // A page lives too briefly to earn back the last compiler, and it collects less garbage with a large young heap.
  '--js-flags=--no-turbofan --no-flush-bytecode --min-semi-space-size=64 --max-semi-space-size=64',
];

/** Chrome ends at once if its socket in the temporary folder would have too long a path. The socket adds up to 46 bytes. */
const browserEnvironment = () => ({
  ...process.env,
  ...(Buffer.byteLength(tmpdir()) > 55 && { TMPDIR: '/tmp' }),
});

/** Starts the browser that `CHROME_PATH` names. */
export const launchChromium = (): Promise<Browser> => {
  const executablePath = process.env['CHROME_PATH'];
  if (executablePath === undefined) throw new Error('CHROME_PATH does not name a browser.');
  return chromium.launch({ executablePath, args: browserArguments, env: browserEnvironment() });
};

const desk = { width: 1280, height: 800 };
const timeoutMs = 30_000;

/**
 * Runs before each document. It logs the violations of the content security policy that the page catches, and sums how
 * far parts of the page move without input. Scripts of the page are texts: the tests have no types of a browser.
 */
const watchDocument = `{
  addEventListener('securitypolicyviolation', ({ blockedURI }) => console.error('The policy blocked ' + blockedURI));
  window.layoutShift = { sum: 0, hadInput: false };
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (layoutShift.hadInput = true), true);
  new PerformanceObserver((shifts) => {
    // The browser also counts a new size of the window, and the input of the test before, as recent input.
    for (const { value, hadRecentInput } of shifts.getEntries())
      if (!(hadRecentInput && layoutShift.hadInput)) layoutShift.sum += value;
  }).observe({ type: 'layout-shift' });
}`;

/**
 * Unmounts the page and its layout, and drops toasts and responses. TanStack publishes its router as `__TSR_ROUTER__`.
 * Returns false when the document is not the console, or has settings or requests that only a new document forgets.
 */
const emptyConsole = `(async () => {
  const router = window.__TSR_ROUTER__;
  if (router === undefined) return false;
  const hasState = localStorage.length > 0 || document.body.textContent.includes('Send again');
  localStorage.clear();
  // Every address of the console has a page, so the tests add one without.
  if (router.routesByPath['/no-page'] === undefined) {
    const root = router.routeTree;
    const Route = root.children[0].constructor;
    root.addChildren([...root.children, new Route({ getParentRoute: () => root, path: '/no-page' })]);
    router.setRoutes(router.buildRouteTree());
  }
  await router.navigate({ href: '/no-page', ignoreBlocker: true });
  for (const button of document.querySelectorAll('.mantine-Notification-closeButton')) button.click();
  while (document.querySelector('.app-layout, .mantine-Notification-root')) await new Promise(requestAnimationFrame);
  router.clearCache();
  router.options.context.queryClient.clear();
  return !hasState;
})()`;

/** A session of an operator; null for none. */
type Session = Pick<SignedIn, 'cookie'> | null;

/**
 * The tab that the tests of a file share. The console stays loaded from test to test, because a new document costs
 * several times as much as a change of the route, and starts without compiled code.
 */
class ConsoleTab {
  /** Errors of the page's code, dialogs, and violations of the content security policy. */
  readonly faults: string[] = [];
  /** A spent document cannot show another page. */
  private state: 'empty' | 'in use' | 'spent' = 'spent';

  private constructor(
    private readonly browser: Browser,
    readonly page: Page,
  ) {
    page.on('pageerror', (error) => this.faults.push(error.message));
    page.on('dialog', (dialog) => {
      this.faults.push(`Unexpected dialog: ${dialog.message()}`);
      void dialog.dismiss();
    });
    page.on('console', (message) => {
      const isFault = message.type() === 'error' && !message.text().startsWith('Failed to load resource');
      if (isFault) this.faults.push(message.text());
    });
  }

  static async start(): Promise<ConsoleTab> {
    const browser = await launchChromium();
    const page = await browser.newPage({
      viewport: desk,
      deviceScaleFactor: takesPictures ? 2 : 1,
      // An animation is drawn by the processor, in every frame.
      reducedMotion: 'reduce',
      // Not UTC, so that a time in the wrong zone shows.
      timezoneId: 'America/New_York',
    });
    page.setDefaultTimeout(timeoutMs);
    await page.addInitScript(watchDocument);
    return new ConsoleTab(browser, page);
  }

  /** Shows an address, with nothing left of the page before. */
  async open(url: string, session: Session): Promise<Page> {
    await this.empty();
    if (this.state === 'spent') return this.load(url, session);
    await this.setSession(url, session);
    this.state = 'in use';
    const { pathname, search } = new URL(url);
    await this.page.evaluate(`{
      layoutShift = { sum: 0, hadInput: false };
      __TSR_ROUTER__.history.push(${JSON.stringify(pathname + search)});
    }`);
    return this.page;
  }

  /** Shows an address in a new document, which has loaded no code of other pages. */
  async load(url: string, session: Session): Promise<Page> {
    await this.empty();
    await this.setSession(url, session);
    this.state = 'in use';
    await this.page.goto(url);
    return this.page;
  }

  /** Ends the page, and reverts what a test may change: routes, network, pointer, size and colour scheme. */
  async empty(): Promise<void> {
    if (this.state !== 'in use') return;
    const { page } = this;
    this.state = 'spent';
    const isReusable = await page.evaluate<boolean>(emptyConsole);
    await Promise.all([
      page.unrouteAll({ behavior: 'ignoreErrors' }),
      page.context().setOffline(false),
      movePointerAway(page),
      page.setViewportSize(desk),
      page.emulateMedia({ colorScheme: 'light' }),
    ]);
    if (isReusable) this.state = 'empty';
  }

  close(): Promise<void> {
    return this.browser.close();
  }

  private async setSession(url: string, session: Session): Promise<void> {
    const profile = this.page.context();
    await profile.clearCookies();
    if (session === null) return;
    const [name = '', value = ''] = session.cookie.split('=');
    await profile.addCookies([{ name, value, domain: new URL(url).hostname, path: '/', secure: true }]);
  }
}

/** Sets up one tab for all tests of a file, and returns its getter. A test fails when its page had a fault. */
export const setUpTab = (): (() => ConsoleTab) => {
  const tab = forAllTests(
    () => ConsoleTab.start(),
    (started) => started.close(),
  );
  afterEach(async () => {
    await tab().empty();
    expect(tab().faults.splice(0)).toEqual([]);
  });
  return tab;
};

/** One installation and one tab for all tests of a file. */
export interface ConsoleStage {
  readonly spool: TestSpool;
  readonly client: SpoolClient;
  readonly tab: ConsoleTab;
  /** Shows a page, by default to the operator `admin`. */
  open(path: string, session?: Session): Promise<Page>;
  /** Shows a page in a new document, for a test of how the console loads. */
  load(path: string, session?: Session): Promise<Page>;
}

/** Sets up an installation and a tab for all tests of a file. */
export const setUpConsole = (
  prepare?: (stage: ConsoleStage) => Promise<void>,
  environment: Readonly<Record<string, string>> = {},
): ConsoleStage => {
  // The browser ends first, so that no page is open when the installation ends.
  const tab = setUpTab();
  const spool = setUpSpool({
    environment: { SPOOL_TRACE_URL: 'https://traces.example/trace/{traceId}', ...environment },
  });
  const admin = forAllTests(
    () => signInAdmin(spool),
    () => Promise.resolve(),
  );
  const stage: ConsoleStage = {
    spool,
    get client() {
      return new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    },
    get tab() {
      return tab();
    },
    open: (path, session = admin()) => tab().open(spool.url + path, session),
    load: (path, session = admin()) => tab().load(spool.url + path, session),
  };
  beforeAll(() => prepare?.(stage));
  return stage;
};

/** Submits the sign-in form. */
export const enterCredentials = async (page: Page, username: string, password: string): Promise<void> => {
  await page.getByLabel('Username').fill(username);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
};

/** Signs out by the menu of the account. */
export const signOut = async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: 'Account and display' }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
};

/** Moves the pointer off a list, which keeps removed rows under the pointer. */
export const movePointerAway = (page: Page): Promise<void> => page.mouse.move(0, 0);

/** Holds back the requests of these addresses, until the returned function is called. */
export const holdRequests = async (page: Page, addresses: RegExp): Promise<() => void> => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(addresses, async (route) => {
    await released;
    await route.continue();
  });
  return release;
};

/** The rows of a table, without its heading. */
export const rowsOf = (page: Page, table: string): Locator =>
  page.getByRole('table', { name: table }).locator('.table-row');

/** The row of a table that has this text in a cell. */
export const rowWith = (page: Page, table: string, text: string): Locator =>
  page
    .getByRole('table', { name: table })
    .getByRole('row')
    .filter({ has: page.getByRole('cell', { name: text, exact: true }) });

/** A message at the edge of the page, or in a form. */
export const toast = (page: Page, text: string | RegExp): Locator =>
  page.getByRole('alert').filter({ hasText: text });

/** Chooses an entry of the menu beside the buttons of a page. */
export const chooseAction = async (page: Page, name: string, menu = 'More actions'): Promise<void> => {
  await page.getByRole('button', { name: menu }).click();
  await page.getByRole('menuitem', { name }).click();
};

/** Unfolds the problems of a queue on the overview. */
export const unfoldProblems = (page: Page, queue: string): Promise<void> =>
  page.getByRole('button', { name: new RegExp(`about ${queue}$`) }).click();

/** The field of the command palette. */
export const paletteField = (page: Page): Locator =>
  page.getByPlaceholder('A task id, a thread, a queue, or a command');
