import { findBrowser } from '../../system/find-program.mjs';
import setUpServers, { root } from './set-up-servers.mjs';

export default async function setUpBrowser() {
  process.env['CHROME_PATH'] = await findBrowser(root, console.log);
  await setUpServers();
}
