/** The integration tests and the prover on seekdb. */
import { runJest, runProver, type Context } from '../test-run.ts';
import { preparedFolders, startOceanBase } from '../test-servers.ts';

export const oceanBaseParts = ['oceanbase', 'oceanbase-short'];

const short = {
  files: [
    'test/oceanbase/',
    'integration/[a-z-]+/(schema-file|single-flight|threads|leases|lookahead|restart|deduplication)\\.',
  ],
  minutes: 1,
  stages: ['short-faults'],
};

const whole = {
  files: [],
  minutes: 8,
  stages: [
    'random-commands',
    'steady-traffic',
    'limits',
    'hot-threads',
    'push',
    'purges',
    'faults-on-the-way',
    'faults-of-replicas',
    'faults-of-the-database',
  ],
};

/** @param files patterns of test files; empty: all */
async function runIntegration(files: string[], context: Context) {
  const { servers, kill } = await startOceanBase(context.directory);
  try {
    return await runJest(['integration oceanbase'], files, { ...context, servers });
  } finally {
    await kill();
  }
}

/** @param selection with patterns, only those files run */
export async function testOceanBase(
  { parts, patterns }: { parts: Set<string>; patterns: string[] },
  context: Context,
) {
  const { files, minutes, stages } = parts.has('oceanbase') ? whole : short;
  if (patterns.length > 0) return await runIntegration(patterns, context);
  const tests = await runIntegration(files, context);
  const variables = { ...preparedFolders(context.directory), SPOOL_PROVE_SERVERS: 'oceanbase' };
  const proved = await runProver({ ...context, variables }, [
    '--minutes',
    String(minutes),
    '--only',
    stages.join(','),
  ]);
  return { ...tests, parts: [...tests.parts, proved] };
}
