/** Reads settings from `spool.env`. An application's own `.env` is never read: its DATABASE_URL is another database. */
import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

const defaultName = 'spool.env';
const blank = /[ \t]*(?:#.*)?(?:\n|$)/y;
const assignment =
  /[ \t]*(?:export[ \t]+)?(\w+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|([^\s"'#][^\n#]*?)?(?=[ \t]+#|[ \t]*(?:\n|$)))/y;

/** @param {Buffer} bytes */
function decode(bytes) {
  // UTF-16 without a byte order mark is often valid UTF-8, but has a NUL beside each ASCII character.
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('It is not UTF-8, so save it as UTF-8.');
  return new TextDecoder().decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/**
 * Node's own parser skips a wrong line and cuts a password at `#`, both without a word.
 *
 * @param {string} text
 * @returns {Record<string, string>}
 * @throws an error that names the line, but not its value
 */
export function parseSettings(text) {
  /** @type {Record<string, string>} */
  const settings = {};
  for (let at = 0; at < text.length; at = blank.lastIndex) {
    assignment.lastIndex = at;
    const [, name, double, single, bare] = assignment.exec(text) ?? [];
    blank.lastIndex = name === undefined ? at : assignment.lastIndex;
    if (!blank.test(text)) {
      const line = text.slice(0, at).split('\n').length;
      throw new Error(`Line ${line} is not NAME=value. A value with # needs quotes around it.`);
    }
    if (name !== undefined) settings[name] = double ?? single ?? bare ?? '';
  }
  return settings;
}

/**
 * The environment with the settings of a file. A variable that is set and not empty wins.
 *
 * @param {NodeJS.ProcessEnv} environment
 * @param {{ directory: string, file?: string | undefined }} place without a `file`, the directory's `spool.env`, if any
 * @returns {NodeJS.ProcessEnv}
 */
export function withSettingsFile(environment, { directory, file }) {
  const location = path.resolve(directory, file ?? defaultName);
  if (file === undefined && !existsSync(location)) return environment;
  try {
    const settings = Object.entries(parseSettings(decode(readFileSync(location))));
    const isSet = (/** @type {string} */ name) => Boolean(environment[name]);
    const unset = settings.filter(([name]) => !isSet(name) && !isSet(`${name}_FILE`));
    // A secret of the environment also wins over the file of a secret that the settings name.
    const added = unset.filter(([name]) => !isSet(name.replace(/_FILE$/, '')));
    return { ...environment, ...Object.fromEntries(added) };
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new Error(`The settings of ${location} cannot be read. ${reason}`, { cause });
  }
}
