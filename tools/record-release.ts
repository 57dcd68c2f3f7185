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
/** @type {unknown} */
const loaded = await import(new URL('../apps/api/test/compatibility/record.ts', import.meta.url).href);
const { recordRelease } =
  /** @type {{ recordRelease: (checkout: string, name: string) => Promise<string> }} */ (loaded);
console.log(`The release is recorded in ${await recordRelease(path.resolve(checkout), name)}.`);

/** @type {unknown} */
const loadedForLibraries = await import(new URL('../sdks/test/support/releases.ts', import.meta.url).href);
const { recordLibraries } =
  /** @type {{ recordLibraries: (checkout: string, name: string) => Promise<string> }} */ (
    loadedForLibraries
  );
console.log(`Its libraries are recorded in ${await recordLibraries(path.resolve(checkout), name)}.`);
