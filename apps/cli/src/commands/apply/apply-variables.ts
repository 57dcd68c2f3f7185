import { isObject } from '@spool/contracts';
import type { Path } from '../../input/settings.js';

export type Environment = Readonly<Record<string, string | undefined>>;

const secretSetting = /^push\.(?:url|secret|headers\.[^.]+)$/;
const variable = /\$\{[^{}]{1,100}\}/;
/** A secret is never shown again, so the rarer forms of shells and templates count there too. */
const variableInSecret = /\$\{|(?:^|[\s=:/])(?:\$[A-Z_]{2}|\$\(|\$env:|%[A-Z_]{3,}%)|\{\{.*\}\}/;

const hasVariable = (value: unknown): boolean => variable.test(JSON.stringify(value) ?? '');

/** The warning for a value that seems to expect the replacement of a variable. It does not repeat a secret. */
export const findVariableWarning = (value: unknown, path: Path): string | null => {
  const name = path.join('.');
  if (typeof value === 'string' && secretSetting.test(name))
    return variableInSecret.test(value)
      ? "Variables in a string are not replaced: the string is stored and sent as it is. To read the environment, write { env: TOKEN }, or { env: TOKEN, prefix: 'Bearer ' }."
      : null;
  return (typeof value === 'string' || name === 'task.payload') && hasVariable(value)
    ? 'Variables in a string are not replaced: the string is stored as it is.'
    : null;
};

/** The secret that `{ env: NAME }` stands for; null for any other value, and for a setting that is no secret. */
export const readSecret = (
  value: unknown,
  path: Path,
  environment: Environment,
): { readonly secret: string } | { readonly issue: string } | null => {
  if (!isObject(value) || !secretSetting.test(path.join('.'))) return null;
  const { env: name, prefix = '', ...others } = value;
  if (typeof name !== 'string' || typeof prefix !== 'string' || Object.keys(others).length > 0)
    return { issue: "This must be a string, { env: NAME }, or { env: NAME, prefix: 'Bearer ' }." };
  if (!/^[A-Za-z_]\w*$/.test(name))
    return { issue: '"env" must be the name of a variable, without "$" or braces.' };
  const secret = Object.hasOwn(environment, name) ? (environment[name] ?? '').trim() : '';
  return secret === ''
    ? { issue: `The environment variable ${name} is not set, or empty.` }
    : { secret: `${prefix}${secret}` };
};
