import { prepareLanguages } from '../languages/install.mjs';
import setUpServers, { root, signal } from './set-up-servers.mjs';

export default async function setUpLanguages() {
  await prepareLanguages(root, { signal });
  await setUpServers();
}
