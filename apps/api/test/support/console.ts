import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeAll, expect } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Locator,
  type Page,
} from 'playwright-core';
import { z } from 'zod';
import { until } from './eventually.js';
import { adminPassword, forAllTests, setUpSpool, type TestSpool } from './spool.js';

const browserArguments = [
  '--no-sandbox',
  '--disable-gpu',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--process-per-site',
  '--in-process-gpu',
];

const timeoutMs = 30_000;

/** Whether `SPOOL_SCREENSHOTS` asks for the pictures of the documentation, which are sharp on dense screens. */
const takesPictures = process.env['SPOOL_SCREENSHOTS'] === '1';

/** Starts the browser that `CHROME_PATH` names. */
const startBrowser = (): Promise<Browser> => {
  const executablePath = process.env['CHROME_PATH'];
  if (executablePath === undefined) throw new Error('CHROME_PATH does not name a browser.');
  return chromium.launch({ executablePath, args: browserArguments });
};

/** A page of the console and its errors. */
interface ConsolePage {
  readonly page: Page;
  /** Errors of the page's code and violations of its content security policy. */
  readonly faults: readonly string[];
}

const isExpected = (message: string): boolean => message.startsWith('Failed to load resource');

const createProfile = async (
  browser: Browser,
  options: BrowserContextOptions = {},
): Promise<BrowserContext> => {
  const profile = await browser.newContext({
    viewport: { width: 1280, height: 800 },
    // An animation is drawn by the processor, in every frame.
    reducedMotion: 'reduce',
    ...options,
    deviceScaleFactor: takesPictures ? 2 : 1,
  });
  profile.setDefaultTimeout(timeoutMs);
  return profile;
};

const openIn = async (profile: BrowserContext, url: string): Promise<ConsolePage> => {
  const page = await profile.newPage();
  const faults: string[] = [];
  page.on('pageerror', (error) => faults.push(error.message));
  page.on('dialog', (dialog) => {
    faults.push(`Unexpected dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('console', (message) => {
    if (message.type() === 'error' && !isExpected(message.text())) faults.push(message.text());
  });
  // The browser does not log a violation that the page catches.
  await page.addInitScript(
    `addEventListener('securitypolicyviolation', ({ blockedURI }) => console.error('The policy blocked ' + blockedURI))`,
  );
  await page.goto(url);
  return { page, faults };
};

/** Submits the sign-in form. */
export const enterCredentials = async (page: Page, username: string, password: string): Promise<void> => {
  await page.getByLabel('Username').fill(username);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
};

/** The row of a table that has this text in a cell. */
export const rowWith = (page: Page, table: string, text: string): Locator =>
  page
    .getByRole('table', { name: table })
    .getByRole('row')
    .filter({ has: page.getByRole('cell', { name: text, exact: true }) });

/** Waits until a column's cell of a row reads this text. */
export const untilCellReads = async (
  page: Page,
  row: Locator,
  column: string,
  text: string,
): Promise<void> => {
  await row.waitFor();
  const headings = await page.getByRole('columnheader').allInnerTexts();
  const position = headings.map((heading) => heading.trim()).indexOf(column);
  if (position < 0) throw new Error(`No column "${column}" among ${headings.join(', ')}.`);
  await row.getByRole('cell').nth(position).getByText(text, { exact: true }).waitFor();
};

/** Expects that an element is on the page, or comes within the timeout. */
export const expectShown = (element: Locator): Promise<void> =>
  expect(element.waitFor()).resolves.toBeUndefined();

/** Expects that an element is not in the document, or leaves it within the timeout. */
export const expectHidden = (element: Locator): Promise<void> =>
  expect(element.waitFor({ state: 'detached' })).resolves.toBeUndefined();

/** A message at the edge of the page, or in a form. */
export const toast = (page: Page, text: string | RegExp): Locator =>
  page.getByRole('alert').filter({ hasText: text });

/** Signs out by the menu of the account. */
export const signOut = async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: 'Account and display' }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
};

/** Moves the pointer off a list, which keeps removed rows under the pointer. */
export const movePointerAway = (page: Page): Promise<void> => page.mouse.move(0, 0);

/** Waits until the document has this number of elements. */
export const untilCounted = (elements: Locator, count: number): Promise<true> =>
  until(`${count} of ${String(elements)}`, async () => (await elements.count()) === count);

/** Waits until a list has loaded this number of rows. */
export const untilRowCount = async (page: Page, table: string, count: number): Promise<void> => {
  // The heading is a row too.
  await page.locator(`table[aria-label="${table}"][aria-rowcount="${count + 1}"]`).waitFor();
};

/** One installation and one browser for all tests of a file. */
export interface ConsoleStage {
  readonly spool: TestSpool;
  readonly client: SpoolClient;
  /** Opens a page as the operator `admin`. */
  open(path: string, options?: BrowserContextOptions): Promise<ConsolePage>;
  /** Opens a page without a session. */
  openSignedOut(path: string): Promise<ConsolePage>;
}

type Cookies = Awaited<ReturnType<BrowserContext['cookies']>>;

/** Opens a page in a profile that has only these cookies, and no other page. Open one page at a time. */
type OpenPage = (url: string, options?: BrowserContextOptions, cookies?: Cookies) => Promise<ConsolePage>;

/** One browser for all tests of a file; the pages of a test are closed after it. */
export const setUpBrowser = (): OpenPage => {
  const browser = forAllTests(startBrowser, (started) => started.close());
  /** Keeps one profile's process alive with the compiled console, which halves the time to open a page. */
  let idlePage: Page | undefined;
  const findProfile = async (url: string, options?: BrowserContextOptions): Promise<BrowserContext> => {
    if (options !== undefined) return createProfile(browser(), options);
    idlePage ??= await (await createProfile(browser())).newPage();
    const profile = idlePage.context();
    if (profile.pages().length > 1) return createProfile(browser());
    const idleUrl = new URL('/health/live', url).href;
    await profile.setOffline(false);
    if (idlePage.url() !== idleUrl) await idlePage.goto(idleUrl);
    await Promise.all([profile.clearCookies(), idlePage.evaluate('localStorage.clear()')]);
    return profile;
  };
  afterEach(async () => {
    const kept = idlePage?.context();
    const opened = [...browser().contexts(), ...(kept?.pages() ?? [])];
    await Promise.all(opened.filter((one) => one !== kept && one !== idlePage).map((one) => one.close()));
  });
  return async (url, options, cookies = []) => {
    const profile = await findProfile(url, options);
    await profile.addCookies(cookies);
    return openIn(profile, url);
  };
};

const signInThroughForm = async ({ page }: ConsolePage): Promise<Cookies> => {
  await enterCredentials(page, 'admin', adminPassword);
  await page.getByRole('button', { name: 'Account and display' }).waitFor();
  const cookies = await page.context().cookies();
  await page.close();
  return cookies;
};

/** Sets up an installation and a browser for all tests of a file. */
export const setUpConsole = (prepare?: (stage: ConsoleStage) => Promise<void>): ConsoleStage => {
  // The browser ends first, so that no page is open when the installation ends.
  const openPage = setUpBrowser();
  const spool = setUpSpool({ environment: { SPOOL_TRACE_URL: 'https://traces.example/trace/{traceId}' } });
  /** One session for all tests, because sign-ins are throttled. */
  let session: Cookies | undefined;
  const stage: ConsoleStage = {
    spool,
    get client() {
      return new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    },
    open: async (path, options) => {
      session ??= await signInThroughForm(await stage.openSignedOut('/sign-in'));
      return openPage(`${spool.url}${path}`, options, session);
    },
    openSignedOut: (path) => openPage(`${spool.url}${path}`),
  };
  beforeAll(() => prepare?.(stage));
  return stage;
};

const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const standards = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
const violations = z.array(
  z.object({
    id: z.string(),
    help: z.string(),
    nodes: z.array(z.object({ html: z.string(), failureSummary: z.string() })),
  }),
);

/** The violations of WCAG 2.2 AA that axe finds on a page, each with its markup. */
export const findBarriers = async (page: Page): Promise<string[]> => {
  if (!(await page.evaluate<boolean>(`'axe' in window`)))
    await page.evaluate(await readFile(axeFile, 'utf8'));
  // Without `resultTypes` axe also describes every element that passes.
  const options = JSON.stringify({ runOnly: standards, resultTypes: ['violations'] });
  const run = `axe.run(document, ${options}).then(({ violations }) => violations)`;
  return violations
    .parse(await page.evaluate(run))
    .flatMap(({ id, help, nodes }) =>
      nodes.map(({ html, failureSummary }) => `${id}: ${help}: ${html}: ${failureSummary}`),
    );
};

const imagesDirectory = fileURLToPath(new URL('../../../../docs/images/', import.meta.url));

/** Takes a picture for the documentation, in a run for pictures. */
export const takePicture = async (page: Page, name: string): Promise<void> => {
  if (!takesPictures) return;
  await mkdir(imagesDirectory, { recursive: true });
  await writeFile(`${imagesDirectory}${name}.png`, await page.screenshot());
};

/** A factor on the numbers of the size tests. */
const factor = Number(process.env['SPOOL_TEST_SIZE'] ?? '1');

/** A number of the size tests, times SPOOL_TEST_SIZE. */
export const howMany = (count: number): number => Math.max(1, Math.round(count * factor));
