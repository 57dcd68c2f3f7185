// @slow It starts many programs.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { buildsOf, importsOf, pragmaOf } from '../testing/pragmas.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const inRoot = (file: string) => path.join(root, file);

const filesIn = (folder: string): string[] =>
  readdirSync(inRoot(folder), { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (!entry.isDirectory()) return /\.(tsx?|mjs)$/.test(file) ? [file] : [];
    return /^(node_modules|dist|\..*)$/.test(entry.name) ? [] : filesIn(file);
  });
const files = ['apps', 'bench', 'examples', 'libs', 'prove', 'sdks/conformance', 'tools'].flatMap(filesIn);
const specs = files.filter((file) => file.endsWith('.spec.ts'));

/** These need more than Node and a database, or take long, so `nx test` does not run them. */
const withOwnCommand =
  /^(apps\/api\/test\/(group|oceanbase|plans|size)|examples\/test\/languages|tools\/(deployment|package))\//;

interface Target {
  inputs?: string[];
  options: { command?: string };
  metadata?: { scriptContent: string };
}
let graph: {
  nodes: Record<string, { name: string; data: { root: string; targets: Record<string, Target> } }>;
  dependencies: Record<string, { target: string }[]>;
};

const askNx = (...words: string[]) => {
  const env = { PATH: process.env['PATH'], HOME: process.env['HOME'] };
  return JSON.parse(
    execFileSync(inRoot('node_modules/.bin/nx'), words, { cwd: root, env, encoding: 'utf8' }),
  );
};

beforeAll(() => {
  ({ graph } = askNx('graph', '--print'));
});

const projectOf = (file: string) =>
  Object.values(graph.nodes)
    .filter(({ data }) => file.startsWith(`${data.root}/`))
    .toSorted((left, right) => right.data.root.length - left.data.root.length)[0];

/** Whether `nx affected` selects the project of `file` after a change of `used`. */
const isAffected = (file: string, used: string): boolean => {
  const reached = new Set([projectOf(file).name]);
  for (const name of reached) for (const { target } of graph.dependencies[name]) reached.add(target);
  const { namedInputs } = JSON.parse(readFileSync(inRoot('nx.json'), 'utf8'));
  const { targets } = projectOf(file).data;
  const inputs = ((targets['test'] ?? targets['test-package'])?.inputs ?? []).filter(
    (input) => typeof input === 'string',
  );
  return (
    reached.has(projectOf(used)?.name) ||
    [...inputs, ...namedInputs.default, ...namedInputs.test].some((input) =>
      `{workspaceRoot}/${used}`.startsWith(input.replace(/\*.*/, '')),
    )
  );
};

/** What a file imports or starts, and the pages and deployment files that a test reads. */
const usesOf = (file: string): string[] => {
  const imported = importsOf(inRoot(file)).flatMap((name) => {
    if (name.startsWith('.')) return path.join(path.dirname(file), name).replace(/\.js$/, '.ts');
    const [, project, rest] = /^(@spool\/[a-z-]+)\/?(.*)/.exec(name) ?? [];
    return project === undefined ? [] : `${graph.nodes[project].data.root}/${rest}`;
  });
  const built = pragmaOf(inRoot(file), 'builds')?.split(' ') ?? [];
  const text = specs.includes(file) ? readFileSync(inRoot(file), 'utf8') : '';
  const read = text.match(/(?<=\((?:'|'[./]*\.\/))(?:docs|docker)\/[\w/.-]+/g) ?? [];
  return [...imported, ...built.map((project) => `${graph.nodes[project].data.root}/`), ...read];
};

describe('The graph of Nx', () => {
  it('has everything that a project uses', () => {
    const missing = files
      .filter((file) => !(specs.includes(file) && withOwnCommand.test(file)))
      .flatMap((file) =>
        usesOf(file)
          .filter((used) => !isAffected(file, used))
          .map((used) => `${file} uses ${used}: add a dependency or an input to ${projectOf(file).name}.`),
      );
    expect(missing).toEqual([]);
  });

  it('runs each test with its project', () => {
    const isRun = (file: string): boolean => {
      const target = projectOf(file).data.targets['test'];
      const command = target?.options.command ?? target?.metadata?.scriptContent ?? '';
      const [included = [], ignored = []] = (command.split('jest ')[1] ?? '')
        .split('--testPathIgnorePatterns')
        .map((folders) => folders.match(/\S+/g) ?? []);
      const has = (folder: string) => file.includes(folder);
      return included.some(has) && !ignored.some(has);
    };
    expect(specs.filter((file) => !withOwnCommand.test(file) && !isRun(file))).toEqual([]);
  });

  it('runs each test of sdks/test with exactly one project', () => {
    const patterns = Object.values(graph.nodes).flatMap(
      ({ data }) => data.targets['test']?.options.command?.split('test.ts sdks ')[1]?.split(' ') ?? [],
    );
    const sdkSpecs = filesIn('sdks/test').filter((file) => file.endsWith('.spec.ts'));
    expect(sdkSpecs.filter((file) => patterns.filter((one) => file.startsWith(one)).length !== 1)).toEqual(
      [],
    );
  });

  it('needs neither Java nor Python to build, lint and check types', () => {
    const targets = ['java', 'python'].map((name) => Object.keys(graph.nodes[name].data.targets));
    expect(targets).toEqual([['test'], ['test']]);
  });

  it.each([
    ['sdks/java/pom.xml', 'java', 'python'],
    ['sdks/python/src/spool/_worker.py', 'python', 'java'],
    ['sdks/conformance/src/suite.ts', 'conformance', 'api-tests'],
    ['apps/cli/src/program.ts', 'cli-tests', 'api-tests'],
    ['apps/admin/src/main.tsx', 'admin-tests', 'cli-tests'],
    ['libs/client/src/worker/worker.ts', 'client-tests', '@spool/api'],
    ['apps/api/src/main.ts', 'cli-tests', '@spool/cli'],
  ])('after a change of %s, selects %s and not %s @nightly', (changed, selected, unrelated) => {
    const affected = askNx('show', 'projects', '--affected', '-t', 'test', `--files=${changed}`, '--json');
    expect(affected).toContain(selected);
    expect(affected).not.toContain(unrelated);
  });
});

describe('A test', () => {
  it('that starts a built program has the comment `// @builds <project>`', () => {
    const startsProgram = /\b(startReplica|programOf)\(|(inRepository|new URL)\(['`][^'`]*\bdist\//;
    const starting = specs.map(inRoot).filter((file) => startsProgram.test(readFileSync(file, 'utf8')));
    expect(starting).not.toEqual([]);
    expect(starting.filter((file) => buildsOf([file]).length === 0)).toEqual([]);
  });

  it.each([
    ['apps/api/test/integration/queues/queues.spec.ts', []],
    ['apps/api/test/integration/database/crashes.spec.ts', ['@spool/api']],
    ['apps/admin/test/tasks.spec.ts', ['@spool/admin']],
  ])('%s builds only %j', (file, projects) => {
    expect(buildsOf([inRoot(file)])).toEqual(projects);
  });
});
