import { swcOptions } from './tools/testing/jest/source-hooks.ts';
import { generatedFolders, subjects } from './tools/testing/parts.ts';
import { readTestServers } from './tools/testing/test-run.ts';
import { findPresentServers } from './tools/testing/find-test-servers.ts';

/**
 * One configuration for every project: ES modules, compiled by SWC, libraries read from their sources. A project that
 * needs a database exists once for each server. Jest runs its global setup only when one of its files is selected.
 */
const common = {
  testEnvironment: '<rootDir>/tools/testing/jest/environment.ts',
  testEnvironmentOptions: { customExportConditions: ['@spool/source', 'node', 'node-addons'] },
  extensionsToTreatAsEsm: ['.ts'],
  moduleNameMapper: {
    '^(\\.{1,2}/.*)\\.js$': '$1',
    // `--watch` follows these imports to their sources.
    '^@spool/(client|contracts|thread-engine)$': '<rootDir>/libs/$1/src/index.ts',
  },
  transform: { '^.+\\.ts$': ['@swc/jest', swcOptions] },
  modulePathIgnorePatterns: [generatedFolders],
};

const shared = { ...common, runtime: '<rootDir>/tools/testing/jest/shared-runtime.ts' };

/** These tests replace timers or modules, which needs Jest's sandbox (ADR 44). */
const sandboxed = [
  '<rootDir>/apps/api/src/core/long-poll/long-poll-queue.spec.ts',
  '<rootDir>/apps/api/src/core/long-poll/long-poll-queues.spec.ts',
  '<rootDir>/apps/api/src/core/batching/blocked-connections.spec.ts',
  '<rootDir>/apps/api/src/database/commit-watch.spec.ts',
  '<rootDir>/apps/api/src/features/events/events.service.spec.ts',
  '<rootDir>/apps/api/src/http/request-body.spec.ts',
  '<rootDir>/libs/client/src/idempotency-key.spec.ts',
  '<rootDir>/libs/client/src/worker/settlement.spec.ts',
];

/** `npm test` starts the servers itself, and shares them between its runs of Jest. */
const started = readTestServers();
const found = (started.length > 0 ? started : findPresentServers()).map(({ kind }) => kind).sort();
/** Without an installed server, the global setup unpacks one. */
const eachServer = found.length > 0 ? found : ['mariadb'];
const withInnodb = eachServer.filter((kind) => kind !== 'oceanbase');
/**
 * These test what OceanBase does not have: the options of mysqld, a standby, the migrations before its baseline, dumps of
 * MariaDB, packets of several statements, transactions across queues, bookmarks, LOCK TABLES, Group Replication, and in
 * seekdb a detector of deadlocks.
 */
const ofInnodb = [
  'early-claims',
  'locked-tables',
  'server-settings',
  'named-causes',
  'small-pages',
  'database-tls',
  'migrations',
  'blocked-migration',
  'online-migrations',
  'process-list',
  'failover',
  'fences-and-losses',
  'ordinary-installations',
  'backup-of-releases',
  'packets',
  'task-sql',
  'shared-transactions',
  'deadlocks',
  'old-snapshot',
  'hanging-commits',
  'stalled-server',
  'large-transactions',
];
const oneServer = eachServer.slice(0, 1);

const onServers = (name: string, { kinds, setup }: { kinds: string[]; setup: string }, testMatch: string[]) =>
  kinds.map((serverKind) => ({
    ...shared,
    displayName: `${name} ${serverKind}`,
    testMatch,
    globals: { serverKind },
    ...(started.length === 0 && {
      globalSetup: `<rootDir>/tools/testing/jest/set-up-${setup}.ts`,
      globalTeardown: '<rootDir>/tools/testing/jest/tear-down.ts',
    }),
  }));

export default {
  testSequencer: '<rootDir>/tools/testing/jest/sequencer.ts',
  projects: [
    {
      ...common,
      displayName: 'unit',
      testMatch: sandboxed,
      // Without a flag of Node the sandbox runs CommonJS, and these packages have only ES modules.
      transform: { '^.+\\.[jt]s$': ['@swc/jest', swcOptions] },
      transformIgnorePatterns: ['/node_modules/(?!(@nestjs|openid-client|oauth4webapi|jose)/)'],
    },
    {
      ...shared,
      displayName: 'unit',
      testMatch: [
        '<rootDir>/libs/**/*.spec.ts',
        '<rootDir>/examples/test/*.spec.ts',
        '<rootDir>/apps/*/src/**/*.spec.ts',
        '<rootDir>/tools/**/!(*.integration).spec.ts',
        '<rootDir>/bench/src/**/*.spec.ts',
        '<rootDir>/prove/test/**/*.spec.ts',
        // The command line's --testPathIgnorePatterns would replace such a setting here.
        '!**/tools/{deployment,package}/**',
        '!**/libs/client/test/service/runtimes/**',
        ...Object.values(subjects)
          .flat()
          .map((pattern) => `!**/${pattern}`),
        ...sandboxed.map((file) => file.replace('<rootDir>', '!**')),
      ],
    },
    ...['helm', 'compose', 'workflow', 'kubernetes'].map((name) => ({
      ...shared,
      displayName: `deployment ${name}`,
      testMatch: [`<rootDir>/tools/deployment/${name}*.spec.ts`],
    })),
    ...onServers('integration', { kinds: withInnodb, setup: 'servers' }, [
      '<rootDir>/apps/api/test/integration/**/*.spec.ts',
      '<rootDir>/apps/api/test/compatibility/*.integration.spec.ts',
      '<rootDir>/tools/**/*.integration.spec.ts',
    ]),
    ...onServers('integration', { kinds: ['oceanbase'], setup: 'oceanbase' }, [
      '<rootDir>/apps/api/test/oceanbase/*.spec.ts',
      // Plain Jest starts seekdb only for the files that need it.
      ...(eachServer.includes('oceanbase')
        ? [`<rootDir>/apps/api/test/integration/*/!(${ofInnodb.join('|')}).spec.ts`]
        : []),
    ]),
    ...onServers('plans', { kinds: eachServer, setup: 'servers' }, [
      '<rootDir>/apps/api/test/plans/statement-plans.spec.ts',
    ]),
    ...Object.entries(subjects).flatMap(([name, patterns]) =>
      onServers(
        name,
        { kinds: oneServer, setup: name === 'console' ? 'browser' : 'servers' },
        patterns.map((pattern) => `<rootDir>/${pattern}`),
      ),
    ),
    ...onServers('package', { kinds: oneServer, setup: 'browser' }, ['<rootDir>/tools/package/*.spec.ts']),
    ...onServers('keycloak', { kinds: oneServer, setup: 'browser' }, [
      '<rootDir>/apps/admin/test/keycloak/*.spec.ts',
    ]),
    ...onServers('browsers', { kinds: oneServer, setup: 'browser' }, [
      '<rootDir>/apps/admin/test/browsers/*.spec.ts',
    ]),
    ...onServers('runtimes', { kinds: oneServer, setup: 'servers' }, [
      '<rootDir>/libs/client/test/service/runtimes/*.spec.ts',
    ]),
    ...onServers('group', { kinds: oneServer, setup: 'servers' }, [
      '<rootDir>/apps/api/test/group/*.spec.ts',
    ]),
    ...onServers('languages', { kinds: oneServer, setup: 'languages' }, [
      '<rootDir>/examples/test/languages/*.spec.ts',
    ]),
    ...onServers('sdks', { kinds: oneServer, setup: 'servers' }, ['<rootDir>/sdks/test/**/*.spec.ts']),
    ...onServers('size', { kinds: eachServer, setup: 'servers' }, [
      '<rootDir>/apps/api/test/size/**/*.spec.ts',
    ]),
  ],
};
