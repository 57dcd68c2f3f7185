// Use: node tools/site.ts serve | test
// Installs the packages of the manual's site, builds it, and then serves or tests it.
import { fileURLToPath } from 'node:url';
import { prepareBuild, preparePackages } from './build/prepare.ts';

const site = new URL('../site/', import.meta.url);
const isTest = process.argv[2] === 'test';
const { signal } = new AbortController();

// The pages of the routes come from the built service, and TypeDoc reads the types of the repository's packages.
await prepareBuild(fileURLToPath(new URL('..', site)), { signal, projects: ['@spool/api'] });
await preparePackages(fileURLToPath(site), { signal });
// VitePress looks for Vue in the package of the current folder.
process.chdir(fileURLToPath(site));
await import(new URL(isTest ? 'test/main.mjs' : 'serve.mjs', site).href);
