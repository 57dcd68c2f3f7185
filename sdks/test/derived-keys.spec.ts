// @slow It starts Java and Python.
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { derivedIdempotencyKey } from '@spool/contracts';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { transformSync } from '@swc/core';
import { run } from './java/maven.js';
import { exampleOf } from './support/guide-workers.js';

const guide = readFileSync(inRepository('docs/guides/workers.md'), 'utf8');
const codeIn = (language: string) => exampleOf('workers', 'Derive a UUID or a shorter key', language);

const longestKey = derivedIdempotencyKey(String(2n ** 63n - 1n), Date.parse('2200-01-01'));
const keys = ['task_1_1764798000000', longestKey, `${longestKey}-fee`];

/** Programs that print both values for each of their arguments. */
const programs = {
  'keys.mjs': () =>
    transformSync(
      `${codeIn('TypeScript')} for (const key of process.argv.slice(2)) console.log(shortKeyOf(key), uuidOf(key));`,
      { swcrc: false, jsc: { parser: { syntax: 'typescript' }, target: 'es2022' } },
    ).code,
  'Keys.java': () => `import java.nio.charset.*; import java.security.*; import java.util.*;
    class Keys { ${codeIn('Java')}
      public static void main(String[] keys) throws Exception {
        for (var key : keys) System.out.println(shortKeyOf(key) + " " + uuidOf(key));
      }
    }`,
  'keys.py': () =>
    `${codeIn('Python')}\nimport sys\nfor key in sys.argv[1:]: print(short_key_of(key), uuid_of(key))`,
};

describe('The guide on idempotency keys', () => {
  const folder = setUpFolder();

  it('names a length that no key exceeds', () => {
    expect(longestKey.length).toBeLessThanOrEqual(Number(/up to (\d+) characters/.exec(guide)?.[1]));
  });

  it('derives the same hash and UUID in each language', async () => {
    for (const [file, code] of Object.entries(programs)) await writeFile(`${folder()}/${file}`, code());
    const printed = await run(folder(), [process.execPath, 'keys.mjs', ...keys]);
    expect(printed).toMatch(
      /^([\da-f]{32} [\da-f]{8}-[\da-f]{4}-3[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}\n){3}$/,
    );
    expect(new Set(printed.trim().split(/\s/)).size).toBe(6);
    expect(await run(folder(), ['java', 'Keys.java', ...keys])).toBe(printed);
    expect(await run(folder(), [process.env['SPOOL_TEST_PYTHON'] ?? 'python3', 'keys.py', ...keys])).toBe(
      printed,
    );
  }, 120_000);
});
