/**
 * Ends the process with a message where Spool cannot run. The scripts of package.json run this file first. It is
 * JavaScript without new syntax, because an old Node would fail on any other before it could say why.
 */

/** @param {string} message */
function refuse(message) {
  console.error(message);
  process.exit(1);
}

if (Number.parseInt(process.versions.node, 10) < 26)
  refuse(`Spool needs Node 26 or newer, but this is Node ${process.versions.node}.`);

if (process.platform === 'win32')
  refuse(
    'The Spool server runs on Linux and macOS. On Windows, use WSL and clone Spool into the Linux home folder (~), ' +
      'or use Compose with docker/compose.yaml.',
  );

// Some distributions build Node without TypeScript. Only a clone needs it, because the package is compiled.
if (require.main === module && !process.features.typescript)
  refuse('This Node cannot run TypeScript, so use a build from nodejs.org, without --no-strip-types.');
