import { defineConfig } from 'oxlint';
import repository from '../oxlint.config.ts';

export default defineConfig({
  extends: [repository],
  options: { typeAware: true },
  ignorePatterns: ['dist/**', 'oxlint.ts'],
  rules: { 'no-console': 'off' },
  overrides: [
    { files: ['.vitepress/**', 'search/ranking.mjs'], rules: { 'import/no-default-export': 'off' } },
    {
      files: ['collect.mjs', 'api/{java,python}.mjs', 'test/{browser,generated-pages}.mjs'],
      rules: { 'no-restricted-imports': 'off' },
    },
  ],
});
