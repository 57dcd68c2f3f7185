import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { apiProgramOf } from '../checkouts.js';
import type { Endpoint } from '../sides/side.js';

/** Starts a program of the endpoint's checkout. `violations` resolves at its end, with its output if it has failed. */
export const startProgram = (
  { url, checkout }: Endpoint,
  name: 'check' | 'migrate',
  ...options: string[]
) => {
  const file = path.join(path.dirname(apiProgramOf(checkout)), `${name}.js`);
  const child = spawn(process.execPath, [file, ...options], { env: { DATABASE_URL: url } });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  let printed = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (printed += text));
  const violations = once(child, 'close').then(() => {
    process.off('exit', kill);
    return child.exitCode === 0
      ? []
      : [`spool ${name} ended (${child.exitCode ?? child.signalCode}): ${printed}`];
  });
  return { kill, violations, isRunning: () => child.exitCode === null && child.signalCode === null };
};

export const checkDatabase = async (endpoint: Endpoint) => {
  const startedAtMs = performance.now();
  const violations = await startProgram(endpoint, 'check').violations;
  const value = performance.now() - startedAtMs;
  return { readings: [{ metric: 'spool check', unit: 'ms', value } as const], violations };
};
