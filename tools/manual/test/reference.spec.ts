// @builds @spool/contracts
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import {
  cause,
  healthProblemKind,
  ineligibility,
  nextStep,
  operationFailureCode,
  problemCode,
  type Route,
  routes,
} from '@spool/contracts';
import { inRepository, runShell } from '@spool/test-bed/support/manual.js';

const read = (file: string): string => readFileSync(inRepository(file), 'utf8');

/** The rows of a page's tables that begin with a name in backticks, as cells. */
const rowsIn = (text: string): string[][] =>
  (text.match(/^\| `.*/gm) ?? []).map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll('`', '')),
  );

const namesUnder = (heading: string): Set<string | undefined> => {
  const section = read('docs/reference/rest.md')
    .split(/^#+ /m)
    .find((text) => text.startsWith(`${heading}\n`));
  return new Set(rowsIn(section ?? '').map(([name]) => name));
};

describe('The generated tables of the reference', () => {
  it('are current: npm run docs:reference writes them', async () => {
    expect(
      await runShell('node tools/manual/reference-tables.mjs --check', { folder: inRepository('') }),
    ).toBe('');
  });
});

describe('docs/reference/rest.md', () => {
  it.each([
    ['Codes in a bulk operation', [...operationFailureCode.options, ...ineligibility.shape.code.options]],
    ['Why a task is not running', [...cause.shape.code.options, ...nextStep.shape.code.options]],
    ['Problems', healthProblemKind.options],
  ])('lists exactly the codes of the contracts under "%s"', (heading, codes) => {
    expect(namesUnder(heading)).toEqual(new Set(codes));
  });

  it('lists exactly the codes with which the service refuses items', () => {
    // The contract allows any code for an item, so only the files that build the refusals can say which ones occur.
    const sources = readdirSync(inRepository('apps/api/src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.spec)\.ts$/.test(file))
      .map((file) => read(`apps/api/src/${file}`))
      .filter((source) => source.includes("status: 'error'"))
      .join('')
      .replaceAll(/new SpoolError\(\s*'\w+'/g, '');
    const written = problemCode.options.filter((code) => new RegExp(`'${code}'|\\b${code}:`).test(sources));
    // A completion passes on the errors of its follow-ups (F3).
    const passedOn = ['forbidden', 'queue_not_found', 'dedup_conflict'];
    expect(namesUnder('Codes of items')).toEqual(new Set([...written, ...passedOn]));
  });
});

describe('docs/reference/client.md', () => {
  const rows = rowsIn(read('docs/reference/client.md')).flatMap(([call = '', , , signatures = '']) =>
    (signatures.match(/\w+\.\w+(?=\()/g) ?? []).map((name) => ({ name, calls: [call] })),
  );
  const methods = new Map(
    Object.entries(new SpoolClient({ url: '' })).flatMap(([group, resource]) =>
      Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(resource)))
        .filter(([name]) => name !== 'constructor')
        .map(([name, { value }]) => [`${group}.${name}`, String(value)] as const),
    ),
  );
  const routesIn = (source: string): string[] =>
    Object.entries<Route>(routes)
      .filter(([name]) => new RegExp(`routes\\.${name}\\b`).test(source))
      .map(([, { method, path }]) => `${method} ${path.replaceAll(/:(\w+)/g, '{$1}')}`);

  it('lists each method of the client once', () => {
    expect(rows.map(({ name }) => name).toSorted()).toEqual([...methods.keys()].toSorted());
  });

  it('shows the route that each method calls', () => {
    const others = rows.filter(({ name, calls }) => {
      const called = routesIn(methods.get(name) ?? '');
      return !calls.every((call) => called.includes(call));
    });
    // These reach their routes through other functions.
    expect(others).toEqual([
      { name: 'tasks.enqueueAndWait', calls: routesIn('routes.enqueueTask') },
      { name: 'tasks.waitFor', calls: routesIn('routes.getTask') },
      { name: 'events.follow', calls: routesIn('routes.streamEvents') },
    ]);
  });
});
