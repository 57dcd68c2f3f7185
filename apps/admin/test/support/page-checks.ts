import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { expect } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { z } from 'zod';
import { until } from '@spool/test-bed/support/eventually.js';
import { takePicture } from './pictures.js';

/** Waits for an expectation. Its failure names the expectation, the address and the contents of the page. */
const expectOf = async (page: Page, expected: string, met: Promise<unknown>): Promise<void> => {
  try {
    await met;
  } catch (cause) {
    const contents = await page.locator('body').ariaSnapshot();
    throw new Error(`Expected ${expected}, but ${page.url()} shows:\n${contents}`, { cause });
  }
};

/** Expects that an element is visible, now or within the timeout. The other expectations wait in the same way. */
export const expectShown = (element: Locator): Promise<void> =>
  expectOf(element.page(), `${String(element)} to be shown`, element.waitFor());

/** Expects that an element is not in the document. */
export const expectGone = (element: Locator): Promise<void> =>
  expectOf(element.page(), `${String(element)} to be gone`, element.waitFor({ state: 'detached' }));

/** Expects that a text is visible at least once. */
export const expectText = (page: Page, text: string): Promise<void> =>
  expectShown(page.getByText(text).filter({ visible: true }).first());

/** Expects that the document has this number of elements. */
export const expectCount = (elements: Locator, count: number): Promise<void> => {
  const counted = until('the count', async () => (await elements.count()) === count);
  return expectOf(elements.page(), `${count} of ${String(elements)}`, counted);
};

/** Expects that a field has this value. */
export const expectValue = (field: Locator, value: string): Promise<void> => {
  const filled = until('the value', async () => (await field.inputValue()) === value);
  return expectOf(field.page(), `"${value}" in ${String(field)}`, filled);
};

/** Expects that a parameter of the address has this value; null for none. */
export const expectParameter = (page: Page, name: string, value: string | RegExp | null): Promise<void> => {
  const hasValue = ({ searchParams }: URL): boolean =>
    value instanceof RegExp ? value.test(searchParams.get(name) ?? '') : searchParams.get(name) === value;
  return expectOf(page, `the parameter ${name} to be ${String(value)}`, page.waitForURL(hasValue));
};

/** Expects that a list has loaded this number of rows, on the screen or not. */
export const expectRowCount = (page: Page, table: string, count: number): Promise<void> =>
  // The heading is a row too.
  expectShown(page.locator(`table[aria-label="${table}"][aria-rowcount="${count + 1}"]`));

const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const allRules = { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] };
/** Only these rules depend on the colour scheme. */
const colorRules = { runOnly: ['color-contrast', 'link-in-text-block'] };
/** No colour depends on the width, and the contrast is the costliest rule. */
const phoneRules = { ...allRules, rules: { 'color-contrast': { enabled: false } } };
const violations = z.array(
  z.object({
    id: z.string(),
    help: z.string(),
    nodes: z.array(z.object({ html: z.string(), failureSummary: z.string() })),
  }),
);

/** The violations of WCAG 2.2 AA that axe finds on a page, each with its markup. */
const findBarriers = async (page: Page, rules: typeof allRules): Promise<string[]> => {
  if (!(await page.evaluate<boolean>(`'axe' in window`)))
    await page.evaluate(await readFile(axeFile, 'utf8'));
  // Without `resultTypes` axe also describes every element that passes.
  const options = JSON.stringify({ ...rules, resultTypes: ['violations'] });
  const run = `axe.run(document, ${options}).then(({ violations }) => violations)`;
  return violations
    .parse(await page.evaluate(run))
    .flatMap(({ id, help, nodes }) =>
      nodes.map(({ html, failureSummary }) => `${id}: ${help}: ${html}: ${failureSummary}`),
    );
};

const phone = { width: 390, height: 844 };
const colorSchemes = ['light', 'dark'] as const;
type ColorScheme = (typeof colorSchemes)[number];

/** The names of the pictures that the documentation has of a page. */
type Pictures = Partial<Record<ColorScheme, string>>;

/** The pictures of a page on a desk, in both schemes. */
export const picturesOf = (name: string): Pictures => ({
  light: `console-${name}-light`,
  dark: `console-${name}-dark`,
});

/** Buttons that their cell cuts off, and facts that overlap the next one. */
const partsCutOff = `[
  ...[...document.querySelectorAll('.cell button')].filter(
    (button) => button.getBoundingClientRect().right > button.closest('.cell').getBoundingClientRect().right,
  ),
  ...[...document.querySelectorAll('.facts dd')].filter((fact) => fact.scrollWidth > fact.clientWidth),
].map((part) => part.textContent)`;

/** How far parts of a page may move after it was opened: 1 is all of the page by its whole height. */
const maxLayoutShift = 0.02;

const choose = async (page: Page, colorScheme: ColorScheme): Promise<void> => {
  await page.emulateMedia({ colorScheme });
  await expectShown(page.locator(`html[data-mantine-color-scheme="${colorScheme}"]`));
};

/** Expects no barrier in either scheme, and leaves the page dark. */
export const expectNoBarrier = async (page: Page, pictures: Pictures = {}): Promise<void> => {
  for (const colorScheme of colorSchemes) {
    await choose(page, colorScheme);
    const picture = pictures[colorScheme];
    if (picture !== undefined) await takePicture(page, picture);
    const barriers = await findBarriers(page, colorScheme === 'light' ? allRules : colorRules);
    expect({ colorScheme, barriers }).toEqual({ colorScheme, barriers: [] });
  }
};

/** Expects that a page has loaded without a move of its parts, and has no barrier in either scheme. */
export const expectSteadyPage = async (page: Page, pictures: Pictures = {}): Promise<void> => {
  await expectGone(page.locator('.mantine-Skeleton-root, [aria-busy="true"]').first());
  await expectNoBarrier(page, pictures);
  expect(await page.evaluate('layoutShift.sum')).toBeLessThan(maxLayoutShift);
};

/** Expects a steady page that also fits a phone. It shows `text`, on a phone too, when it is complete. */
export const expectSoundPage = async (page: Page, text: string, pictures: Pictures = {}): Promise<void> => {
  await expectText(page, text);
  await expectSteadyPage(page, pictures);
  await page.setViewportSize(phone);
  await expectText(page, text);
  expect(await findBarriers(page, phoneRules)).toEqual([]);
  const fits = until('the width', () =>
    page.evaluate<boolean>('document.documentElement.scrollWidth <= innerWidth'),
  );
  await expectOf(page, 'the page to fit the width of a phone', fits);
  expect(await page.evaluate(partsCutOff)).toEqual([]);
};
