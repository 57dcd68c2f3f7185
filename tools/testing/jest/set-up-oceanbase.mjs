import { tmpdir } from 'node:os';
import { readTestServers } from '../test-run.mjs';
import { startOceanBase } from '../test-servers.mjs';
import setUpServers from './set-up-servers.mjs';

/** seekdb runs in the folder of the run, whose removal ends it. */
export default async function setUpOceanBase() {
  await setUpServers();
  const { servers } = await startOceanBase(tmpdir());
  process.env['SPOOL_TEST_SERVERS'] = JSON.stringify([...readTestServers(), ...servers]);
}
