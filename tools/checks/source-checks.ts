/** The format, the linter and the type checker, for the whole repository. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { runCheck, type Context } from '../testing/test-run.ts';

/** Tests are linted, but need no types. */
const isTest = (file: string) => /\.spec\.tsx?$|\/(test|support)\/|\/support\.ts$/.test(file);

/**
 * The type checker is a Go program. Each of its threads resolves the same types again, and it takes less time if it
 * collects garbage less often.
 */
const variables = { GOMAXPROCS: '1', GOGC: '400' };

/**
 * The linter contains TypeScript's checker. With `--type-check` it reports the type errors of each file once, under the
 * `tsconfig.json` of the file's project. It follows some imports into `dist` folders, so the build must be current.
 */
export function checkSources(context: Context) {
  const linter = path.join(context.root, 'node_modules', '.bin', 'oxlint');
  const files = execFileSync(linter, ['--debug=files'], { cwd: context.root, encoding: 'utf8' })
    .trim()
    .split('\n');
  const sources = files.filter((file) => !isTest(file));
  const lint = (part: string, options: string[]) =>
    runCheck(part, ['oxlint', ...options], { ...context, variables });
  // Two processes keep two cores busy, and resolve fewer types twice than two threads do.
  const apps = sources.filter((file) => file.startsWith('apps/'));
  const others = sources.filter((file) => !apps.includes(file));
  return Promise.all([
    lint('types and lint of the apps', ['--type-check', ...apps]),
    lint('types and lint of the other source', ['--type-check', ...others]),
    lint('lint of the tests', files.filter(isTest)),
    runCheck('format', ['oxfmt', '--check'], context),
  ]);
}
