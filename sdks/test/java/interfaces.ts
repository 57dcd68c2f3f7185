import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { javaModules } from '../support/releases.js';
import { classpathOf, quickStart, run } from './maven.js';

interface Property {
  readonly name: string;
  readonly type: string;
  readonly defaultValue?: unknown;
}

/** The properties that jars declare to Spring. */
const propertiesOf = async (jars: readonly string[], folder: string): Promise<Property[]> => {
  const metadata = 'META-INF/spring-configuration-metadata.json';
  const lists = jars.map(async (jar) => {
    const unpacked = mkdtempSync(path.join(folder, 'jar-'));
    await run(unpacked, ['jar', '-xf', jar, metadata]);
    const file = path.join(unpacked, metadata);
    return existsSync(file)
      ? (JSON.parse(readFileSync(file, 'utf8')) as { properties: Property[] }).properties
      : [];
  });
  return (await Promise.all(lists)).flat();
};

const propertyBreaks = (released: readonly Property[], current: readonly Property[]): string[] =>
  released.flatMap((property) => {
    const now = current.find(({ name }) => name === property.name);
    if (now === undefined) return [`${property.name} is removed`];
    return (['type', 'defaultValue'] as const).flatMap((key) => {
      const [before, after] = [property, now].map((side) => JSON.stringify(side[key] ?? null));
      return before === after ? [] : [`${property.name} ${key}: ${before} became ${after}`];
    });
  });

/** What breaks the sources, class files or properties of a program. Needs `builtJava`, and writes into `folder`. */
export const javaBreaks = async (
  released: readonly string[],
  current: readonly string[],
  folder: string,
): Promise<string[]> => {
  const dependencies = javaModules
    .flatMap((module) => classpathOf(module).split(path.delimiter))
    .filter((entry) => entry.endsWith('.jar') && !path.basename(entry).startsWith('spool-'));
  const paths = [released, current, dependencies].map((jars) => jars.join(path.delimiter));
  const guard = ['-cp', classpathOf('interface-guard'), 'dev.spool.guard.Breaks'];
  const [printed, before, after] = await Promise.all([
    run(folder, ['java', ...quickStart, ...guard, ...paths]),
    propertiesOf(released, folder),
    propertiesOf(current, folder),
  ]);
  return [...printed.split('\n').filter(Boolean), ...propertyBreaks(before, after)];
};
