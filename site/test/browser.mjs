import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';
import { findBrowser } from '../../tools/system/find-browser.ts';
import { root } from '../contents.mjs';
import { startServer } from '../server.mjs';

/** @typedef {(title: string, action: () => unknown) => Promise<void>} Check */

/** @param {Check} check @param {import('playwright-core').Page} page @param {string} url */
async function checkReferences(check, page, url) {
  /** @type {string[]} */
  const foreign = [];
  await page.route(
    ({ href }) => !href.startsWith(url),
    (route) => {
      foreign.push(route.request().url());
      return route.abort();
    },
  );
  for (const [language, name] of Object.entries({
    TypeScript: 'SpoolClient',
    Java: 'SpoolClient',
    Python: 'Client',
  }))
    await check(`leads from the sidebar to a class of ${language}`, async () => {
      await page.goto(`${url}docs/`);
      await page
        .locator('.VPSidebar')
        .getByRole('link', { name: `${language} API`, exact: true })
        .click();
      // The manual's first page also has a link "Client".
      await page.getByRole('heading', { level: 1, name: `${language} API` }).waitFor();
      await page.locator('.vp-doc').getByRole('link', { name, exact: true }).first().click();
      await page.waitForURL(`${url}api/${language.toLowerCase()}/**`);
      assert.match(await page.title(), /spool/i);
      assert.equal(await page.locator('.VPContent').count(), 0);
    });
  await check('leads from the sidebar to a route', async () => {
    await page.goto(`${url}docs/`);
    await page.locator('.VPSidebar a[href$="/routes/tasks.html"]').click();
    await page.getByRole('heading', { name: 'GET /v1/tasks/{id}' }).first().waitFor();
  });
  await check('asks no other host on the way', () => assert.deepEqual(foreign, []));
}

/** @param {Check} check */
export async function checkInBrowser(check) {
  const browser = await chromium.launch({ executablePath: await findBrowser(root, console.log) });
  const { url, close } = await startServer(0);
  try {
    const page = await browser.newPage({ viewport: { width: 375, height: 700 } });
    await check('leads from a question to its answer', async () => {
      await page.goto(`${url}docs/first-program.html`, { waitUntil: 'networkidle' });
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill('How do I abort running jobs?');
      await page.locator('a.result').first().click();
      await page.locator('#stop-a-running-task').waitFor();
    });
    await checkReferences(check, await browser.newPage(), url);
    for (const address of ['', 'docs/first-program.html', 'docs/reference/rest.html'])
      await check(`fits /${address} on a phone`, async () => {
        assert.ok((await page.goto(url + address))?.ok());
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 375);
      });
  } finally {
    await browser.close();
    await close();
  }
}
