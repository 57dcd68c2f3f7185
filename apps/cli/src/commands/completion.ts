import { SpoolClient } from '@spool/client';
import { queueName } from '@spool/contracts';
import { Argument, type Command, type Option } from 'commander';
import { readAll, subcommand } from '../arguments.js';
import { readProfiles, readSettings, type GlobalOptions, type Program } from '../context.js';
import type { Terminal } from '../terminal.js';

const bashScript = `_spool() {
  COMPREPLY=($(spool __complete -- "\${COMP_WORDS[@]:1:$((COMP_CWORD - 1))}" "\${COMP_WORDS[COMP_CWORD]}" 2>/dev/null))
}
complete -o default -F _spool spool`;

const scripts = {
  bash: bashScript,
  zsh: `autoload -U +X bashcompinit && bashcompinit\n${bashScript}`,
  fish: `function __spool_complete
  set -l words (commandline -opc)
  set -e words[1]
  set -l begun (commandline -ct)
  spool __complete -- $words "$begun" 2>/dev/null | string match -r '.+'; or __fish_complete_path "$begun"
end
complete -c spool -f -a '(__spool_complete)'`,
};

const help = `
In ~/.bashrc:                    source <(spool completion)
In ~/.zshrc, after compinit:     source <(spool completion zsh)
In ~/.config/fish/config.fish:   spool completion fish | source`;

/** A shell waits for its completions. */
const timeoutMs = 10_000;

const readQueueNames = async (options: GlobalOptions, terminal: Terminal): Promise<string[]> => {
  const client = new SpoolClient({ ...(await readSettings(options, terminal)), retry: false });
  const signal = AbortSignal.timeout(timeoutMs);
  const queues = await readAll((paging) => client.queues.list(paging, { signal }));
  // The names become part of a command line, so those of any response are validated.
  return queues.map(({ name }) => name).filter((name) => queueName.safeParse(name).success);
};

/** The values of an argument or an option, by the name of its placeholder. */
const valuesOf = async (
  placeholder: string | undefined,
  options: GlobalOptions,
  terminal: Terminal,
): Promise<string[]> => {
  if (placeholder === 'queue') return await readQueueNames(options, terminal).catch(() => []);
  return placeholder === 'profile' ? (await readProfiles(terminal)).map(({ name }) => name) : [];
};

const namesOf = (command: Command): string[] => [command.name(), ...command.aliases()];

/** A group stands for its default command, which is `list` or `run`. */
const orDefault = (command: Command): Command =>
  command.commands.find((one) => ['list', 'run'].includes(one.name())) ?? command;

const optionsOf = (program: Command, command: Command): Option[] => [
  ...new Set([...orDefault(command).options, ...program.options]),
];

/** The command that words lead to, the number of its arguments among them, and an option that still needs its value. */
const positionAfter = (program: Command, words: readonly string[]) => {
  let command = program;
  let count = 0;
  let pending: Option | undefined;
  const values: Record<string, string> = {};
  for (const word of words) {
    const next = count === 0 ? command.commands.find((one) => namesOf(one).includes(word)) : undefined;
    if (pending !== undefined) {
      values[pending.attributeName()] = word;
      pending = undefined;
    } else if (word.startsWith('-')) {
      pending = optionsOf(program, command).find(
        ({ long, short, required }) => required && [long, short].includes(word),
      );
    } else if (next === undefined) count += 1;
    else command = next;
  }
  return { command, count, pending, values };
};

const candidatesOf = async (
  program: Program,
  before: readonly string[],
  begun: string,
): Promise<string[]> => {
  const { command, count, pending, values } = positionAfter(program, before);
  if (pending !== undefined)
    return (
      pending.argChoices ?? (await valuesOf(/<(\w+)/.exec(pending.flags)?.[1], values, program.terminal))
    );
  if (begun.startsWith('-'))
    return [...optionsOf(program, command).flatMap(({ long }) => long ?? []), '--help'];
  const commands = count === 0 ? command.createHelp().visibleCommands(command).flatMap(namesOf) : [];
  const argument = orDefault(command).registeredArguments[count];
  return [
    ...commands,
    ...(argument?.argChoices ?? (await valuesOf(argument?.name(), values, program.terminal))),
  ];
};

/** Undoes the splitting of bash at `:` and `=`, as in `--url=http://host:3000`. */
const rejoined = (words: readonly string[]): string[] =>
  words
    .filter((word) => word !== '=')
    .join('\n')
    .replaceAll('\n:\n', ':')
    .split('\n');

/** Adds `spool completion`, and the hidden command that its scripts call with the words up to the cursor. */
export const addCompletion = (program: Program): void => {
  const { ending } = program.terminal;
  subcommand(program, 'completion', 'Print a shell script that completes commands, options and queue names')
    .addArgument(new Argument('[shell]', 'the shell').choices(Object.keys(scripts)).default('bash'))
    .addHelpText('after', help)
    .action((shell: keyof typeof scripts) => ending.write(`${scripts[shell]}\n`));
  program.command('__complete [words...]', { hidden: true }).action(async (given: string[]) => {
    const words = rejoined(given);
    const begun = words.pop() ?? '';
    for (const word of await candidatesOf(program, words, begun))
      if (word.startsWith(begun)) await ending.write(`${word}\n`);
  });
};
