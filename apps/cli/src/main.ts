import { exitCodes } from './errors.js';
import { runProgram } from './program.js';

// A reader that closes the pipe, such as head, is no error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  process.exit(error.code === 'EPIPE' ? exitCodes.done : exitCodes.refused);
});

// The first Ctrl-C fires the signal, and the command ends by itself. The second one ends the program.
const interruption = new AbortController();
for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.on(name, () => {
    if (interruption.signal.aborted) process.exit(exitCodes.interrupted);
    interruption.abort(new Error('Interrupted.'));
  });
}

process.exitCode = await runProgram(process.argv.slice(2), {
  // Node opens standard input at its first use, and few commands read it.
  get stdin() {
    return process.stdin;
  },
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  signal: interruption.signal,
});
