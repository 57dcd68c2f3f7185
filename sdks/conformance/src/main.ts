import { parseArgs } from 'node:util';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { cases, runSuite, type Verdict } from './suite.js';

const usage = `Use: npm run conformance -- [--case <regex>] [--skip <regex>] -- <program> [arguments]
 or: npm run conformance -- --list`;

const print = (text: string): void => void process.stdout.write(`${text}\n`);

const main = async (): Promise<number> => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      case: { type: 'string', default: '' },
      skip: { type: 'string', default: '^$' },
      list: { type: 'boolean' },
    },
  });
  const selected = cases.filter(
    ({ name }) => new RegExp(values.case).test(name) && !new RegExp(values.skip).test(name),
  );
  if (selected.length === 0) throw new Error('No case matches.');
  if (values.list === true) {
    for (const { name, rule } of selected) print(`${name.padEnd(24)}${rule}`);
    return 0;
  }
  const [program, ...options] = positionals;
  if (program === undefined) throw new Error('Name the program to test.');
  const stop = new AbortController();
  const { signal } = stop;
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => stop.abort());
  const onVerdict = ({ name, failure }: Verdict): void => {
    if (!signal.aborted) print(failure === null ? `ok     ${name}` : `FAILED ${name}\n${failure.report}`);
  };
  const server = await DatabaseServer.start();
  let verdicts: Verdict[];
  try {
    verdicts = await runSuite({
      command: [program, ...options],
      serverUrl: server.rootUrl,
      selected,
      signal,
      onVerdict,
    });
  } finally {
    await server.close();
  }
  if (signal.aborted) return 1;
  const failed = verdicts.filter(({ failure }) => failure !== null).map(({ name }) => name);
  if (failed.length > 0) print(`\nFailed: ${failed.join(', ')}`);
  print(`\n${verdicts.length - failed.length} passed, ${failed.length} failed`);
  return failed.length === 0 ? 0 : 1;
};

process.exitCode = await main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n\n${usage}\n`);
  return 2;
});
