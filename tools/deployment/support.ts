import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { type DeploymentProgram, findCommand } from './programs.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Reads a file of the repository. */
export const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');

export const documentedSettings = [...read('docs/reference/settings.md').matchAll(/^\| `([A-Z_]+)` /gm)].map(
  ([, name]) => name,
);

/** The member of parsed data at a path with dots. */
export const at = (data: unknown, members: string): unknown =>
  members
    .split('.')
    .reduce<unknown>(
      (value, key) => (typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined),
      data,
    );

/** A function that runs the program in the repository and returns its output. It throws the error output. */
export const runnerOf = (name: DeploymentProgram) => {
  const [program = name, ...first] = findCommand(name) ?? [];
  return (options: readonly string[], given: { input?: string; env?: NodeJS.ProcessEnv }): string =>
    execFileSync(program, [...first, ...options], { cwd: root, encoding: 'utf8', stdio: 'pipe', ...given });
};
