import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { problemStatus, type Route, routes } from '@spool/contracts';

/** Rows of a page's tables, without the spaces that line them up. */
const rowsOf = (page: string): string[] =>
  readFileSync(new URL(`../../../../docs/reference/${page}`, import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) => line.replaceAll(/ +/g, ' '));

const needs = ({ permission }: Route): string => {
  if (permission === 'public') return 'none';
  if (permission === 'signed-in') return 'any';
  return permission.map((one) => `\`${one}\``).join(' or ');
};

const rowOf = (route: Route): string => {
  const path = route.path.replaceAll(/:(\w+)/g, '{$1}');
  return `| \`${route.method} ${path}\` | ${route.summary} | ${needs(route)} |`;
};

describe('docs/reference/client.md', () => {
  it('has one row for each route, with its summary and its scopes', () => {
    const withoutMethods = rowsOf('client.md').map((row) => row.replace(/[^|]*\|$/, ''));
    expect(withoutMethods.toSorted()).toEqual(Object.values(routes).map(rowOf).toSorted());
  });
});

describe('docs/reference/rest.md', () => {
  const rows = rowsOf('rest.md');

  it.each(Object.entries(problemStatus))('has the code %s with its status', (code, status) => {
    expect(rows.filter((row) => row.startsWith(`| \`${code}\` | ${status} |`))).toHaveLength(1);
  });
});
