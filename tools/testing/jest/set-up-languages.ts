import { prepareLanguages } from '../languages/install.ts';
import setUpServers, { root, signal } from './set-up-servers.ts';

export default async function setUpLanguages() {
  await prepareLanguages(root, { signal });
  await setUpServers();
}
