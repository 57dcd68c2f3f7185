import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { afterEach } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';

export type Command = readonly [program: string, ...options: string[]];
type Variables = Readonly<Record<string, string>>;

/** A file that `tools/testing/languages/install.ts` has installed. */
export const installed = (file: string): string => inRepository(`tools/testing/languages/dist/${file}`);
export const python = installed('python/bin/python');

/** A compiler with cold caches, on a loaded machine. */
export const buildTimeoutMs = 900_000;

/** These runs of Java are too short to gain from its optimizing compiler. */
const quickStart = '-XX:TieredStopAtLevel=1';
export const java: Command = ['java', quickStart];

const environmentWith = (variables: Variables): NodeJS.ProcessEnv => ({
  ...process.env,
  PATH: [path.dirname(python), process.env['PATH']].join(path.delimiter),
  MAVEN_OPTS: `${process.env['MAVEN_OPTS'] ?? ''} ${quickStart}`,
  ...variables,
});

/** Returns a program's standard output; throws the end of all its output when it fails. */
export const run = (
  cwd: string,
  [program, ...options]: Command,
  variables: Variables = {},
): Promise<string> =>
  new Promise((resolve, reject) => {
    const settings = { cwd, env: environmentWith(variables), timeout: buildTimeoutMs, maxBuffer: 2 ** 26 };
    execFile(program, options, settings, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message.slice(-4_000)}\n${stdout.slice(-4_000)}`));
    });
  });

/** Returns the function that starts a program, which is killed after its test. */
export const setUpPrograms = () => {
  const children: { child: ChildProcess; ended: Promise<unknown> }[] = [];
  afterEach(async () => {
    for (const { child, ended } of children.splice(0)) {
      child.kill('SIGKILL');
      await ended;
    }
  });
  return ([program, ...options]: Command, variables: Variables) => {
    const child = spawn(program, options, { env: environmentWith(variables) });
    const ended = once(child, 'close').then(([code]) => code as number | null);
    children.push({ child, ended });
    let [output, errors] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
    const lines = (): string[] => output.split('\n').slice(0, -1);
    const untilTrue = (awaited: string, holds: () => Promise<boolean> | boolean) =>
      until(awaited, () => {
        if (child.exitCode !== null) throw new Error(`The program ended before ${awaited}:\n${errors}`);
        return holds();
      });
    return {
      lines,
      errors: () => errors,
      ended,
      terminate: () => child.kill('SIGTERM'),
      until: untilTrue,
      untilPrinted: (line: string) => untilTrue(`"${line}"`, () => lines().includes(line)),
    };
  };
};

/** Returns the command that starts the example. */
export const buildInGo = async (name: 'worker' | 'receiver', folder: string): Promise<Command> => {
  await run(inRepository('examples/go'), ['go', 'build', '-buildvcs=false', '-o', folder, `./${name}`]);
  return [path.join(folder, name)];
};

/** Returns the command that starts the receiver of each language. */
export const buildReceivers = async (folder: string) => {
  const libraries = inRepository('examples/java/dist/*');
  await run(inRepository('examples/java'), ['javac', '-cp', libraries, '-d', folder, 'Receiver.java']);
  return {
    Python: [python, inRepository('examples/python/receiver.py')],
    Go: await buildInGo('receiver', folder),
    Java: [...java, '-cp', [libraries, folder].join(path.delimiter), 'Receiver'],
  } satisfies Record<string, Command>;
};

export const languages = ['Python', 'Go', 'Java'] as const;
