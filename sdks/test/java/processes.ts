import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterEach } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';

/** Returns the function that starts a process, which is killed after its test. */
export const setUpProcesses = () => {
  const ends: (() => Promise<unknown>)[] = [];
  afterEach(() => Promise.all(ends.splice(0).map((end) => end())));
  return ([program, ...options]: readonly [string, ...string[]], variables: Record<string, string>) => {
    const child = spawn(program, options, { env: { PATH: process.env['PATH'], ...variables } });
    const closed = once(child, 'close');
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output += text));
    const end = async (signal: NodeJS.Signals = 'SIGKILL') => {
      child.kill(signal);
      await closed;
      return output;
    };
    ends.push(end);
    const untilTrue = (awaited: string, holds: () => Promise<boolean> | boolean) =>
      until(awaited, () => {
        if (child.exitCode !== null) throw new Error(`The process ended before ${awaited}.`);
        return holds();
      }).catch((error: unknown) => {
        throw new Error(`${String(error)}\n${output.slice(-6_000)}`);
      });
    return {
      end,
      /** Waits until the process ends by itself, and returns its output. */
      ended: () => closed.then(() => output),
      until: untilTrue,
      untilPrinted: (text: string) => untilTrue(text, () => output.includes(text)),
    };
  };
};
