/** Commander takes any word as the value of an option, and keeps the last of several values. These checks refuse both. */
import { type Command, Option } from 'commander';
import { usageError } from './errors.js';

/** An option whose parser collects the values of all its occurrences. */
export class RepeatableOption<Values> extends Option {
  constructor(flags: string, description: string, collect: (text: string, before?: Values) => Values) {
    super(flags, description);
    this.argParser<Values>(collect);
  }
}

/** An empty value of any other option is most likely an unset shell variable, and would widen a filter. */
const mayBeEmpty = new Set(['--reason', '--note', '--description', '--message', '--join-name', '--cursor']);

const checkValues = (command: Command): void => {
  for (const option of command.options.filter(({ required }) => required)) {
    const flag = option.long ?? option.flags;
    let isGiven = false;
    command.on(`option:${option.name()}`, (value: string) => {
      if (value === '' && !mayBeEmpty.has(flag))
        throw usageError(`The value of ${flag} is empty: give a value, or leave the option out.`);
      if (isGiven && !option.variadic && !(option instanceof RepeatableOption))
        throw usageError(`${flag} takes one value, and is given more than once.`);
      isGiven = true;
    });
  }
  for (const child of command.commands) checkValues(child);
};

const optionsOf = (command: Command | null): readonly Option[] =>
  command === null ? [] : [...command.options, ...optionsOf(command.parent)];

/** Reads the words as they were given, because Commander has removed the global options before a command sees its own. */
const refuseOptionsAsValues = (command: Command, given: readonly string[]): void => {
  const options = [...optionsOf(command), new Option('-h, --help')];
  const optionNamed = (word: string) => options.find(({ long, short }) => word === long || word === short);
  for (let place = 0; place < given.length && given[place] !== '--'; place += 1) {
    const option = optionNamed(given[place] ?? '');
    if (option?.required !== true) continue;
    place += 1;
    const value = given[place] ?? '';
    // A free text would also swallow a misspelt option, such as --dryrun. An id may begin with two dashes.
    const isMisspelt = mayBeEmpty.has(option.long ?? '') && /^--[a-z][a-z-]*$/.test(value);
    if (isMisspelt || optionNamed(value.replace(/^(--[^=]+)=.*/s, '$1')) !== undefined)
      throw usageError(
        `${option.long} has no value, because ${value} is written like an option. If that is the value, write ${option.long}=${value}`,
      );
  }
};

/** Makes all commands of a program refuse a value that is missing, empty or one too many. */
export const addOptionChecks = (program: Command, given: readonly string[]): void => {
  checkValues(program);
  program.hook('preAction', (_program, command) => refuseOptionsAsValues(command, given));
};
