import { build } from 'vitepress';
import { collectPages } from './collect.mjs';
import { startServer } from './server.mjs';

collectPages();
await build();
console.log(`The manual is at ${(await startServer(4173)).url}`);
