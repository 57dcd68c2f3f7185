/** A flag or an argument. Without `choices`, it takes any value. */
interface Input {
  /** `<` for a required value, `[` for an optional one, nothing for a switch; `...` follows for several. */
  readonly value: string;
  readonly choices?: readonly string[];
}

interface Command {
  readonly aliases: readonly string[];
  readonly arguments: readonly Input[];
  readonly flags: Readonly<Record<string, Input>>;
}

/** The commands of the command line by their words, such as `spool queues create`. */
export type Commands = Readonly<Record<string, Command>>;

/** The entries of a section of a help text, each as its term and its description. */
const entriesOf = (help: string, title: string): [term: string, description: string][] =>
  (help.split('\n\n').find((part) => part.startsWith(`${title}:\n`)) ?? '')
    .replaceAll(/\n {3,}/g, ' ')
    .split('\n')
    .slice(1)
    .map((line) => {
      const [term = '', ...description] = line.trim().split(/ {2,}/);
      return [term, description.join(' ')];
    });

const inputOf = (term: string, description = ''): Input => {
  const value = `${/[<[]/.exec(term)?.[0] ?? ''}${term.includes('...') ? '...' : ''}`;
  const choices = /choices: ((?:"[^"]*"(?:, )?)+)/.exec(description)?.[1]?.match(/[^", ]+/g);
  return choices ? { value, choices } : { value };
};

/** Reads every command from its help text. */
export const readCommands = async (
  help: (words: readonly string[]) => Promise<string>,
  words: readonly string[] = [],
): Promise<Commands> => {
  const text = await help(words);
  const usage = (text.split('\n')[0] ?? '').split(' ');
  const described = new Map(entriesOf(text, 'Arguments'));
  const flags = entriesOf(text, 'Options').flatMap(([term, description]) =>
    (term.match(/(?<=^|, )-[\w-]+/g) ?? []).map((flag) => [flag, inputOf(term, description)] as const),
  );
  const commands: Record<string, Command> = {
    [['spool', ...words].join(' ')]: {
      aliases: usage[words.length + 1]?.split('|').slice(1) ?? [],
      arguments: usage
        .filter((word) => /^[<[]/.test(word) && word !== '[options]' && word !== '[command]')
        .map((word) => inputOf(word, described.get(word.replaceAll(/[<>[\].]/g, '')))),
      flags: Object.fromEntries(flags),
    },
  };
  for (const [term] of entriesOf(text, 'Commands')) {
    const name = term.split(/[| ]/)[0] ?? '';
    if (name !== '' && name !== 'help') Object.assign(commands, await readCommands(help, [...words, name]));
  }
  return commands;
};

const inputBreaks = (released: Input, current: Input | undefined, place: string): string[] => {
  if (current === undefined) return [`${place} is removed`];
  const isKept = [released.value, released.value.replace('<', '[')].some(
    (value) => current.value === value || current.value === `${value}...`,
  );
  if (!isKept) return [`${place} takes its value in another way`];
  const { choices } = current;
  if (choices === undefined) return [];
  return (released.choices ?? ['other values'])
    .filter((choice) => !choices.includes(choice))
    .map((choice) => `${place} refuses ${choice}`);
};

/** The removals and narrowings of commands, aliases, arguments and flags. */
export const commandBreaks = (released: Commands, current: Commands): string[] =>
  Object.entries(released).flatMap(([name, command]) => {
    const kept = current[name];
    if (kept === undefined) return [`${name} is removed`];
    return [
      ...command.aliases
        .filter((alias) => !kept.aliases.includes(alias))
        .map((alias) => `${name} lacks the alias ${alias}`),
      ...command.arguments.flatMap((input, index) =>
        inputBreaks(input, kept.arguments[index], `${name} argument ${index + 1}`),
      ),
      ...kept.arguments
        .slice(command.arguments.length)
        .filter(({ value }) => value.startsWith('<'))
        .map(() => `${name} requires another argument`),
      ...Object.entries(command.flags).flatMap(([flag, input]) =>
        inputBreaks(input, kept.flags[flag] ?? current['spool']?.flags[flag], `${name} ${flag}`),
      ),
    ];
  });
