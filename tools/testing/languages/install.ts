/** Installs the generators, and the libraries of the examples, in the versions that their files pin. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runVisibly, withExclusiveLock } from '../../system/processes.ts';

const openApiGenerator = 'org.openapitools:openapi-generator-cli:7.27.0';
const advice = 'It needs Python 3.15 with venv, Go 1.27, a JDK 25 and Maven 3.10, or later ones.';
const pinningFiles = [
  'tools/testing/languages/install.ts',
  'tools/testing/languages/python/requirements.txt',
  'tools/testing/languages/go/go.sum',
  'examples/python/requirements.txt',
  'examples/java/pom.xml',
];

/**
 * @param folder where the programs go
 * @returns the steps of each language
 */
function stepsInto(folder: string): [cwd: string, program: string, ...options: string[]][][] {
  const requirements = [
    '-r',
    'tools/testing/languages/python/requirements.txt',
    '-r',
    'examples/python/requirements.txt',
  ];
  const copy = [
    'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy',
    `-Dartifact=${openApiGenerator}`,
  ];
  return [
    [
      ['.', 'python3', '-m', 'venv', path.join(folder, 'python')],
      ['.', path.join(folder, 'python', 'bin', 'pip'), 'install', '-q', '--no-compile', ...requirements],
    ],
    [['tools/testing/languages/go', 'go', 'build', '-o', `${folder}/`, 'tool']],
    [
      ['examples/java', 'mvn', '-B', '-q'],
      ['.', 'mvn', '-B', '-q', ...copy, `-DoutputDirectory=${folder}`, '-Dmdep.stripVersion'],
    ],
  ];
}

/** @param root the repository */
export async function prepareLanguages(root: string, { signal }: { signal: AbortSignal }) {
  const folder = path.join(root, 'tools', 'testing', 'languages', 'dist');
  const hash = createHash('sha256').update(root);
  for (const file of pinningFiles) hash.update(readFileSync(path.join(root, file)));
  const stamp = path.join(folder, hash.digest('hex'));
  const install = async () => {
    if (existsSync(stamp) && existsSync(path.join(root, 'examples', 'java', 'dist'))) return;
    console.log('Installing the generators and libraries of Python, Go and Java');
    rmSync(folder, { recursive: true, force: true });
    const failures = await Promise.all(
      stepsInto(folder).map(async (steps) => {
        for (const [cwd, program, ...options] of steps)
          if ((await runVisibly(program, options, { cwd: path.join(root, cwd), signal })) !== 0)
            return [program];
        return [];
      }),
    );
    if (failures.flat().length > 0)
      throw new Error(`The installation failed in ${failures.flat().join(', ')}. ${advice}`);
    writeFileSync(stamp, '');
  };
  await withExclusiveLock(path.join(root, 'node_modules', '.cache', 'languages.lock'), install, { signal });
}
