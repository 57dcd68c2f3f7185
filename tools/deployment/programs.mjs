/** Finds the programs that read the chart and the Compose files. Neither needs a cluster or a Docker engine. */
import { spawnSync } from 'node:child_process';

/** @typedef {import('./programs.d.mts').DeploymentProgram} DeploymentProgram */

const programs = {
  helm: { title: 'Helm', variable: 'SPOOL_TEST_HELM', commands: [['helm']] },
  compose: {
    title: 'Docker Compose',
    variable: 'SPOOL_TEST_COMPOSE',
    commands: [['docker-compose'], ['docker', 'compose']],
  },
};

/** @type {DeploymentProgram[]} */
const names = ['helm', 'compose'];

/**
 * Helm 2, Compose 1 and podman-compose answer to the same names, and lack options that the tests use.
 *
 * @param {string[]} command
 */
function isSuitable([program = '', ...options]) {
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
  if (given === '') return commands.find(isSuitable);
  if (isSuitable([given])) return [given];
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
