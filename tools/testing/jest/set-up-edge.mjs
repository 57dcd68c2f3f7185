import path from 'node:path';
import { preparePackages } from '../../build/prepare.mjs';
import setUpServers, { root, signal } from './set-up-servers.mjs';

/** The edge tests generate clients from the OpenAPI document. */
export default async function setUpEdge() {
  await preparePackages(path.join(root, 'tools', 'openapi'), { signal });
  await setUpServers();
}
