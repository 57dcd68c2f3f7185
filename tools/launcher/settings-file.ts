/** Reads settings from `spool.env`. An application's own `.env` is never read: its DATABASE_URL is another database. */
import { isUtf8 } from 'node:buffer';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

const defaultName = 'spool.env';
const blank = /[ \t]*(?:#.*)?(?:\n|$)/y;
const assignment =
  /[ \t]*(?:export[ \t]+)?(\w+)[ \t]*=[ \t]*(?:"([^"]*)"|'([^']*)'|([^\s"'#][^\n#]*?)?(?=[ \t]+#|[ \t]*(?:\n|$)))/y;
/** The same as in `hasUnexpandedVariable` of the contracts, which are not built yet when the launcher starts. */
const variable = /\$\{(?:\{ ?)?[A-Za-z_][^{}]*\}/;

interface Assignment {
  value: string;
  line: number;
  hasSingleQuotes: boolean;
}

function decode(bytes: Buffer) {
  // UTF-16 without a byte order mark is often valid UTF-8, but has a NUL beside each ASCII character.
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('It is not UTF-8, so save it as UTF-8.');
  return new TextDecoder().decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/**
 * Node's own parser skips a wrong line and cuts a password at `#`, both without a word.
 *
 * @throws an error that names the line, but not its value
 */
function parseAssignments(text: string): Map<string, Assignment> {
  const settings = new Map<string, Assignment>();
  let line = 1;
  for (let at = 0; at < text.length; at = blank.lastIndex) {
    assignment.lastIndex = at;
    const [, name, double, single, bare] = assignment.exec(text) ?? [];
    blank.lastIndex = name === undefined ? at : assignment.lastIndex;
    if (!blank.test(text))
      throw new Error(`Line ${line} is not NAME=value. A value with # needs quotes around it.`);
    if (name !== undefined)
      settings.set(name, {
        value: double ?? single ?? bare ?? '',
        line,
        hasSingleQuotes: single !== undefined,
      });
    line += text.slice(at, blank.lastIndex).split('\n').length - 1;
  }
  return settings;
}

/**
 * The settings of a text, for which `isWanted` holds. The service cannot see quotes, so `SPOOL_QUOTED_SETTINGS` tells it
 * which values have a `${NAME}`, or begin with `$`, on purpose.
 *
 * @throws an error that names the line, but not its value
 */
export function parseSettings(
  text: string,
  isWanted: (name: string) => boolean = () => true,
): Record<string, string> {
  const wanted = [...parseAssignments(text)].filter(([name]) => isWanted(name));
  const withVariable = wanted.filter(([, { value }]) => variable.test(value));
  for (const [name, { line, hasSingleQuotes }] of withVariable)
    if (!hasSingleQuotes)
      throw new Error(
        `Line ${line} has a \${NAME}, which Spool does not expand. Write the value itself, or set ${name} in the environment. To keep the text as it is, put single quotes around it.`,
      );
  const quoted = wanted.filter(
    ([, { value, hasSingleQuotes }]) => hasSingleQuotes && (variable.test(value) || value.startsWith('$')),
  );
  return {
    ...Object.fromEntries(wanted.map(([name, { value }]) => [name, value])),
    ...(quoted.length > 0 && { SPOOL_QUOTED_SETTINGS: quoted.map(([name]) => name).join() }),
  };
}

/**
 * The environment with the settings of a file. A variable that is set and not empty wins.
 *
 * @param place without a `file`, the directory's `spool.env`, if any
 */
export function withSettingsFile(
  environment: NodeJS.ProcessEnv,
  { directory, file }: { directory: string; file?: string | undefined },
): NodeJS.ProcessEnv {
  const location = path.resolve(directory, file ?? defaultName);
  if (file === undefined && !existsSync(location)) return environment;
  try {
    const isSet = (name: string) => Boolean(environment[name]);
    // A secret of the environment also wins over the file of a secret that the settings name.
    const isUnset = (name: string) => ![name, `${name}_FILE`, name.replace(/_FILE$/, '')].some(isSet);
    const settings = parseSettings(decode(readFileSync(location)), isUnset);
    const quoted = [environment, settings].flatMap((some) => some['SPOOL_QUOTED_SETTINGS'] ?? []);
    return {
      ...environment,
      ...settings,
      ...(quoted.length > 0 && { SPOOL_QUOTED_SETTINGS: quoted.join() }),
    };
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new Error(`The settings of ${location} cannot be read. ${reason}`, { cause });
  }
}
