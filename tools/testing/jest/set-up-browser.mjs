import { findBrowser } from '../../system/find-browser.mjs';
import setUpServers, { root } from './set-up-servers.mjs';

export default async function setUpBrowser() {
  process.env['CHROME_PATH'] = await findBrowser(root, console.log);
  await setUpServers();
}
