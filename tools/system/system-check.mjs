/**
 * Imported first by the programs of this folder: ends the process with a message when Node is too old, and on
 * Windows. It uses nothing that an old Node lacks.
 */

/** The first minor version that works, by major version; newer majors work. @type {Record<number, number>} */
const firstMinorOfMajor = { 20: 19, 22: 12 };
const newestListedMajor = 24;

/**
 * @param {string} version as in `process.versions.node`
 * @returns {boolean}
 */
export function isNodeSupported(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major >= newestListedMajor) return true;
  const firstMinor = firstMinorOfMajor[major];
  return firstMinor !== undefined && minor >= firstMinor;
}

if (!isNodeSupported(process.versions.node)) {
  console.error(`Spool needs Node 20.19, 22.12, 24 or newer; this is Node ${process.versions.node}.`);
  process.exit(1);
}

if (process.platform === 'win32') {
  console.error(
    'The Spool server runs on Linux and macOS. On Windows, use WSL and clone Spool into the Linux home folder (~), ' +
      'or use Compose with docker/compose.yaml.',
  );
  process.exit(1);
}
