/** The page docs/reference/commands.md, from the help of each command. */
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'rolldown';

interface Program {
  runProgram: (words: string[], surroundings: object) => Promise<number>;
}

interface Command {
  name: string;
  description: string;
  help: string;
  commands: Command[];
}

/** Loads the sources once. To start the built program for each command would take a minute. */
async function loadProgram() {
  const source = new URL('../../apps/cli/src/program.ts', import.meta.url);
  await using folder = await mkdtempDisposable(path.join(tmpdir(), 'spool-commands-'));
  await build({
    input: fileURLToPath(source),
    platform: 'node',
    external: ['pg', 'mysql2/promise', 'prom-client'],
    resolve: {
      conditionNames: ['@spool/source', 'node', 'default'],
      // A bundler cannot follow the calls of `require` in its main file.
      alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    },
    // The program finds its package.json from here.
    transform: { define: { 'import.meta.url': JSON.stringify(source.href) } },
    output: { dir: folder.path, entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
  });
  return (await import(pathToFileURL(path.join(folder.path, 'program.mjs')).href)) as Program;
}

const { runProgram } = await loadProgram();

async function helpOf(words: string[]) {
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

async function readCommand(words: string[]): Promise<Command> {
  const [usage = '', description = '', ...sections] = (await helpOf(words)).trim().split('\n\n');
  const names =
    sections.find((section) => section.startsWith('Commands:'))?.match(/(?<=^ {2})[a-z-]+/gm) ?? [];
  const own = sections
    .filter((section) => !/^(Global Options|Commands):/.test(section))
    .map((section) => section.replace(/\n {2}-h, --help .*/, ''))
    .filter((section) => section !== 'Options:');
  return {
    name: ['spool', ...words].join(' '),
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

const subcommandsOf = ({ commands }: Command): string[] =>
  commands.flatMap((command) => (command.commands.length > 0 ? subcommandsOf(command) : [command.name]));

/** One line of the index. The section of each subcommand has its description. */
function entryOf(command: Command) {
  const link = (label: string, name: string): string => `[\`${label}\`](#${name.replaceAll(' ', '-')})`;
  const links = subcommandsOf(command).map((name) => link(name.slice(command.name.length + 1), name));
  return `- ${link(command.name, command.name)}: ${command.description} ${links.join(', ')}`.trimEnd();
}

const blockOf = (help: string) => `\`\`\`text\n${help}\n\`\`\``;

/** The options of a help text, each with the lines of its description. */
const optionsOf = (help: string) => /^Options:(\n.+)+/m.exec(help)?.[0].match(/\n {2}-.*(\n {3}.*)*/g) ?? [];

const flagOf = (option: string) => /--[a-z-]+/.exec(option)?.[0] ?? '';

/** The lines of an option break at different places in different commands. */
const unwrapped = (option: string) => option.replaceAll(/\s+/g, ' ');

async function readOptionSet(
  title: string,
  command: string,
  flags: RegExp,
): Promise<{ title: string; options: string[] }> {
  const { help } = await readCommand(command.split(' '));
  const options = optionsOf(help).filter((option) => flags.test(flagOf(option)));
  if (options.length === 0) throw new Error(`spool ${command} has none of the options of "${title}".`);
  return { title, options };
}

/** The page prints these once. A command links to a set only if it has all its options, in the same words. */
const optionSets = await Promise.all([
  readOptionSet('Options of lists', 'queues list', /^--(limit|all|cursor)$/),
  readOptionSet('Options of a queue', 'queues set', /^--/),
  readOptionSet('Filters of dead tasks', 'dead list', /^--(?!(limit|all|cursor)$)/),
  readOptionSet('Filters of tasks', 'bulk cancel', /^--(ids|queue|thread|type|tag|join|priority|limit-key)$/),
  readOptionSet('Time filters', 'bulk cancel', /^--(from|to)$/),
  readOptionSet('Options of bulk changes', 'bulk cancel', /^--(rate|reason|max-count|dry-run|no-wait|yes)$/),
]);

const linkTo = (title: string) => `[${title.toLowerCase()}](#${title.toLowerCase().replaceAll(' ', '-')})`;

/** These commands repeat paragraphs of another command's help, and link to that command instead. */
const sharedHelp = new Map([['spool schedules apply', await readCommand(['apply'])]]);

function sectionsOf(command: Command, parent?: Command): string[] {
  const related = sharedHelp.get(command.name) ?? parent;
  const options = new Map(optionsOf(command.help).map((option) => [unwrapped(option), option]));
  const sets = optionSets.filter((set) => set.options.every((option) => options.has(unwrapped(option))));
  const parts = sets
    .flatMap((set) => set.options)
    .reduce((help, option) => help.replace(options.get(unwrapped(option)) ?? '', ''), command.help)
    .split('\n\n')
    .filter((part) => part !== 'Options:');
  const own = parts.filter((part) => !related?.help.split('\n\n').includes(part));
  // The usage of a group says only that a command follows. The index describes the top groups.
  const isBareGroup = command.commands.length > 0 && own.length === 1;
  const links = new Intl.ListFormat('en-GB').format(sets.map(({ title }) => `the ${linkTo(title)}`));
  return [
    `${parent ? '###' : '##'} ${command.name}`,
    ...(isBareGroup && !parent ? [] : [command.description]),
    ...(isBareGroup ? [] : [blockOf(own.join('\n\n'))]),
    ...(sets.length > 0 ? [`This command takes ${links}.`] : []),
    ...(related && own.length < parts.length ? [`The help of ${linkTo(related.name)} applies too.`] : []),
    ...command.commands.flatMap((child) => sectionsOf(child, command)),
  ];
}

export async function commandPage() {
  const program = await readCommand([]);
  const paragraphs = [
    '# Commands',
    '<!-- `npm run docs:reference` writes this page from the help texts in apps/cli/src. -->',
    'This page has the `--help` of every `spool` command. The [guide](command-line.md) shows the common commands, and has the rules that apply to all of them.',
    '## All commands',
    program.commands.map(entryOf).join('\n'),
    '## Options of every command',
    blockOf(program.help),
    '## Options of several commands',
    ...optionSets.flatMap(({ title, options }) => [`### ${title}`, blockOf(`Options:${options.join('')}`)]),
    ...program.commands.flatMap((command) => sectionsOf(command)),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
