import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from '@jest/globals';

const inRepository = (file) => fileURLToPath(new URL(`../../${file}`, import.meta.url));
const read = (file) => readFileSync(inRepository(file), 'utf8');
const run = (...options) => spawnSync(inRepository('.ci/run'), options, { encoding: 'utf8' });
const list = (...options) =>
  run('--list', ...options)
    .stdout.trim()
    .split('\n');
const matchesOf = (file, pattern) => [...read(file).matchAll(pattern)].map(([, name]) => name);

describe('.ci/run', () => {
  it('runs every step that it defines in `all`, the default steps first', () => {
    expect(list('all')).toEqual(matchesOf('.ci/run', /^step_(\w+)\(\)/gm));
    expect(list('all').slice(0, list().length)).toEqual(list());
  });

  it('has the steps that the README of the tests describes', () => {
    const page = 'tools/testing/README.md';
    expect(matchesOf(page, /^\| `(\w+)` +\| default /gm)).toEqual(list());
    expect(matchesOf(page, /^\| `(\w+)` +\| (?:default|`all`) /gm)).toEqual(list('all'));
  });

  it('selects the named steps', () => {
    expect(list('all', 'site', 'mysql')).toEqual(['site', 'mysql']);
  });

  it('refuses an unknown step, and names the known ones', () => {
    const { status, stdout } = run('mysql', 'msyql');
    expect(status).toBe(1);
    expect(stdout).toContain('There is no step "msyql"');
    expect(stdout).toContain(list('all').join(' '));
    expect(stdout).toMatch(/\n0 passed, 1 failed\n$/);
  });
});
