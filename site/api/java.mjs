import { cpSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { runQuietly } from '../../tools/system/processes.ts';
import { root } from '../contents.mjs';

/** @typedef {{ p?: string, c?: string, l: string, u?: string }} Item its package, class, label and anchor */

/** @type {import('./references.mjs').Generator} */
export async function generateJava(folder) {
  // A copy, so that this build leaves the classes of the tests alone.
  const copy = path.join(root, 'site/dist/java');
  rmSync(copy, { recursive: true, force: true });
  cpSync(path.join(root, 'sdks/java'), copy, {
    recursive: true,
    filter: (file) => path.basename(file) !== 'target',
  });
  const titles = ['-Ddoctitle=Spool for Java', '-Dwindowtitle=Spool for Java'];
  const header = '-Dheader=<a href="/docs/">The manual</a>';
  await runQuietly('mvn', ['-B', '-ntp', 'compile', 'javadoc:aggregate-no-fork', ...titles, header], {
    cwd: copy,
  });
  // A JDK of a Linux distribution may link to its scripts instead of copying them.
  cpSync(path.join(copy, 'target/reports/apidocs'), folder, { recursive: true, dereference: true });

  /** @type {(kind: string) => Item[]} */
  const readIndex = (kind) => {
    const script = readFileSync(path.join(folder, `${kind}-search-index.js`), 'utf8');
    return /** @type {Item[]} */ (JSON.parse(script.slice(script.indexOf('['), script.lastIndexOf(']') + 1)));
  };
  const [types, members] = [readIndex('type'), readIndex('member')];
  return [...new Set(types.flatMap(({ p }) => p ?? []))].sort().map((name) => {
    const place = name.replaceAll('.', '/');
    return {
      name,
      url: `${place}/package-summary.html`,
      members: types
        .filter(({ p }) => p === name)
        .map(({ l: type }) => ({
          name: type,
          url: `${place}/${type}.html`,
          members: members
            .filter(({ p, c, l }) => p === name && c === type && !/^(equals|hashCode|toString)\(/.test(l))
            .map(({ l, u = l }) => ({
              name: l.replace(/\(.*/, ''),
              url: `${place}/${type}.html#${u}`,
              members: [],
            })),
        })),
    };
  });
}
