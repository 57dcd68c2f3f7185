// Use: node tools/site.mjs serve | test
// Installs the packages of the manual's site, builds it, and then serves or tests it.
import { fileURLToPath } from 'node:url';
import { preparePackages } from './build/prepare.mjs';

const site = new URL('../site/', import.meta.url);
const isTest = process.argv[2] === 'test';
const { signal } = new AbortController();

// The linter, the compiler and the browser's driver are packages of the repository.
if (isTest) await preparePackages(fileURLToPath(new URL('..', site)), { signal });
await preparePackages(fileURLToPath(site), { signal });
// VitePress looks for Vue in the package of the current folder.
process.chdir(fileURLToPath(site));
await import(new URL(isTest ? 'test/main.mjs' : 'serve.mjs', site).href);
