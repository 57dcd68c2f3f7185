import path from 'node:path';
import { subcommand } from '../arguments.js';
import {
  checkUrl,
  profileNamed,
  readKeyFile,
  readProfiles,
  writeProfiles,
  type GlobalOptions,
  type Profile,
  type Program,
} from '../context.js';
import { usageError } from '../errors.js';
import { Output, type Column } from '../terminal.js';

const columns: readonly Column<Profile>[] = [
  { title: 'PROFILE', value: ({ name }) => name },
  { title: 'ADDRESS', value: ({ url }) => url },
  { title: 'KEY FILE', value: ({ apiKeyFile }) => apiKeyFile ?? '' },
  { title: 'DEFAULT', value: ({ isDefault }) => (isDefault === true ? 'yes' : '') },
];

type Change = (profiles: Profile[], name: string, options: GlobalOptions) => Profile[] | Promise<Profile[]>;

const set: Change = async (profiles, name, options) => {
  const before = profiles.find((one) => one.name === name);
  if (options.url === undefined) throw usageError('A profile needs an address: give --url.');
  const apiKeyFile = options.apiKeyFile === undefined ? undefined : path.resolve(options.apiKeyFile);
  if (apiKeyFile !== undefined) await readKeyFile(apiKeyFile);
  return [
    ...profiles.filter((one) => one !== before),
    { ...before, name, url: checkUrl(options.url), apiKeyFile },
  ];
};

const use: Change = (profiles, name) => {
  const chosen = profileNamed(profiles, name);
  return profiles.map((one) => ({ ...one, isDefault: one === chosen }));
};

const remove: Change = (profiles, name) =>
  profiles.toSpliced(profiles.indexOf(profileNamed(profiles, name)), 1);

const help = `
A profile stores the address of an installation and the path of a key file.
Profiles are in ~/.config/spool/profiles.json. If XDG_CONFIG_HOME is set, that
folder replaces ~/.config.`;

/** Adds `spool profiles`. Its commands need no service. */
export const addProfiles = (program: Program): void => {
  const { terminal } = program;
  const print = async (): Promise<void> => {
    const output = new Output(terminal, program.opts<GlobalOptions>().json === true);
    const items = await readProfiles(terminal);
    if (output.isJson) await output.document({ items });
    else if (items.length === 0) output.note('There are none.');
    else await output.table(columns, items);
  };
  const changing = (change: Change) => async (name: string) => {
    await writeProfiles(
      terminal,
      await change(await readProfiles(terminal), name, program.opts<GlobalOptions>()),
    );
    await print();
  };
  const profiles = subcommand(
    program,
    'profiles',
    'Store the addresses and keys of installations, for --profile',
  )
    .alias('profile')
    .addHelpText('after', help);
  profiles.command('list', { isDefault: true }).description('List the profiles').action(print);
  subcommand(profiles, 'set <profile>', 'Store --url and --api-key-file under a name').action(changing(set));
  subcommand(profiles, 'use <profile>', 'Make a profile the default').action(changing(use));
  subcommand(profiles, 'delete <profile>', 'Delete a profile').action(changing(remove));
};
