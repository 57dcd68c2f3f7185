import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';

const root = fileURLToPath(new URL('../..', import.meta.url));
const { bin, engines, scripts } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
const check = 'tools/system/system-check.cjs';

const run = (...options: string[]) => spawnSync(process.execPath, options, { cwd: root, encoding: 'utf8' });

/** The step `runtimes` of .ci/run tries real old versions. */
const asNode = (version: string) =>
  `--import=data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;

describe.each([check, bin.spool])('%s', (program) => {
  it.each(['9.11.2', '20.19.3', '25.8.2'])('refuses Node %s in one sentence', (version) => {
    const { status, stdout, stderr } = run(asNode(version), program);
    expect(status).toBeGreaterThan(0);
    expect(stdout + stderr).toBe(
      `Spool needs Node ${engines.node.replace('>=', '')} or newer, but this is Node ${version}.\n`,
    );
  });
});

describe('The check of the system', () => {
  it.each(['26.0.0', '100.1.0'])('accepts Node %s', (version) => {
    expect(run(asNode(version), check)).toMatchObject({ status: 0, stderr: '' });
  });

  it('refuses a Node that cannot run TypeScript', () => {
    expect(run('--no-strip-types', check)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('cannot run TypeScript'),
    });
  });

  it('comes first in each script that runs TypeScript or builds', () => {
    const needing = Object.values<string>(scripts).filter((script) => /\.ts\b|\bbuild\b/.test(script));
    expect(needing).toContain(scripts.start);
    expect(needing.filter((script) => !script.startsWith(`node ${check} && `))).toEqual([]);
  });
});
