import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { changesForVersion } from '../build/version.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (file: string) => readFileSync(root + file, 'utf8');
const { version } = JSON.parse(read('package.json'));

describe('The version', () => {
  const changes = changesForVersion(root, '91.0.7');

  it('is the same in every file', () => {
    expect([...changesForVersion(root, version).keys()]).toEqual([]);
  });

  it('changes for every workspace, and for no other package', () => {
    const before = JSON.parse(read('package-lock.json')).packages;
    const after = JSON.parse(changes.get('package-lock.json')).packages;
    const folders = Object.keys(before);
    const workspaces = folders.filter((folder) => !folder.includes('node_modules/'));
    expect(folders.filter((folder) => after[folder].version !== before[folder].version)).toEqual(workspaces);
    for (const folder of workspaces)
      expect(changes.get(`${folder}/package.json`.replace(/^\//, ''))).toContain('"version": "91.0.7"');
  });

  it.each([
    'sdks/java/pom.xml',
    'sdks/java/spool-client/pom.xml',
    'sdks/python/pyproject.toml',
    'docker/helm/spool/Chart.yaml',
    'docker/helm/spool/values.yaml',
    'docs/guides/spring-boot.md',
    'docs/guides/sync-records.md',
    'docs/install.md',
  ])('changes everywhere in %s', (file) => {
    expect(changes.get(file)).not.toContain(version);
  });

  it('stays in what describes a release', () => {
    expect([...changes.keys()].filter((file) => /CHANGELOG|performance|releases/.test(file))).toEqual([]);
  });

  it.each([[[]], [['v1.2.3']], [['1.2']], [['1.02.3']], [['1.2.3-rc.1']], [['1.2.3', '4']]])(
    'cannot be %j',
    (given) => {
      const run = spawnSync(process.execPath, [`${root}tools/set-version.ts`, ...given], {
        encoding: 'utf8',
      });
      expect(run).toMatchObject({ status: 2, stderr: expect.stringContaining('three numbers') });
    },
  );
});
