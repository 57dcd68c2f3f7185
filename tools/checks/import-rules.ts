/** Says who may import what. `oxlint.config.ts` extends these rules. */
import { readdirSync } from 'node:fs';
import type { DummyRuleMap, OxlintConfig, OxlintOverride } from 'oxlint';

interface Pattern {
  regex?: string;
  group?: string[];
  importNames?: string[];
  allowTypeImports?: boolean;
  message: string;
}

const root = new URL('../../', import.meta.url);
const api = 'apps/api/src';
const admin = 'apps/admin/src';

/** The layers of the service, from the top down. A layer imports only those below it. */
const layers = [
  ['features'],
  ['http'],
  ['core'],
  ['outbound', 'scheduler'],
  ['store'],
  ['database'],
  ['telemetry'],
  ['config'],
  ['shared'],
];
const layersOfCore = ['long-poll', 'claim', 'change', 'transaction', 'batching', 'replica', 'statistics'];
const layersWithSql = ['store', 'database'];

/** The features of the console, from the top down. A feature imports only those in the rows below it. */
const featuresOfConsole = [
  ['task-details'],
  ['error-lists', 'limit-keys', 'threads'],
  ['statistics', 'task-actions'],
  ['tasks'],
  ['overrides', 'search'],
  ['activity', 'changes', 'operations', 'problems', 'sign-in', 'workers'],
  ['addresses', 'errors', 'queues', 'reads'],
];
const layersOfConsole = ['app', 'pages', 'features', 'api', 'ui'];

const foldersIn = (folder: string) =>
  readdirSync(new URL(folder, root), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();

const features = foldersIn(`${api}/features`);

const upTo = (folders: string[]) => `^(\\.\\./)+(${folders.join('|')})/`;

const otherProjects = {
  regex: upTo(['apps', 'libs', 'tools', 'bench', 'prove']),
  message: 'Another project is imported by its package name.',
};
const apiPackages = {
  group: [
    '@spool/*',
    '!@spool/thread-engine',
    '!@spool/contracts',
    '!@spool/contracts/cron',
    '!@spool/contracts/database-url',
  ],
  message: 'api imports thread-engine and contracts alone.',
};
const drivers = {
  regex: '^(typeorm|mysql2|@nestjs/typeorm)(/|$)',
  message: 'Only store/ and database/ speak to the database.',
};

const patternOfLayer: Record<string, Pattern> = {
  features: {
    regex: `${upTo([...features, 'features'])}|^\\.\\./[^./]+/`,
    message: 'Features do not import each other: they meet in core and store.',
  },
  telemetry: {
    regex: '^\\./(open-telemetry|start-tracing)\\.js$',
    message:
      'Only start-tracing.ts loads OpenTelemetry: import/no-cycle does not see a circle through import().',
  },
};

const refuse = (...patterns: Pattern[]): DummyRuleMap => ({
  'no-restricted-imports': ['error', { patterns: [otherProjects, ...patterns] }],
});

/** An override replaces the patterns of those before it, so each has all the patterns of its files. */
const restrict = (files: string[], ...patterns: Pattern[]) => ({ files, rules: refuse(...patterns) });

const exempt = (files: string[]): OxlintOverride => ({ files, rules: { 'no-restricted-imports': 'off' } });

const restrictLayer = (folders: string[], above: string[]) => {
  const verb =
    folders.length === 1 ? 'imports only the layers below it' : 'import only the layers below them';
  const upwards = { regex: upTo(above), message: `${folders.join(' and ')} ${verb} (ARCHITECTURE.md).` };
  return restrict(
    folders.map((folder) => `${api}/${folder}/**`),
    apiPackages,
    ...(folders.some((folder) => layersWithSql.includes(folder)) ? [] : [drivers]),
    ...(above.length === 0 ? [] : [upwards]),
    ...folders.flatMap((folder) => patternOfLayer[folder] ?? []),
  );
};

const layerOverrides = layers.flatMap((folders, index) => {
  const above = layers.slice(0, index).flat();
  const inner = (folders.includes('core') ? layersOfCore : []).flatMap((name, depth) =>
    depth === 0 ? [] : restrictLayer([`core/${name}`], [...above, ...layersOfCore.slice(0, depth)]),
  );
  return [restrictLayer(folders, above), ...inner];
});

/** Refuses every package but these. As in `.gitignore`, a scope must be allowed before its packages. */
const allBut = (...packages: string[]) => [
  '**',
  ...['.', './**', '..', '../**', ...packages].map((name) => `!${name}`),
];

const spoolButClient = ['@spool/*', '!@spool/contracts', '!@spool/client'];
const mysql = ['mysql2', 'mysql2/**'];

const cliPackages = (...refusedDrivers: string[]) => ({
  group: [...spoolButClient, '!@spool/launcher', 'typeorm', ...refusedDrivers, '@nestjs/*', 'fastify'],
  message: 'The command line imports contracts and client, and nothing of the server.',
});

const consolePackages = {
  group: [...spoolButClient, 'typeorm', ...mysql, '@nestjs/*', 'fastify', 'node:*'],
  message: 'admin imports contracts and client, and nothing of the server.',
};
const mutations = {
  group: ['@tanstack/react-query'],
  importNames: ['useMutation'],
  message: 'Use useAction or useChange: they report the result even when the component is unmounted.',
};

const upFromConsole = (layer: string) => ({
  regex: upTo(layersOfConsole.slice(0, layersOfConsole.indexOf(layer))),
  message: `${layer} imports only the layers below it (ARCHITECTURE.md).`,
});

const restrictConsole = (folders: string[], ...patterns: Pattern[]) =>
  restrict(
    folders.map((folder) => `${admin}/${folder}/**`),
    consolePackages,
    mutations,
    ...patterns,
  );

/** Pages and features have no subfolders, so `../name/` is always a sibling. */
const consoleOverrides = [
  restrict([`${admin}/**`], consolePackages, mutations),
  restrictConsole(['pages'], upFromConsole('pages'), {
    regex: '^\\.\\./[^./]+/|^(\\.\\./)+pages/',
    message: 'No page imports another: move what they share into features.',
  }),
  restrictConsole(['features'], upFromConsole('features'), {
    regex: '^\\.\\./[^./]+/',
    message: 'Add this feature to the list in tools/checks/import-rules.ts before it imports another.',
  }),
  ...featuresOfConsole.map((row, index) =>
    restrictConsole(
      row.map((name) => `features/${name}`),
      upFromConsole('features'),
      {
        regex: `^\\.\\./(${featuresOfConsole
          .slice(0, index + 1)
          .flat()
          .join('|')})/|${upTo(['features'])}`,
        message: 'A feature imports only the features below it in tools/checks/import-rules.ts.',
      },
    ),
  ),
  restrictConsole(['api'], upFromConsole('api')),
  restrict([`${admin}/api/client.ts`], consolePackages, upFromConsole('api')),
  restrictConsole(['ui'], upFromConsole('ui')),
];

const overrides = [
  restrict(['libs/thread-engine/src/**'], {
    regex: '^[^.]',
    message: 'thread-engine imports no package: a decision is a pure function of its arguments.',
  }),
  restrict(['libs/oracle/src/**'], {
    regex: '^[^.]',
    message: 'The oracle imports no package: the judge shares no code with what it judges.',
  }),
  restrict(['libs/contracts/src/**'], {
    group: allBut('zod', 'zod/**'),
    message: 'contracts imports zod alone.',
  }),
  restrict(['libs/contracts/src/cron/**'], {
    group: allBut('croner'),
    message: 'The cron expressions of contracts import croner alone.',
  }),
  restrict(['libs/client/src/**'], {
    group: allBut(
      'zod',
      'zod/**',
      'eventsource-parser',
      '@standard-schema',
      '@standard-schema/spec',
      '@spool',
      '@spool/contracts',
    ),
    message: 'client imports contracts, zod, eventsource-parser and the types of Standard Schema alone.',
  }),
  restrict(
    ['libs/client/src/http/**'],
    {
      group: allBut('@spool', '@spool/contracts', 'node:*'),
      message: "The client's transport imports contracts alone.",
    },
    {
      group: ['node:*'],
      allowTypeImports: true,
      message: 'Use process.getBuiltinModule, because the client also runs in browsers.',
    },
  ),
  restrict(['libs/client/src/testing/**'], {
    group: allBut('zod', '@spool', '@spool/contracts', '@spool/contracts/cron', '@spool/thread-engine'),
    message: 'The Spool in memory imports contracts, thread-engine and zod alone.',
  }),
  restrict(['libs/nestjs/src/**'], {
    group: allBut(
      'node:async_hooks',
      'node:timers',
      'node:timers/promises',
      '@nestjs',
      '@nestjs/common',
      '@nestjs/common/constants',
      '@nestjs/core',
      '@spool',
      '@spool/client',
      '@spool/client/outbox',
    ),
    message: 'nestjs imports its peer dependencies alone.',
  }),
  restrict(['apps/cli/src/**'], cliPackages('pg', ...mysql)),
  restrict(['apps/cli/src/relay/{mysql,postgres}.ts'], cliPackages()),
  ...consoleOverrides,
  restrict([`${api}/**`], apiPackages, drivers),
  ...layerOverrides,
  restrict([`${api}/app.module.ts`, `${api}/**/*.spec.ts`], apiPackages),
  exempt(['thread-engine', 'oracle', 'contracts', 'client'].map((name) => `libs/${name}/**/*.spec.ts`)),
  exempt(['libs/test-bed/src/database-server.ts', 'libs/test-bed/src/machine.ts']),
];

export const importRules: OxlintConfig = { rules: refuse(), overrides };
