import { tmpdir } from 'node:os';
import { readTestServers, runJest } from '../test-run.mjs';
import setUpEdge from './set-up-edge.mjs';
import { root, signal } from './set-up-servers.mjs';

/** The plan tests explain the statements that the integration and edge tests send, so those run first. */
export default async function setUpPlans() {
  await setUpEdge();
  const servers = readTestServers();
  const projects = ['integration', 'edge'].map((part) => `${part} ${servers[0]?.kind}`);
  await runJest(projects, [], { root, directory: tmpdir(), servers, signal });
}
