/** Finds the programs that read the chart, the Compose files and the workflow. None needs a cluster or a Docker engine. */
import { spawnSync } from 'node:child_process';

export type DeploymentProgram = 'helm' | 'compose' | 'workflow';

const programs = {
  helm: { title: 'Helm', variable: 'SPOOL_TEST_HELM', commands: [['helm']] },
  compose: {
    title: 'Docker Compose',
    variable: 'SPOOL_TEST_COMPOSE',
    commands: [['docker-compose'], ['docker', 'compose']],
  },
  workflow: { title: 'actionlint', variable: 'SPOOL_TEST_ACTIONLINT', commands: [['actionlint']] },
};

const names: DeploymentProgram[] = ['helm', 'compose', 'workflow'];

/** Helm 2, Compose 1 and podman-compose answer to the same names, and lack options that the tests use. */
function isSuitable(name: DeploymentProgram, [program = '', ...options]: string[]) {
  if (name === 'workflow') return spawnSync(program, ['-version']).status === 0;
  const { status, stdout } = spawnSync(program, [...options, 'version'], { encoding: 'utf8' });
  return status === 0 && /^(version\.BuildInfo|Docker Compose version)/.test(stdout);
}

/** The program and its first options; undefined when it is not installed. Throws when its variable names a wrong one. */
export function findCommand(name: DeploymentProgram): string[] | undefined {
  const { title, variable, commands } = programs[name];
  const given = process.env[variable] ?? '';
  if (given === '') return commands.find((command) => isSuitable(name, command));
  if (isSuitable(name, [given])) return [given];
  throw new Error(`${variable} does not name a working ${title}: ${given}`);
}

export const findDeploymentPrograms = () => names.filter((name) => findCommand(name) !== undefined);

/** A line for each program: whether the run covers it, and otherwise how to cover it. */
export const describeDeploymentCoverage = (found: DeploymentProgram[]) =>
  names
    .map((name) => {
      const { title, variable } = programs[name];
      return found.includes(name)
        ? `Covered: ${title}.`
        : `Not covered: ${title} was not found; ${variable} names the program.`;
    })
    .join('\n');
