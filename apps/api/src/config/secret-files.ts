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

const encodings: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' };

/** Reads a secret from a file, and strips the trailing line break that editors and `echo` add. */
export const readSecret = (file: string): string => {
  const bytes = readFileSync(file);
  const decoder = new TextDecoder(encodings[bytes.toString('hex', 0, 2)] ?? 'utf-8', { fatal: true });
  return decoder.decode(bytes).replace(/[\r\n]+$/, '');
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
