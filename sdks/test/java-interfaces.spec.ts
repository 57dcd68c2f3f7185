// @slow runs Maven
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { unexpected } from '@spool/api/test/compatibility/exceptions.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { javaBreaks } from './java/interfaces.js';
import { buildTimeoutMs, builtJava, quickStart, run } from './java/maven.js';
import { builtJar, javaModules, lastRelease, releasedJar } from './support/releases.js';

beforeAll(builtJava, buildTimeoutMs);
const folder = setUpFolder();

describe('Java programs of the last release', () => {
  it('compile and link with the libraries, and find their properties', async () => {
    const released = javaModules.map((module) => releasedJar(lastRelease.name, module));
    const current = await Promise.all(javaModules.map((module) => builtJar(inRepository(''), module)));
    expect(unexpected('java', await javaBreaks(released, current, folder()))).toEqual([]);
  });
});

describe('The guard of Java @nightly', () => {
  const method = 'public void run() {}';
  const inClass = (members: string) => `public class X { ${members} }`;
  const inInterface = (members: string) => `public interface X { void run(); ${members} }`;
  const inAnnotation = (members: string) => `public @interface X { ${members} }`;
  const inAbstract = (members: string) => `public abstract class X { ${members} }`;
  // A change, the type before and after it, and the finding.
  const refused = [
    ['a removed method', inClass(method), inClass(''), 'X.run() METHOD_REMOVED'],
    ['a hidden method', inClass(method), inClass('void run() {}'), 'METHOD_LESS_ACCESSIBLE'],
    ['a hidden class', inClass(''), 'class X {}', 'CLASS_LESS_ACCESSIBLE'],
    ['a removed nested class', inClass('public static class Y {}'), inClass(''), 'X$Y CLASS_REMOVED'],
    ['a removed constructor', inClass('public X(int a) {}'), inClass(''), 'X(int) CONSTRUCTOR_REMOVED'],
    ['a removed constant', 'public enum X { A, B }', 'public enum X { A }', 'X.B FIELD_REMOVED'],
    ['a removed interface', 'public class X implements Cloneable {}', inClass(''), 'INTERFACE_REMOVED'],
    ['a removed superclass', 'public class X extends Error {}', inClass(''), 'SUPERCLASS_REMOVED'],
    [
      'a wider parameter, which still compiles but does not link',
      inClass('public void run(int a) {}'),
      inClass('public void run(long a) {}'),
      'X.run(int) METHOD_REMOVED',
    ],
    [
      'a checked exception, which still links but does not compile',
      inClass(method),
      inClass('public void run() throws Exception {}'),
      'METHOD_NOW_THROWS_CHECKED_EXCEPTION',
    ],
    [
      'another type argument of a result',
      inInterface('java.util.List<String> all();'),
      inInterface('java.util.List<Long> all();'),
      'METHOD_RETURN_TYPE_GENERICS_CHANGED',
    ],
    [
      'another type argument of a parameter',
      inInterface('void add(java.util.List<String> all);'),
      inInterface('void add(java.util.List<Long> all);'),
      'METHOD_PARAMETER_GENERICS_CHANGED',
    ],
    ['an abstract method in an interface', inInterface(''), inInterface('void stop();'), 'X.stop() METHOD_'],
    [
      'an abstract method in an open class',
      inAbstract(''),
      inAbstract('public abstract void stop();'),
      'X.stop() METHOD_',
    ],
    [
      'a required element of an annotation',
      inAnnotation(''),
      inAnnotation('int size();'),
      'X.size() METHOD_',
    ],
  ];
  const accepted = [
    ['an added method', inClass(''), inClass(method)],
    ['a default method', inInterface(''), inInterface('default void stop() {}')],
    ['an optional element of an annotation', inAnnotation(''), inAnnotation('int size() default 1;')],
    [
      'an abstract method in a class that no program can extend',
      inAbstract('X() {}'),
      inAbstract('X() {} public abstract void stop(); abstract void hidden();'),
    ],
    ['a removed hidden method', inClass('void run() {}'), inClass('')],
    ['a change inside a hidden class', `class X { public class Y { ${method} } }`, 'class X {}'],
  ];
  const samples = [...refused, ...accepted];
  const packageOf = (change: string) => change.replaceAll(/\W+/g, '_');
  const property = (name: string, defaultValue = 1, type = 'Integer') => ({
    name: `spool.${name}`,
    type,
    defaultValue,
  });

  const jarOf = async (side: 1 | 2, properties: object[]) => {
    const root = path.join(folder(), `side-${side}`);
    const save = (file: string, text: string) => {
      mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
      writeFileSync(path.join(root, file), text);
      return file;
    };
    const sources = samples.map((sample) =>
      save(`${packageOf(sample[0])}/X.java`, `package ${packageOf(sample[0])}; ${sample[side]}`),
    );
    save('META-INF/spring-configuration-metadata.json', JSON.stringify({ properties }));
    await run(root, ['javac', '--release', '25', ...quickStart.map((option) => `-J${option}`), ...sources]);
    await run(root, ['jar', '-cf', `${root}.jar`, '.']);
    return `${root}.jar`;
  };

  let breaks: string[] = [];
  const breaksOf = (prefix: string) => breaks.filter((text) => text.startsWith(`${prefix}.`));
  beforeAll(async () => {
    const [released, current] = await Promise.all([
      jarOf(
        1,
        ['kept', 'removed', 'default', 'type'].map((name) => property(name)),
      ),
      jarOf(2, [
        property('kept'),
        property('added'),
        property('default', 2),
        property('type', 1, 'Duration'),
      ]),
    ]);
    breaks = await javaBreaks([released], [current], folder());
  }, buildTimeoutMs);

  it.each(refused)('refuses %s', (change, _before, _after, finding) => {
    expect(breaksOf(packageOf(change))).toContainEqual(expect.stringContaining(finding));
  });

  it.each(accepted)('accepts %s', (change) => {
    expect(breaksOf(packageOf(change))).toEqual([]);
  });

  it('refuses a removed or changed property, and accepts an added one', () => {
    expect(breaksOf('spool')).toEqual([
      'spool.removed is removed',
      'spool.default defaultValue: 1 became 2',
      'spool.type type: "Integer" became "Duration"',
    ]);
  });
});
