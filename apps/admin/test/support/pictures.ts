import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';

/** Whether `SPOOL_SCREENSHOTS` asks for the pictures of the documentation, which are sharp on dense screens. */
export const takesPictures = process.env['SPOOL_SCREENSHOTS'] === '1';

/** Times and ids differ in every run, and each saved picture stays in the history for ever. */
const unchangedShare = 0.01;

/** Runs in the browser, which has the encoder. Compression changes a channel by less than 48. */
const encodeAndCompare = `async (taken, saved) => {
  const draw = async (base64) => {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    const image = await createImageBitmap(new Blob([bytes]), { resizeWidth: 1920, resizeQuality: 'high' });
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
    const context = canvas.getContext('2d');
    context.drawImage(image, 0, 0);
    return { canvas, pixels: context.getImageData(0, 0, image.width, image.height).data };
  };
  const { canvas, pixels } = await draw(taken);
  const before = saved === '' ? [] : (await draw(saved)).pixels;
  const differing = pixels.filter((value, index) => !(Math.abs(value - before[index]) < 48));
  return { share: differing.length / pixels.length, webp: canvas.toDataURL('image/webp', 0.75).split(',')[1] };
}`;

/** Saves a picture for the documentation, in a run for pictures and if the page has changed. */
export const takePicture = async (page: Page, name: string): Promise<void> => {
  if (!takesPictures) return;
  const file = new URL(`../../../../docs/images/${name}.webp`, import.meta.url);
  const taken = (await page.screenshot()).toString('base64');
  const saved = existsSync(file) ? await readFile(file, 'base64') : '';
  const { share, webp } = await page.evaluate(`(${encodeAndCompare})('${taken}', '${saved}')`);
  if (share > unchangedShare) await writeFile(file, webp, 'base64');
};
