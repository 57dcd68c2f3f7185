import { describe, expect, it } from '@jest/globals';
import { codeOf } from '../support/manual.js';
import { setUpSpool } from '../support/spool.js';
import { setUpTerminal } from '../support/terminal.js';

const spool = setUpSpool();
const terminal = setUpTerminal(spool);

describe('The README of the client', () => {
  it('has an example that waits for a result', async () => {
    await terminal.save('client.mts', codeOf('libs/client/README.md', 'ts'));
    await terminal.compile('client.mts');
    expect(await terminal.run('node client.mjs')).toBe('COMPLETED { cents: 500 }\n');
  });
});
