import { hasUnexpandedVariable, isBareVariable, isObject } from '@spool/contracts';
import type { Path } from '../../input/settings.js';
import { isInPayload } from './apply-numbers.js';

export type Environment = Readonly<Record<string, string | undefined>>;

const secretSetting = /^push\.(?:url|secret|headers\.[^.]+)$/;
/** A secret is never shown again, so whatever looks like a variable of a shell or a template gets a warning there. */
const variableInSecret = /\$\{|(?:^|[\s=:/])(?:\$[A-Z_]{2}|\$\(|\$env:|%[A-Z_]{3,}%)|\{\{.*\}\}/;
const readAdvice = "To read the environment, write { env: TOKEN }, or { env: TOKEN, prefix: 'Bearer ' }.";

/** The issue of a text with a `${NAME}`, given as the file has it. Single quotes and payloads keep such a text. */
export const findVariableIssue = (source: string, path: Path): string | null => {
  if (isInPayload(path) || source.startsWith("'") || !hasUnexpandedVariable(source)) return null;
  const advice = secretSetting.test(path.join('.')) ? readAdvice : 'Write the value itself.';
  return `Spool does not expand \${NAME}. ${advice} To keep the text as it is, put single quotes around it.`;
};

/** Whether a secret is a `$NAME` or `$(NAME)` that must not be newly stored. Single quotes keep such a text. */
export const isUnexpandedSecret = (value: unknown, source: string, path: Path): boolean =>
  typeof value === 'string' &&
  secretSetting.test(path.join('.')) &&
  !source.startsWith("'") &&
  isBareVariable(value);

export const unexpandedSecretIssue = `This is a $NAME or $(NAME) that nothing has expanded. ${readAdvice} To store the text as it is, write it with single quotes around it.`;

/** The warning for a secret that seems to expect the replacement of a variable. It does not repeat the secret. */
export const findVariableWarning = (value: unknown, path: Path): string | null =>
  typeof value === 'string' && secretSetting.test(path.join('.')) && variableInSecret.test(value)
    ? `Variables in a string are not replaced. ${readAdvice}`
    : null;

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
  if (hasUnexpandedVariable(prefix + secret))
    return {
      issue: `The environment variable ${name} or its prefix has a \${NAME} that nothing has expanded.`,
    };
  return secret === ''
    ? { issue: `The environment variable ${name} is not set, or empty.` }
    : { secret: `${prefix}${secret}` };
};
