/**
 * Records the stored data and the interfaces of a built checkout, for the tests in apps/api/test/compatibility, and its
 * libraries for Java and Python, for those in sdks/test. It needs a JDK and Maven.
 */
import path from 'node:path';
import { registerSourceHooks } from './testing/jest/source-hooks.ts';

const [checkout, name] = process.argv.slice(2);
if (checkout === undefined || name === undefined) {
  console.error('Usage: node tools/record-release.ts <folder of a built checkout> <name of the release>');
  process.exit(2);
}

registerSourceHooks();
const loaded: unknown = await import(
  new URL('../apps/api/test/compatibility/record.ts', import.meta.url).href
);
const { recordRelease } = loaded as { recordRelease: (checkout: string, name: string) => Promise<string> };
console.log(`The release is recorded in ${await recordRelease(path.resolve(checkout), name)}.`);

const loadedForLibraries: unknown = await import(
  new URL('../sdks/test/support/releases.ts', import.meta.url).href
);
const { recordLibraries } = loadedForLibraries as {
  recordLibraries: (checkout: string, name: string) => Promise<string>;
};
console.log(`Its libraries are recorded in ${await recordLibraries(path.resolve(checkout), name)}.`);
