import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { inRepository } from '@spool/test-bed/support/manual.js';

/** With an empty local repository, on a loaded machine. */
export const buildTimeoutMs = 900_000;

/** These runs are too short to gain from the optimizing compiler. */
export const quickStart = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

const root = inRepository('sdks/java');

/** The oldest and the newest supported release of Spring Boot. */
export const bootVersions = ['spool-spring-boot-starter', 'spring-boot-4-tests'].map((module) =>
  String(/<spring-boot.version>(.*?)</.exec(readFileSync(path.join(root, module, 'pom.xml'), 'utf8'))?.[1]),
);

/** Returns a program's standard output. Rejects with the end of all its output. */
export const run = (
  cwd: string,
  [program = '', ...options]: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): Promise<string> =>
  new Promise((resolve, reject) => {
    const env = {
      ...process.env,
      MAVEN_OPTS: [process.env['MAVEN_OPTS'], ...quickStart].join(' '),
      ...variables,
    };
    execFile(program, options, { cwd, env, timeout: buildTimeoutMs, maxBuffer: 2 ** 26 }, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message.slice(-3_000)}\n${stdout.slice(-12_000)}`));
    });
  });

/** Every version is pinned, so Maven uses the network only for what its local repository lacks. */
export const maven = (cwd: string, ...options: string[]): Promise<string> =>
  run(cwd, ['mvn', '-B', '-ntp', ...options]);

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !['target', 'README.md', 'project.json'].includes(name))
    .flatMap((entry) =>
      entry.isDirectory() ? sourcesIn(path.join(folder, entry.name)) : [path.join(folder, entry.name)],
    );

/** Builds, checks, tests and installs all modules, unless that has been done for these sources. */
export const builtJava = async (): Promise<void> => {
  const hash = createHash('sha256');
  for (const file of sourcesIn(root)) hash.update(file).update(readFileSync(file));
  const stamp = path.join(root, 'spool-client', 'target', hash.digest('hex'));
  if (existsSync(stamp)) return;
  // Classes from a build without the checks would count as up to date.
  await maven(root, '-Pchecks', 'clean', 'install');
  writeFileSync(stamp, '');
};

/** The classes, the test classes and all dependencies of a module. */
export const classpathOf = (module: string): string => {
  const built = (name: string) => path.join(root, module, 'target', name);
  return [built('classes'), built('test-classes'), readFileSync(built('classpath.txt'), 'utf8')].join(
    path.delimiter,
  );
};
