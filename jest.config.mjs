import { swcOptions } from './tools/jest/source-hooks.mjs';
import { readTestServers } from './tools/test-run.mjs';

/**
 * One configuration for every project: ES modules, compiled by SWC, libraries read from their sources. `tools/test.mjs`
 * names the database servers in SPOOL_TEST_SERVERS; the projects that need one exist once for each of them.
 */
const common = {
  testEnvironment: '<rootDir>/tools/jest/environment.mjs',
  testEnvironmentOptions: { customExportConditions: ['@spool/source', 'node', 'node-addons'] },
  extensionsToTreatAsEsm: ['.ts'],
  moduleNameMapper: { '^(\\.{1,2}/.*)\\.js$': '$1' },
  transform: { '^.+\\.ts$': ['@swc/jest', swcOptions] },
  modulePathIgnorePatterns: ['<rootDir>/.*/dist/', '<rootDir>/.data/'],
};

const shared = { ...common, runtime: '<rootDir>/tools/jest/shared-runtime.mjs' };

/** These tests replace timers or modules, which needs Jest's sandbox (ADR 44). */
const sandboxed = [
  '<rootDir>/apps/api/src/core/long-poll-queue.spec.ts',
  '<rootDir>/apps/api/src/events/events.service.spec.ts',
  '<rootDir>/apps/api/src/http/request-body.spec.ts',
  '<rootDir>/libs/client/src/worker/runs.spec.ts',
];

const servers = readTestServers();

/**
 * @param {string} name
 * @param {string[]} testMatch
 */
const onEachServer = (name, testMatch) =>
  servers.map(({ kind, environment }) => ({
    ...shared,
    displayName: `${name} ${kind}`,
    testMatch,
    globals: { testServer: environment },
  }));

export default {
  projects: [
    { ...common, displayName: 'unit', testMatch: sandboxed },
    {
      ...shared,
      displayName: 'unit',
      testPathIgnorePatterns: [
        '/node_modules/',
        '<rootDir>/tools/deployment/',
        '<rootDir>/tools/package/',
        ...sandboxed,
      ],
      testMatch: [
        '<rootDir>/libs/**/*.spec.ts',
        '<rootDir>/examples/test/**/*.spec.ts',
        '<rootDir>/apps/*/src/**/*.spec.ts',
        '<rootDir>/tools/**/!(*.integration).spec.ts',
        '<rootDir>/bench/src/**/*.spec.ts',
        '<rootDir>/prove/test/**/*.spec.ts',
      ],
    },
    ...['helm', 'compose'].map((name) => ({
      ...shared,
      displayName: `deployment ${name}`,
      testMatch: [`<rootDir>/tools/deployment/${name}.spec.ts`],
    })),
    ...onEachServer('integration', [
      '<rootDir>/apps/api/test/integration/**/*.spec.ts',
      '<rootDir>/apps/api/test/compatibility/*.integration.spec.ts',
      '<rootDir>/tools/**/*.integration.spec.ts',
    ]),
    ...onEachServer('plans', ['<rootDir>/apps/api/test/plans/**/*.spec.ts']),
    ...onEachServer('edge', [
      '<rootDir>/apps/api/test/edge/**/*.spec.ts',
      '<rootDir>/apps/api/test/compatibility/!(*.integration).spec.ts',
    ]),
    ...onEachServer('e2e', ['<rootDir>/apps/api/test/e2e/**/*.spec.ts']),
    ...onEachServer('package', ['<rootDir>/tools/package/*.spec.ts']),
    ...onEachServer('size', ['<rootDir>/apps/api/test/size/**/*.spec.ts']),
  ],
};
