import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { findBarriers, takePicture, untilCounted } from '../support/console.js';

const phone = { width: 390, height: 844 };
const colorSchemes = ['light', 'dark'] as const;
type ColorScheme = (typeof colorSchemes)[number];

/** The names of the pictures that the documentation has of a page. */
type Pictures = Partial<Record<ColorScheme | `phone-${ColorScheme}`, string>>;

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

/** How far parts of the page moved since it was opened: 1 is all of the page by its whole height. */
const layoutShift = `(() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, { value, hadRecentInput }) => sum + (hadRecentInput ? 0 : value), 0);
})()`;
const maxLayoutShift = 0.02;

/** Waits until a text is visible. */
export const untilShown = (page: Page, text: string): Promise<void> =>
  page.getByText(text).filter({ visible: true }).first().waitFor();

const choose = async (page: Page, colorScheme: ColorScheme): Promise<void> => {
  await page.emulateMedia({ colorScheme });
  await page.locator(`html[data-mantine-color-scheme="${colorScheme}"]`).waitFor();
};

/** Expects no barrier in either scheme, and leaves the page dark. */
export const expectNoBarrier = async (page: Page, pictures: Pictures = {}): Promise<void> => {
  for (const colorScheme of colorSchemes) {
    await choose(page, colorScheme);
    const picture = pictures[colorScheme];
    if (picture !== undefined) await takePicture(page, picture);
    expect([colorScheme, ...(await findBarriers(page))]).toEqual([colorScheme]);
  }
};

/** Expects that a page has loaded without a move of its parts, and has no barrier in either scheme. */
export const expectSteadyPage = async (page: Page, pictures: Pictures = {}): Promise<void> => {
  await untilCounted(page.locator('.mantine-Skeleton-root, [aria-busy="true"]'), 0);
  await expectNoBarrier(page, pictures);
  expect(await page.evaluate(layoutShift)).toBeLessThan(maxLayoutShift);
};

/** Expects a steady page that also fits a phone. It shows `text`, on a phone too, when it is complete. */
export const expectSoundPage = async (page: Page, text: string, pictures: Pictures = {}): Promise<void> => {
  await untilShown(page, text);
  await expectSteadyPage(page, pictures);
  await page.setViewportSize(phone);
  await untilShown(page, text);
  expect(await findBarriers(page)).toEqual([]);
  const overflow = await page.evaluate('document.documentElement.scrollWidth - window.innerWidth');
  expect(overflow).toBeLessThanOrEqual(0);
  expect(await page.evaluate(partsCutOff)).toEqual([]);
  for (const colorScheme of colorSchemes) {
    const picture = pictures[`phone-${colorScheme}`];
    if (picture === undefined) continue;
    await choose(page, colorScheme);
    await takePicture(page, picture);
  }
};
