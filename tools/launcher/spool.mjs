#!/usr/bin/env node
import { existsSync } from 'node:fs';

// A clone runs its own build. An installed package has the same layout below dist/spool.
const program = ['../../apps/cli/dist/main.js', '../../dist/spool/apps/cli/dist/main.js']
  .map((file) => new URL(file, import.meta.url))
  .find((file) => existsSync(file));

if (program === undefined) {
  process.stderr.write(
    'spool: The program is not built. In a clone, run npm start. An installation from git needs its scripts: repeat it with --ignore-scripts=false.\n',
  );
  process.exitCode = 2;
} else {
  await import(program.href);
}
