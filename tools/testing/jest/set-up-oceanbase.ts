import { tmpdir } from 'node:os';
import { readTestServers } from '../test-run.ts';
import { startOceanBase } from '../test-servers.ts';
import setUpServers from './set-up-servers.ts';

/** seekdb runs in the folder of the run, whose removal ends it. */
export default async function setUpOceanBase() {
  await setUpServers();
  const { servers } = await startOceanBase(tmpdir());
  process.env['SPOOL_TEST_SERVERS'] = JSON.stringify([...readTestServers(), ...servers]);
}
