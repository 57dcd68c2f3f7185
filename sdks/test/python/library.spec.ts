// @slow runs mypy and pytest
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, run } from '../java/maven.js';
import { inVenv, pythonEnvironment, pythonRoot } from './venv.js';

beforeAll(pythonEnvironment, buildTimeoutMs);
const spool = setUpSpool({ atEnd: expectConsistent, environment: { SPOOL_PUSH_ALLOW: '127.0.0.1' } });

const tool = (name: string, ...options: string[]) =>
  run(pythonRoot, [inVenv(name), ...options], {
    SPOOL_TEST_URL: spool.url,
    SPOOL_TEST_API_KEY: spool.apiKey,
  });

describe('The Python library', () => {
  it('has the version of Spool', () => {
    const { version } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8')) as { version: string };
    expect(readFileSync(`${pythonRoot}/pyproject.toml`, 'utf8')).toContain(`\nversion = "${version}"\n`);
  });

  it('passes ruff', async () => {
    expect(await tool('ruff', 'format', '--check')).toContain('already formatted');
    expect(await tool('ruff', 'check')).toContain('All checks passed');
  });

  it(
    'passes mypy and pytest',
    async () => {
      // The tests of the outbox need the databases of their own spec.
      const [types, tests] = await Promise.all([
        tool('mypy'),
        tool('pytest', '-q', '--tb=short', '--ignore-glob=*/test_outbox*'),
      ]);
      expect(types).toContain('no issues found');
      expect(tests).toMatch(/^\d+ passed(, \d+ deselected)? in /m);
    },
    buildTimeoutMs,
  );
});
