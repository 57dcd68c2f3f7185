import { tmpdir } from 'node:os';
import { readTestServers, runJest } from '../test-run.mjs';
import setUpServers, { root, signal } from './set-up-servers.mjs';

/** The plan tests explain the statements that the tests of the service send, so those run first. */
export default async function setUpPlans() {
  await setUpServers();
  const servers = readTestServers();
  const projects = ['integration', 'api'].map((part) => `${part} ${servers[0]?.kind}`);
  await runJest(projects, [], { root, directory: tmpdir(), servers, signal });
}
