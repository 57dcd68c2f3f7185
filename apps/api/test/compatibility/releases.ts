import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Commands } from './commands.js';
import type { Declarations } from './declarations.js';
import type { Metrics } from './metrics.js';
import type { OpenApi } from './openapi.js';
import type { Secrets } from './scenario.js';
import type { Settings } from './settings.js';
import path from 'node:path';

/** The data that a release has stored. It is written once, by `tools/record-release.ts`, and kept for ever. */
export interface Release {
  readonly name: string;
  readonly dump: string;
  readonly stored: Secrets & {
    readonly migrations: readonly string[];
    /** The time of the database during the reads. */
    readonly nowMs: number;
    /** The body of the response, by path. */
    readonly reads: Readonly<Record<string, unknown>>;
  };
}

/** The interfaces of the last release. Each release replaces this recording. */
export interface LastRelease {
  readonly interfaces: {
    readonly limits: Readonly<Record<string, number>>;
    readonly commands: Commands;
    readonly settings: Settings;
    readonly metrics: Metrics;
  };
  readonly openApi: OpenApi;
  readonly declarations: Declarations;
}

const folder = fileURLToPath(new URL('releases', import.meta.url));
const lastFolder = fileURLToPath(new URL('last-release', import.meta.url));

const write = (directory: string, file: string, content: string): void => {
  mkdirSync(directory, { recursive: true });
  writeFileSync(path.join(directory, file), file.endsWith('.gz') ? gzipSync(content) : `${content}\n`);
};

const read = (directory: string, file: string): string => {
  const bytes = readFileSync(path.join(directory, file));
  return (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
};

/** Writes a recording; returns the folder of its data. */
export const writeRelease = (release: Release & LastRelease): string => {
  const directory = path.join(folder, release.name);
  write(directory, 'dump.sql', release.dump);
  write(directory, 'stored.json', JSON.stringify(release.stored));
  write(lastFolder, 'interfaces.json', JSON.stringify(release.interfaces));
  write(lastFolder, 'openapi.json.gz', JSON.stringify(release.openApi));
  write(lastFolder, 'declarations.json.gz', JSON.stringify(release.declarations));
  return directory;
};

export const readLastRelease = (): LastRelease => ({
  interfaces: JSON.parse(read(lastFolder, 'interfaces.json')),
  openApi: JSON.parse(read(lastFolder, 'openapi.json.gz')),
  declarations: JSON.parse(read(lastFolder, 'declarations.json.gz')),
});

const readRelease = (name: string): Release => ({
  name,
  dump: read(path.join(folder, name), 'dump.sql'),
  stored: JSON.parse(read(path.join(folder, name), 'stored.json')),
});

/** Every recording, the oldest first. Two releases can have the same migrations, and 0.9.0 comes before 0.10.0. */
export const readReleases = (): Release[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => readRelease(name))
    .toSorted(
      (left, right) =>
        left.stored.migrations.length - right.stored.migrations.length ||
        left.name.localeCompare(right.name, 'en', { numeric: true }),
    );
