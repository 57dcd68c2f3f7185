import { fstatSync, writeFileSync } from 'node:fs';
import { Writable } from 'node:stream';
import { whenStarterEnds } from '@spool/launcher/starter';
import { exitCodes } from './errors.js';
import { runProgram } from './program.js';

/** npm and timeout pass on a signal that the process has also received as a member of their group. */
const sameSignalMs = 100;
/** The time for the last calls and the last message, after a second signal. */
const forcedExitMs = 3_000;

const interruption = new AbortController();
const forcedEnd = new AbortController();
let interruptedAtMs = 0;

const interrupt = (): void => {
  if (interruption.signal.aborted) return;
  interruptedAtMs = performance.now();
  interruption.abort(new Error('Interrupted.'));
};

const force = (): void => {
  interrupt();
  forcedEnd.abort();
  setTimeout(() => process.exit(exitCodes.interrupted), forcedExitMs);
};

for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.on(name, () => {
    if (!interruption.signal.aborted) interrupt();
    else if (performance.now() - interruptedAtMs > sameSignalMs) force();
  });
}
// A terminal that closes sends more than one.
process.on('SIGHUP', interrupt);
process.on('SIGQUIT', force);
whenStarterEnds(interrupt);

/** Node's own stream reports no error when only a part of a text fits on the disk. */
const fileOutput = (descriptor: number): Writable =>
  new Writable({
    write(chunk: Buffer, _encoding, done) {
      try {
        writeFileSync(descriptor, chunk);
        done();
      } catch (error) {
        done(error as Error);
      }
    },
  });

process.exitCode = await runProgram(process.argv.slice(2), {
  // Node opens standard input at its first use, and few commands read it.
  get stdin() {
    return process.stdin;
  },
  stdout: fstatSync(1).isFile() ? fileOutput(1) : process.stdout,
  stderr: process.stderr,
  environment: process.env,
  signal: interruption.signal,
  secondSignal: forcedEnd.signal,
});
if (forcedEnd.signal.aborted) process.stderr.write('', () => process.exit());
