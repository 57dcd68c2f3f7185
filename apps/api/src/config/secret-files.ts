import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { messageOf } from '../shared/error-message.js';

/** The settings that may be given as `NAME_FILE`, as Docker and Kubernetes mount secrets. */
export const secretNames = [
  'DATABASE_URL',
  'SPOOL_DATABASE_PASSWORD',
  'SPOOL_ADMIN_PASSWORD',
  'SPOOL_API_KEY',
  'SPOOL_OIDC_CLIENT_SECRET',
  'SPOOL_ENCRYPTION_KEY',
  'SPOOL_PUSH_PROXY',
] as const;

/** Reads a secret from a file, and strips the trailing line break that editors and `echo` add. */
export const readSecret = (file: string): string => {
  const bytes = readFileSync(file);
  // UTF-16 without a byte order mark is often valid UTF-8, but has a NUL beside each ASCII character.
  if (!isUtf8(bytes) || bytes.includes(0)) throw new Error('it is not UTF-8, so save it as UTF-8');
  return new TextDecoder().decode(bytes).replace(/[\r\n]+$/, '');
};

/** Reads the secrets that are given as `NAME_FILE`. `issues` has a sentence for each file that cannot be used. */
export const readSecretFiles = (
  variables: Readonly<Record<string, string | undefined>>,
): { readonly secrets: Record<string, string>; readonly issues: string[] } => {
  const secrets: Record<string, string> = {};
  const issues: string[] = [];
  for (const name of secretNames) {
    const file = variables[`${name}_FILE`] ?? '';
    if (file === '') continue;
    if ((variables[name] ?? '') !== '')
      issues.push(`${name} and ${name}_FILE are both set: remove one of them`);
    try {
      secrets[name] = readSecret(file);
      if (secrets[name] === '') issues.push(`${name}_FILE names the empty file ${file}`);
    } catch (error) {
      issues.push(`${name}_FILE cannot be read: ${messageOf(error)}`);
    }
  }
  return { secrets, issues };
};
