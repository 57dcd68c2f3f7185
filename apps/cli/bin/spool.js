#!/usr/bin/env node
/// <reference types="node" />
// An old Node must be able to parse this file, so it has no top-level await.
import { existsSync } from 'node:fs';

/** @param {string} message */
function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

if (Number.parseInt(process.versions.node, 10) < 26)
  refuse(`Spool needs Node 26 or newer, but this is Node ${process.versions.node}.`);

// The package `spool` has the layout of a clone below dist/spool.
const program = ['../dist/main.js', '../../../dist/spool/apps/cli/dist/main.js']
  .map((file) => new URL(file, import.meta.url))
  .find((file) => existsSync(file));

if (program === undefined)
  refuse(
    'spool: The program is not built. In a clone, run npm start. An installation from git needs its scripts: repeat it with --ignore-scripts=false.',
  );
else void import(program.href);
