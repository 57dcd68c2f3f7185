import { defineConfig } from 'oxlint';
import { importRules } from './tools/checks/import-rules.ts';

const purity = 'Decisions are synchronous and repeatable: time and chance are arguments.';
const impureGlobals = [
  'Date',
  'process',
  'Promise',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'performance',
  'crypto',
  'fetch',
  'globalThis',
];

export default defineConfig({
  extends: [importRules],
  plugins: ['typescript', 'import', 'unicorn', 'oxc', 'promise', 'node'],
  options: {
    typeAware: true,
    reportUnusedDisableDirectives: 'error',
  },
  categories: { correctness: 'error', suspicious: 'error' },
  ignorePatterns: [
    '**/dist/**',
    '**/.data/**',
    '/site/**',
    'tools/testing/openapi/**',
    'apps/cli/rolldown.config.ts',
    'bench/src/sides/peers/**',
    'bench/src/servers/postgresql.ts',
  ],
  rules: {
    eqeqeq: 'error',
    'no-console': 'error',
    'no-param-reassign': 'error',
    'no-var': 'error',
    'prefer-const': 'error',
    'max-depth': ['error', 4],
    'max-lines-per-function': ['error', { max: 69, skipComments: true, skipBlankLines: true }],
    'max-params': ['error', { max: 4 }],
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-default-export': 'error',
    'import/no-duplicates': 'error',
    'unicorn/filename-case': ['error', { case: 'kebabCase' }],
    'unicorn/consistent-function-scoping': 'off',
    'unicorn/no-array-sort': 'off',
    'unicorn/no-array-reverse': 'off',
    'typescript/no-unsafe-class-instance-assignment': 'off',
    'typescript/no-explicit-any': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/await-thenable': 'error',
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
    'typescript/no-misused-spread': [
      'error',
      { allow: ['string', 'CoveredTask', 'OperationRecord', 'OperatorRecord'] },
    ],
    'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: true }],
    'typescript/only-throw-error': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/no-unsafe-argument': 'error',
    'typescript/no-unsafe-assignment': 'error',
    'typescript/no-unsafe-call': 'error',
    'typescript/no-unsafe-member-access': 'error',
    'typescript/no-unsafe-return': 'error',
    'import/no-unassigned-import': 'off',
    'no-underscore-dangle': 'off',
    'no-unmodified-loop-condition': 'off',
    'typescript/no-extraneous-class': ['error', { allowWithDecorator: true }],
    'typescript/no-unsafe-type-assertion': 'off',
    'typescript/consistent-return': 'off',
  },
  overrides: [
    {
      files: ['libs/thread-engine/src/**'],
      rules: {
        'no-restricted-globals': ['error', ...impureGlobals.map((name) => ({ name, message: purity }))],
        'no-restricted-properties': [
          'error',
          { object: 'Date', property: 'now', message: purity },
          { object: 'Math', property: 'random', message: purity },
        ],
        'oxc/no-async-await': 'error',
      },
    },
    {
      files: ['apps/admin/src/**'],
      plugins: ['react', 'jsx-a11y'],
      rules: {
        'unicorn/filename-case': ['error', { cases: { kebabCase: true, pascalCase: true } }],
        'react/rules-of-hooks': 'error',
        'react/exhaustive-deps': 'error',
        'react/react-in-jsx-scope': 'off',
      },
    },
    {
      files: ['**/*.spec.ts', '**/*.spec.tsx', '**/test/**', 'libs/test-bed/support/**'],
      plugins: ['jest'],
      rules: {
        'max-lines-per-function': 'off',
        'no-restricted-globals': 'off',
        'no-restricted-properties': 'off',
        'oxc/no-async-await': 'off',
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/no-misused-promises': ['error', { checksVoidReturn: false }],
        'jest/no-disabled-tests': 'error',
        'jest/no-focused-tests': 'error',
        'jest/expect-expect': 'off',
        'typescript/no-unnecessary-type-parameters': 'off',
      },
    },
    {
      files: ['apps/**/*.js'],
      rules: {
        'typescript/no-unsafe-call': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-member-access': 'off',
      },
    },
    {
      files: ['libs/test-bed/src/caller.ts'],
      rules: {
        'typescript/no-unnecessary-type-parameters': 'off',
      },
    },
    {
      files: ['tools/**', 'bench/**', 'examples/**', 'apps/api/src/main.ts'],
      rules: {
        'no-console': 'off',
      },
    },
    {
      files: ['**/*.config.mjs', '**/*.config.ts', 'tools/testing/jest/*.ts'],
      rules: {
        'import/no-default-export': 'off',
      },
    },
  ],
});
