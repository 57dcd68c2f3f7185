import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { messageOf, usageError } from './errors.js';
import type { Terminal } from './terminal.js';

/** An installation by name. It names the file of its key, so that no copy of a secret is made. */
export interface Profile {
  readonly name: string;
  readonly url: string;
  readonly apiKeyFile?: string | undefined;
  /** Whether it applies where no address and no profile is given. */
  readonly isDefault?: boolean | undefined;
}

const profilesFile = ({ environment }: Terminal): string =>
  path.join(environment['XDG_CONFIG_HOME'] || path.join(homedir(), '.config'), 'spool', 'profiles.json');

const isProfile = (value: unknown): value is Profile =>
  typeof value === 'object' &&
  value !== null &&
  ['name', 'url'].every((member) => typeof Reflect.get(value, member) === 'string') &&
  (!('apiKeyFile' in value) || typeof value.apiKeyFile === 'string');

/** The user's profiles. Throws a usage error for a corrupt file. */
export const readProfiles = async (terminal: Terminal): Promise<Profile[]> => {
  const file = profilesFile(terminal);
  if (!existsSync(file)) return [];
  try {
    const parsed: unknown = JSON.parse(await readFile(file, 'utf8'));
    if (Array.isArray(parsed) && parsed.every(isProfile)) return parsed;
    throw new Error('it is no list of objects with "name" and "url"');
  } catch (error) {
    throw usageError(`${file} cannot be read (${messageOf(error)}): correct or delete it.`);
  }
};

/** Replaces the user's profiles, whole or not at all. */
export const writeProfiles = async (terminal: Terminal, profiles: readonly Profile[]): Promise<void> => {
  const file = profilesFile(terminal);
  const draft = `${file}.${process.pid}`;
  await mkdir(path.dirname(file), { recursive: true });
  await writeFile(draft, `${JSON.stringify(profiles, null, 2)}\n`, { mode: 0o600 });
  await rename(draft, file);
};

/** The profile of a name. Throws a usage error where there is none. */
export const profileNamed = (profiles: readonly Profile[], name: string): Profile => {
  const profile = profiles.find((one) => one.name === name);
  if (profile === undefined) throw usageError(`There is no profile "${name}": spool profiles lists them.`);
  return profile;
};
