import { findBrowser } from '../../system/find-browser.ts';
import setUpServers, { root } from './set-up-servers.ts';

export default async function setUpBrowser() {
  process.env['CHROME_PATH'] = await findBrowser(root, console.log);
  await setUpServers();
}
