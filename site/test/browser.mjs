import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';
import { findBrowser } from '../../tools/system/find-program.mjs';
import { root } from '../contents.mjs';
import { startServer } from '../server.mjs';

/** @param {(title: string, action: () => unknown) => Promise<void>} check */
export async function checkInBrowser(check) {
  const browser = await chromium.launch({ executablePath: await findBrowser(root, console.log) });
  const { url, close } = await startServer(0);
  try {
    const page = await browser.newPage({ viewport: { width: 375, height: 700 } });
    await check('opens a tab by a link and by a click', async () => {
      await page.goto(`${url}docs/first-program.html#java`);
      await page.locator('#java + section').waitFor();
      await page.locator('#python').click();
      await page.locator('#python + section').waitFor();
      assert.equal(await page.locator('.tabbed > section:visible').count(), 1);
    });
    await check('leads from a question to its answer', async () => {
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill('How do I abort running jobs?');
      await page.locator('a.result').first().click();
      await page.locator('#stop-a-running-task').waitFor();
    });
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
