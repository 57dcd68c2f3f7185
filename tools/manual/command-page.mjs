/** The page docs/reference/commands.md, from the help of each command. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'rolldown';

/** @typedef {{ runProgram: (words: string[], surroundings: object) => Promise<number> }} Program */
/** @typedef {{ name: string, usage: string, description: string, help: string, commands: Command[] }} Command */

/** Loads the sources once. To start the built program for each command would take a minute. */
async function loadProgram() {
  const source = new URL('../../apps/cli/src/program.ts', import.meta.url);
  const folder = await mkdtemp(path.join(tmpdir(), 'spool-commands-'));
  try {
    await build({
      input: fileURLToPath(source),
      platform: 'node',
      external: ['pg', 'mysql2/promise', 'prom-client'],
      resolve: { conditionNames: ['@spool/source', 'node', 'default'] },
      // The program finds its package.json from here.
      transform: { define: { 'import.meta.url': JSON.stringify(source.href) } },
      output: { dir: folder, entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
    });
    return /** @type {Program} */ (await import(pathToFileURL(path.join(folder, 'program.mjs')).href));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

const { runProgram } = await loadProgram();

/** @param {string[]} words */
async function helpOf(words) {
  const stdout = new PassThrough();
  const help = text(stdout);
  const { signal } = new AbortController();
  const exitCode = await runProgram([...words, '--help'], {
    stdout,
    stderr: stdout,
    environment: {},
    signal,
  });
  stdout.end();
  if (exitCode !== 0) throw new Error(await help);
  return help;
}

/** @type {(words: string[]) => Promise<Command>} */
async function readCommand(words) {
  const [usage = '', description = '', ...sections] = (await helpOf(words)).trim().split('\n\n');
  const names =
    sections.find((section) => section.startsWith('Commands:'))?.match(/(?<=^ {2})[a-z-]+/gm) ?? [];
  const own = sections
    .filter((section) => !/^(Global Options|Commands):/.test(section))
    .map((section) => section.replace(/\n {2}-h, --help .*/, ''))
    .filter((section) => section !== 'Options:');
  const name = ['spool', ...words].join(' ');
  return {
    name,
    usage: [name, ...(usage.match(/[<[](?!options)\S+/g) ?? [])].join(' '),
    description: `${description.replaceAll(/\s+/g, ' ').replace(/\.$/, '')}.`.replaceAll(
      /--[a-z-]+|\b[A-Z]+_[A-Z_]+/g,
      '`$&`',
    ),
    help: [usage, ...own].join('\n\n'),
    commands: await Promise.all(
      names.filter((one) => one !== 'help').map((one) => readCommand([...words, one])),
    ),
  };
}

/** @type {(command: Command) => string[]} */
const listOf = ({ name, usage, description, commands }) =>
  commands.length > 0
    ? commands.flatMap(listOf)
    : [`- [\`${usage}\`](#${name.replaceAll(' ', '-')}): ${description}`];

const blockOf = (/** @type {string} */ help) => `\`\`\`text\n${help}\n\`\`\``;

/** @type {(command: Command, level: string) => string[]} */
const sectionsOf = ({ name, description, help, commands }, level) => [
  `${level} ${name}`,
  description,
  blockOf(help),
  ...commands.flatMap((command) => sectionsOf(command, '###')),
];

export async function commandPage() {
  const program = await readCommand([]);
  const paragraphs = [
    '# Commands',
    '<!-- `npm run docs:reference` writes this page from the help texts in apps/cli/src. -->',
    'This page has the `--help` of every `spool` command. The [guide](command-line.md) shows the common commands, and the [specification](../specification/command-line.md) has the rules that apply to all commands.',
    '## All commands',
    listOf(program).join('\n'),
    '## Options of every command',
    blockOf(program.help),
    ...program.commands.flatMap((command) => sectionsOf(command, '##')),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
