import { copyFile, mkdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { maven, run } from '../java/maven.js';

const recordings = inRepository('sdks/releases');

/** The modules that users depend on. */
export const javaModules = ['spool-client', 'spool-spring-boot-starter'];

const archives = {
  python: { parent: 'sdks/python', files: ['pyproject.toml', 'src'] },
  shops: { parent: 'examples', files: ['django-shop', 'fastapi-shop', 'spring-shop'] },
};

/** The last release, which is the only one whose libraries are recorded. */
export const lastRelease = { name: '0.14.0', commit: 'b334fe76' };

export const releasedJar = (release: string, module: string): string =>
  path.join(recordings, release, `${module}.jar`);

export const javaVersionOf = async (checkout: string): Promise<string> =>
  /<version>(.+?)</.exec(await readFile(path.join(checkout, 'sdks/java/pom.xml'), 'utf8'))?.[1] ?? '';

export const builtJar = async (checkout: string, module: string): Promise<string> =>
  path.join(checkout, 'sdks/java', module, 'target', `${module}-${await javaVersionOf(checkout)}.jar`);

const archiveOf = (release: string, archive: string): string =>
  path.join(recordings, release, `${archive}.tgz`);

/** Unpacks recorded sources into a folder, which it creates and returns. */
export const unpack = async (
  release: string,
  archive: keyof typeof archives,
  folder: string,
): Promise<string> => {
  await mkdir(folder, { recursive: true });
  await run(folder, ['tar', '-xzf', archiveOf(release, archive)]);
  return folder;
};

/** Records the jars, the Python sources and the shops of a checkout, in place of the last release's. Returns the folder of the recording. */
export const recordLibraries = async (checkout: string, release: string): Promise<string> => {
  await maven(
    path.join(checkout, 'sdks/java'),
    'clean',
    'package',
    '-Dmaven.test.skip',
    '-Dmaven.javadoc.skip',
  );
  const folder = path.join(recordings, release);
  await rm(recordings, { recursive: true });
  await mkdir(folder, { recursive: true });
  for (const module of javaModules)
    await copyFile(await builtJar(checkout, module), releasedJar(release, module));
  for (const [archive, { parent, files }] of Object.entries(archives)) {
    const source = path.join(checkout, parent);
    const tracked = (await run(source, ['git', 'ls-files', '-z', ...files])).split('\0').filter(Boolean);
    await run(source, ['tar', '-czf', archiveOf(release, archive), ...tracked]);
  }
  return folder;
};
