import { fileURLToPath } from 'node:url';

/** Jest puts `<rootDir>` into a regular expression as it is, and a folder may be named `c++` or `spool (1)`. */
const rootPattern = RegExp.escape(fileURLToPath(new URL('../..', import.meta.url)));

/** The folders in which Jest looks for neither tests nor packages, as a regular expression. */
export const generatedFolders = `^${rootPattern}(.*/dist|dist|\\.nx|\\.data)/`;

/** The tests against a running Spool, to which the kind of the database server makes no difference. */
export const subjects = {
  api: [
    'apps/api/test/!(integration|compatibility|group|oceanbase|plans|size)/*.spec.ts',
    'apps/api/test/compatibility/!(*.integration).spec.ts',
    'apps/api/test/plans/statement-list.spec.ts',
  ],
  client: ['libs/client/test/service/*.spec.ts'],
  cli: ['apps/cli/test/*.spec.ts'],
  console: ['apps/admin/test/*.spec.ts'],
  manual: ['tools/manual/test/*.spec.ts'],
  programs: ['tools/demo/test/*.spec.ts', 'bench/test/*.spec.ts'],
};

export const groupsOfParts: ReadonlyMap<string, string[]> = new Map([
  ['edge', Object.keys(subjects).filter((subject) => subject !== 'console')],
  ['e2e', ['console']],
]);
