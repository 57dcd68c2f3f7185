import type { OutputBundle, Plugin } from 'rolldown';

/** A file beside a bundle. It lists the bundled packages by their keys in package-lock.json. */
export const recordName: string;

/** The absolute folders of the packages in a bundle. */
export function packageFoldersOf(bundle: OutputBundle): string[];

/** Writes the file {@link recordName}. */
export const recordPackages: Plugin;
