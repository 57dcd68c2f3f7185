/** Runs the programs of the image's test. */
import { execFile, spawn } from 'node:child_process';

export type Command = readonly [string, ...string[]];

/** @returns the standard output; an error has all output */
export const outputOf = ([program, ...options]: Command, signal?: AbortSignal): Promise<string> =>
  new Promise((resolve, reject) => {
    const child = execFile(program, options, { signal, maxBuffer: Infinity }, (error, output) => {
      if (error === null) resolve(output.trim());
      else if (error.code === 'ENOENT')
        reject(new Error(`This test needs ${program}. Install it, and put it on PATH.`));
      else reject(new Error(`${output}\n${error.message}`, { cause: error }));
    });
    child.stdin?.end();
  });

/** @param command a program that runs until it is stopped */
export function startInBackground([program, ...options]: Command) {
  const child = spawn(program, options, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  const exitCode = new Promise<number | null>((resolve) => child.once('close', resolve));
  return { exitCode, output: () => output, hasEnded: () => (child.exitCode ?? child.signalCode) !== null };
}
