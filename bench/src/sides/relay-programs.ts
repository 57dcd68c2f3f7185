import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ownCheckout } from '../checkouts.js';
import { type Command, listLibraries, run } from './worker-programs.js';

/** The jars that this checkout's client compiles against. The driver and the pool come from the starter's tests. */
const findLibraries = async (): Promise<string[]> => {
  const root = path.join(ownCheckout, 'sdks/java');
  const modules = ['spool-client', 'spool-spring-boot-starter'];
  const lists = modules.map((name) => path.join(root, name, 'target/classpath.txt'));
  if (!lists.every((list) => existsSync(list)))
    await run(root, ['mvn', '-B', '-q', '-pl', modules.join(), 'compile', ...listLibraries]);
  return lists
    .flatMap((list) => readFileSync(list, 'utf8').split(path.delimiter))
    .filter((entry) => !entry.includes('spool-client') && !entry.includes('logback'));
};

/** Compiles the checkout's library, once for each state of its sources. */
const buildJava = async (checkout: string): Promise<Command> => {
  const sources = path.join(checkout, 'sdks/java/spool-client/src/main/java');
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java'))
    .map((name) => path.join(sources, name));
  const program = path.join(ownCheckout, 'bench/java/Relay.java');
  const hash = createHash('sha256');
  for (const file of [program, ...files]) hash.update(readFileSync(file));
  const classes = path.join(ownCheckout, 'bench/.data/java', hash.digest('hex'));
  const classpath = [classes, ...(await findLibraries())].join(path.delimiter);
  const stamp = path.join(classes, 'complete');
  if (!existsSync(stamp)) {
    mkdirSync(classes, { recursive: true });
    const options = ['-encoding', 'UTF-8', '-proc:none', '-d', '.', '-cp', classpath, '-sourcepath', sources];
    await run(classes, ['javac', ...options, program]);
    writeFileSync(stamp, '');
  }
  return ['java', '-Xmx128m', '-cp', classpath, 'Relay'];
};

/** The command of each relay. `spool relay` is Node's relay, and the one that Python and Django use. */
export const relayPrograms = {
  node: (checkout: string): Promise<Command> =>
    Promise.resolve([
      process.execPath,
      path.join(checkout, 'apps/cli/bin/spool.js'),
      'relay',
      '--poll',
      '10ms',
    ]),
  java: buildJava,
};
