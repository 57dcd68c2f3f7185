export type DeploymentProgram = 'helm' | 'compose' | 'workflow';

/** The program and its first options; undefined when it is not installed. Throws when its variable names a wrong one. */
export function findCommand(name: DeploymentProgram): string[] | undefined;

export function findDeploymentPrograms(): DeploymentProgram[];

/** A line for each program: whether the run covers it, and otherwise how to cover it. */
export function describeDeploymentCoverage(found: DeploymentProgram[]): string;
