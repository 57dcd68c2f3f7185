import { beforeAll, expect, it } from '@jest/globals';
import { codeOf } from '@spool/test-bed/support/manual.js';
import type { Terminal } from './terminal.ts';

interface Example {
  /** Code that defines what the page takes for granted. */
  readonly given?: string;
  /** An expression that is evaluated after the page's code, and its value. */
  readonly check: readonly [string, unknown];
}

/** Compiles the TypeScript blocks of each guide as one program, in which `spool` is a client, and runs it. */
export const testGuides = (
  terminal: Terminal,
  examples: Readonly<Record<string, Example>>,
  environment: () => Record<string, string> = () => ({}),
): void => {
  const guides = Object.keys(examples);
  let values: Record<string, unknown>;

  beforeAll(async () => {
    for (const [name, { given = '', check }] of Object.entries(examples))
      await terminal.save(
        `${name}.mts`,
        `import { SpoolClient } from 'spool/client';
        const spool = new SpoolClient({ url: process.env.SPOOL_URL!, apiKey: process.env.SPOOL_API_KEY });
        ${given}
        ${codeOf(`docs/guides/${name}`, 'ts')}
        export const value = ${check[0]};`,
      );
    await terminal.compile('*.md.mts');
    // One process runs all pages, each as a module. It exits by itself, because their workers would go on.
    await terminal.save(
      'guides.mjs',
      `const values = {};
      for (const name of ${JSON.stringify(guides)})
        values[name] = await import('./' + name + '.mjs').catch((error) => ({ error: error.stack }));
      process.stdout.write('\\n' + JSON.stringify(values), () => process.exit());`,
    );
    const output = await terminal.run('node guides.mjs', { environment: environment() });
    values = JSON.parse(output.split('\n').at(-1) ?? '');
  });

  it.each(guides)('%s has examples that compile and run', (name) => {
    expect(values[name]).toMatchObject({ value: examples[name]?.check[1] });
  });
};
