import { describe, expect, it } from '@jest/globals';
import { inRepository, runShell } from '@spool/test-bed/support/manual.js';

describe('docs/reference/commands.md', () => {
  it('is current: npm run docs:reference writes it', async () => {
    expect(await runShell('node tools/manual/command-page.mjs --check', { folder: inRepository('') })).toBe(
      '',
    );
  }, 60_000);
});
