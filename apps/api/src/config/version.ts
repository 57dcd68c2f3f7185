import { readFileSync } from 'node:fs';

const manifest = new URL('../../package.json', import.meta.url);

/** The version of Spool, from the package's manifest. */
export const spoolVersion = (JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }).version;
