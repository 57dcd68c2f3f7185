import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type * as Client from '@spool/client';

export type ClientLibrary = typeof Client;

/** The checkout that holds this benchmark. */
export const ownCheckout = fileURLToPath(new URL('../../', import.meta.url));

export const apiProgramOf = (checkout = ownCheckout): string => path.join(checkout, 'apps/api/dist/main.js');

const clientOf = (checkout: string): string => path.join(checkout, 'libs/client/dist/index.js');

export const loadClient = async (checkout = ownCheckout): Promise<ClientLibrary> =>
  (await import(pathToFileURL(clientOf(checkout)).href)) as ClientLibrary;

/** A side's title, with the folder's name if the side ran from another checkout. */
export const titleAt = (title: string, checkout: string | undefined): string =>
  checkout === undefined ? title : `${title} at ${path.basename(checkout)}`;

/** The absolute paths of the folders. Throws unless each has a build and a name of its own. */
export const readCheckouts = (folders: readonly string[]): string[] => {
  const checkouts = folders.map((folder) => path.resolve(folder));
  if (new Set(checkouts.map((checkout) => path.basename(checkout))).size < checkouts.length)
    throw new Error(
      'The folders of --against need different names, because the report shows only the names.',
    );
  for (const checkout of checkouts) {
    if (![apiProgramOf(checkout), clientOf(checkout)].every((file) => existsSync(file)))
      throw new Error(
        `${checkout} is not a built checkout of Spool. Run "npm ci" and "npm run build" there.`,
      );
  }
  return checkouts;
};
