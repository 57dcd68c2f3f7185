import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { at, read, runnerOf } from './support.ts';

const actionlint = runnerOf('workflow');
const workflow = read('.github/workflows/ci.yaml');

it('passes actionlint, which refuses a misspelt key', () => {
  expect(actionlint(['-'], { input: workflow })).toBe('');
  expect(() => actionlint(['-'], { input: workflow.replace('runs-on', 'run-on') })).toThrow('Command failed');
});

it('runs each step that .ci/run lists as a job of its own, and all steps every night', () => {
  const parsed = parse(workflow);
  expect(at(parsed, 'jobs.list.steps.1.run')).toContain('.ci/run --list ${SCOPE:+"$SCOPE"}');
  expect(at(parsed, 'jobs.step.strategy.matrix.step')).toBe('${{ fromJSON(needs.list.outputs.steps) }}');
  expect(at(parsed, 'jobs.step.steps')).toContainEqual({ run: '.ci/run ${SCOPE:+"$SCOPE"} "$STEP"' });
  expect(at(parsed, 'on.schedule')).toHaveLength(1);
  expect(at(parsed, 'env.SCOPE')).toMatch(/'schedule'.*&& 'all'/);
});

it('runs the checks and a release on the Node of the image', () => {
  const [, ofImage] = /BASE_IMAGE=node:([\d.]+)/.exec(read('docker/Dockerfile'));
  const pinned = (workflow + read('.github/workflows/release.yaml')).match(/(?<=node-version: )[\d.]+/g);
  expect(new Set(pinned)).toEqual(new Set([ofImage]));
});

it('runs the quick tests on macOS every night, outside the required check', () => {
  const parsed = parse(workflow);
  expect(at(parsed, 'jobs.macos.if')).toContain("'schedule'");
  expect(at(parsed, 'jobs.macos.steps')).toContainEqual({ run: 'npm test' });
  expect(at(parsed, 'jobs.test.needs')).toBe('step');
});

it('tries the newest Node, npm and Python every night, outside the required check', () => {
  const parsed = parse(workflow);
  expect(at(parsed, 'jobs.newest.if')).toContain("'schedule'");
  expect(at(parsed, 'jobs.newest.steps')).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ with: { 'node-version': 'latest' } }),
      expect.objectContaining({ with: { 'python-version': '3.x', 'check-latest': true } }),
      { run: 'npm install --global npm@latest' },
      { run: 'npm test' },
    ]),
  );
  expect(at(parsed, 'jobs.test.needs')).toBe('step');
});

describe('The workflow of a release', () => {
  const release = read('.github/workflows/release.yaml');
  const { version } = JSON.parse(read('package.json'));
  const script = fileURLToPath(new URL('../package/release-notes.ts', import.meta.url));
  const notesOf = (tag) =>
    spawnSync(process.execPath, [script, tag, 'https://git.example/spool'], { encoding: 'utf8' });

  it('passes actionlint, and needs no secret', () => {
    expect(actionlint(['-'], { input: release })).toBe('');
    expect(release).not.toContain('secrets.');
  });

  it("has the version's section of the changelog, with absolute links", () => {
    const { stdout } = notesOf(`v${version}`);
    const prefix = `https://git.example/spool/blob/v${version}/`;
    const relative = stdout.replaceAll(`${prefix}CHANGELOG.md`, '').replaceAll(prefix, '');
    expect(read('CHANGELOG.md').split(`\n## ${version} `)[1].split('\n## ')[0].replace(/.*/, '').trim()).toBe(
      relative.trim(),
    );
    expect(stdout).not.toMatch(/\]\((?!https:)/);
  });

  it('refuses the tag of another version', () => {
    expect(notesOf('v91.0.7')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`must be v${version}`),
    });
  });
});
