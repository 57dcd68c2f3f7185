/** A program that tests run for real. */
export interface FoundProgram {
  path: string;
  /** The folder that its packages were unpacked into; undefined when it is installed. */
  root: string | undefined;
  /** The environment to start it with. */
  environment: NodeJS.ProcessEnv;
}

/** Finds a program on PATH, else in Debian's packages, which it unpacks. Throws an error that says how to install it. */
export function findProgram(wanted: { name: string; packages: readonly string[] }): Promise<FoundProgram>;

/**
 * Finds a file of packages that is not a program; `file` is its absolute path without the first slash. Throws like
 * `findProgram`.
 */
export function findPackageFile(wanted: { file: string; packages: readonly string[] }): Promise<FoundProgram>;

/** The paths of a possibly installed program, in order of preference; `searchPath` is the environment's PATH. */
export function programCandidates(name: string, searchPath: string): string[];

/** The folder of all that the tests unpack. */
export const programCache: string;

/** The folder that these packages are unpacked into. */
export function folderOfPackages(packages: readonly string[]): string;

/** Unpacks packages into their folder, once for all processes; undefined when the system does not offer them. */
export function unpackOnce(packages: readonly string[]): Promise<string | undefined>;
