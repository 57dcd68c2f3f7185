/** Builds the workers that the guides show in three languages. */
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { type CodeBlock, codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { transform } from '@swc/core';
import { builtJava, classpathOf, quickStart, run } from '../java/maven.js';
import { inVenv, pythonEnvironment } from '../python/venv.js';

const read = (page: string) => readFileSync(inRepository(page), 'utf8');

/** The first example below a heading: in the feature's guide for TypeScript, and else on the language's page. */
export const exampleOf = (guide: string, heading: string, language: string): string => {
  const name = language.toLowerCase();
  const [page, fence] = language === 'TypeScript' ? [guide, 'ts'] : [name, name];
  const code = new RegExp(`^##+ ${heading}$.*?^\`{3}${fence}\n(.*?)^\`{3}$`, 'ms').exec(
    read(`docs/guides/${page}.md`),
  )?.[1];
  if (code === undefined) throw new Error(`${page}.md has no example in ${language} below "${heading}".`);
  return code;
};

/** Each recipe at the end of a language's guide has a test of its own. */
export const blocksBeforeRecipes = (page: string): CodeBlock[] => {
  const [, recipes = ''] = read(page).split('\n## Recipes\n');
  return codeBlocksOf(page).filter(({ code }) => !recipes.includes(code));
};

interface Language {
  readonly language: string;
  /** `programs` has the code of each program by its name. */
  readonly build: (folder: string, programs: Readonly<Record<string, string>>) => Promise<void>;
  readonly commandOf: (folder: string, name: string) => [string, ...string[]];
}

const typeScript: Language = {
  language: 'TypeScript',
  build: async (folder, programs) => {
    const preamble = `import { SpoolClient, Worker } from 'spool/client';
      const spool = new SpoolClient({ url: process.env.SPOOL_URL, apiKey: process.env.SPOOL_API_KEY });\n`;
    const client = pathToFileURL(inRepository('libs/client/dist/index.js')).href;
    for (const [name, source] of Object.entries(programs)) {
      const { code } = await transform(preamble + source, {
        swcrc: false,
        jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
      });
      await writeFile(`${folder}/${name}.mjs`, code.replaceAll('spool/client', client));
    }
  },
  commandOf: (folder, name) => [process.execPath, `${folder}/${name}.mjs`],
};

const java: Language = {
  language: 'Java',
  build: async (folder, programs) => {
    await builtJava();
    const imports = [
      'dev.spool.client',
      'java.net',
      'java.net.http',
      'java.time',
      'java.util',
      'java.util.stream',
    ].map((name) => `import ${name}.*;`);
    const classes = Object.entries(programs).map(
      ([name, source]) => `class ${name} { public static void main(String[] args) {\n${source}} }`,
    );
    await writeFile(`${folder}/Workers.java`, [...imports, ...classes].join('\n'));
    await run(folder, ['javac', '-proc:none', '-cp', classpathOf('spool-client'), 'Workers.java']);
  },
  commandOf: (folder, name) => [
    'java',
    ...quickStart,
    '-cp',
    folder + path.delimiter + classpathOf('spool-client'),
    name,
  ],
};

const python: Language = {
  language: 'Python',
  build: async (folder, programs) => {
    await pythonEnvironment();
    for (const [name, source] of Object.entries(programs)) await writeFile(`${folder}/${name}.py`, source);
    await run(folder, [inVenv('mypy'), '--strict', ...Object.keys(programs).map((name) => `${name}.py`)]);
  },
  commandOf: (folder, name) => [inVenv('python'), `${folder}/${name}.py`],
};

export const languages = [typeScript, java, python];
