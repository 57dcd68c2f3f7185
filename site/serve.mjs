import { build } from 'vitepress';
import { collectPages } from './collect.mjs';
import { startServer } from './server.mjs';

const leftOut = await collectPages();
await build();
for (const line of leftOut) console.log(line);
console.log(`The manual is at ${(await startServer(4173)).url}`);
