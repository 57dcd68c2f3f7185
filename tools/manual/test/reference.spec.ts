// @slow It builds the service, and generates the pages.
// @builds @spool/api
import { readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { describe, expect, it } from '@jest/globals';
import { healthProblemKind, problemCode } from '@spool/contracts';
import { inRepository, runShell } from '@spool/test-bed/support/manual.js';

const read = (file: string): string => readFileSync(inRepository(file), 'utf8');

/** The names in the first column of the table under a heading. */
const namesUnder = (page: string, heading: string): Set<string> => {
  const section = read(page)
    .split(/^#+ /m)
    .find((text) => text.startsWith(`${heading}\n`));
  return new Set(section?.match(/(?<=^\| `)[^`]+/gm));
};

describe('The generated parts of the reference', () => {
  it('are current: npm run docs:reference writes them', async () => {
    // SWC keeps a cache in the home folder, which would otherwise be the repository.
    const options = { folder: inRepository(''), environment: { HOME: homedir() } };
    expect(await runShell('node tools/manual/reference.ts --check', options)).toBe('');
  });
});

describe('The reference', () => {
  it('lists exactly the kinds of problems', () => {
    expect(namesUnder('docs/reference/problems.md', 'When Spool reports a problem')).toEqual(
      new Set(healthProblemKind.options),
    );
  });

  it('lists exactly the codes with which the service refuses items', () => {
    // The contract allows any code for an item, so only the files that build the refusals can say which ones occur.
    const sources = readdirSync(inRepository('apps/api/src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.spec)\.ts$/.test(file))
      .map((file) => read(`apps/api/src/${file}`))
      .filter((source) => source.includes("status: 'error'"))
      .join('')
      .replaceAll(/new SpoolError\(\s*'\w+'/g, '');
    const written = problemCode.options.filter((code) => new RegExp(`'${code}'|\\b${code}:`).test(sources));
    // A completion passes on the errors of its follow-ups (F3).
    const passedOn = ['forbidden', 'queue_not_found', 'dedup_conflict'];
    expect(namesUnder('docs/reference/rest.md', 'Codes of items')).toEqual(
      new Set([...written, ...passedOn]),
    );
  });
});
