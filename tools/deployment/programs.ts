/** Finds the programs that read the chart, the Compose files and the workflow. None needs a cluster or a Docker engine. */
import { spawnSync } from 'node:child_process';

/** @typedef {import('./programs.d.mts').DeploymentProgram} DeploymentProgram */

const programs = {
  helm: { title: 'Helm', variable: 'SPOOL_TEST_HELM', commands: [['helm']] },
  compose: {
    title: 'Docker Compose',
    variable: 'SPOOL_TEST_COMPOSE',
    commands: [['docker-compose'], ['docker', 'compose']],
  },
  workflow: { title: 'actionlint', variable: 'SPOOL_TEST_ACTIONLINT', commands: [['actionlint']] },
};

/** @type {DeploymentProgram[]} */
const names = ['helm', 'compose', 'workflow'];

/**
 * Helm 2, Compose 1 and podman-compose answer to the same names, and lack options that the tests use.
 *
 * @param {DeploymentProgram} name
 * @param {string[]} command
 */
function isSuitable(name, [program = '', ...options]) {
  if (name === 'workflow') return spawnSync(program, ['-version']).status === 0;
  const { status, stdout } = spawnSync(program, [...options, 'version'], { encoding: 'utf8' });
  return status === 0 && /^(version\.BuildInfo|Docker Compose version)/.test(stdout);
}

/**
 * @param {DeploymentProgram} name
 * @returns {string[] | undefined}
 */
export function findCommand(name) {
  const { title, variable, commands } = programs[name];
  const given = process.env[variable] ?? '';
  if (given === '') return commands.find((command) => isSuitable(name, command));
  if (isSuitable(name, [given])) return [given];
  throw new Error(`${variable} does not name a working ${title}: ${given}`);
}

export const findDeploymentPrograms = () => names.filter((name) => findCommand(name) !== undefined);

/** @param {DeploymentProgram[]} found */
export const describeDeploymentCoverage = (found) =>
  names
    .map((name) => {
      const { title, variable } = programs[name];
      return found.includes(name)
        ? `Covered: ${title}.`
        : `Not covered: ${title} was not found; ${variable} names the program.`;
    })
    .join('\n');
