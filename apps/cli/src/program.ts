import { readFileSync } from 'node:fs';
import { CommanderError } from 'commander';
import { addAudit, addKeys, addOperators } from './commands/access.js';
import { addCompletion } from './commands/completion.js';
import { addDead } from './commands/dead.js';
import { addEnqueue } from './commands/enqueue.js';
import { addForecast } from './commands/forecast.js';
import { addInstallation, addProblems, addWorkers } from './commands/installation.js';
import { addBulk, addOperations } from './commands/operations.js';
import { addProfiles } from './commands/profiles.js';
import { addQueues } from './commands/queues.js';
import { addSchedules } from './commands/schedules.js';
import { addTail } from './commands/tail.js';
import { addTasks } from './commands/tasks.js';
import { addThreads } from './commands/threads.js';
import { addWork } from './commands/work.js';
import { Program } from './context.js';
import { errorReportOf, exitCodes, ReportedError, type ErrorReport, type ExitCode } from './errors.js';
import { escapedJson, escapeText, Output, styled, type Terminal } from './terminal.js';

const helpFooter = `
Environment:
  SPOOL_URL       the address of Spool, instead of --url
  SPOOL_API_KEY   the API key, instead of --api-key-file
  SPOOL_PROFILE   a profile, instead of --profile
  NO_COLOR        no colours
  DATABASE_URL    the database, for check and migrate
In the directory of npm start, .data/first-credentials.json has the address and the key.
Times are in UTC.

Exit codes:
  ${exitCodes.done} done, ${exitCodes.refused} refused, ${exitCodes.usage} invalid usage, ${exitCodes.unreachable} no response, ${exitCodes.notAllowed} not allowed, ${exitCodes.interrupted} interrupted

Examples:
  spool queues
  spool enqueue orders '{"step":"charge"}' --thread customer-42
  spool tail orders
  spool dead restart --queue orders --error-type HTTP_503 --canary 5`;

const manifest = new URL('../package.json', import.meta.url);
const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { readonly version: string };

/** Whether the command line asks for JSON. An invalid one may not have been parsed as far as that option. */
const isJsonRequested = (given: readonly string[]): boolean => {
  const end = given.indexOf('--');
  return given.slice(0, end === -1 ? undefined : end).includes('--json');
};

const makeProgram = ({ terminal, isJson }: Output): Program => {
  const program = new Program(terminal)
    .description('Spool’s command line, for operators and scripts.')
    .version(version)
    .option('--url <url>', 'the address of Spool (default: that of npm start here, or http://127.0.0.1:3000)')
    .option('--api-key-file <file>', 'a file with the API key')
    .option('--profile <profile>', 'the address and the key of a profile')
    .option('--json', 'JSON for scripts instead of tables')
    .configureHelp({ showGlobalOptions: true })
    .showHelpAfterError('(see spool --help, or --help after any command)')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => void terminal.stdout.write(text),
      // With --json, printError prints the errors of the command line.
      writeErr: isJson ? () => undefined : (text) => void terminal.stderr.write(text),
    })
    .addHelpText('after', helpFooter);
  for (const add of [
    addQueues,
    addEnqueue,
    addWork,
    addTail,
    addTasks,
    addThreads,
    addForecast,
    addDead,
    addBulk,
    addOperations,
    addProblems,
    addSchedules,
    addWorkers,
    addKeys,
    addOperators,
    addAudit,
    addInstallation,
    addProfiles,
    addCompletion,
  ])
    add(program);
  return program;
};

const printErrorLines = ({ terminal: { stderr } }: Output, text: string): void => {
  for (const line of text.split('\n'))
    stderr.write(`${styled(stderr, 'red', 'spool:')} ${escapeText(line)}\n`);
};

const printJsonError = (
  { terminal: { stderr } }: Output,
  { message, code, requestId, errors = [] }: Omit<ErrorReport, 'exitCode'>,
): void => void stderr.write(`${escapedJson({ error: { message, code, requestId, errors } })}\n`);

/** Commander throws also for help and version, with exit code 0. It has printed all but the errors of --json. */
const printCommanderError = (output: Output, { exitCode, code, message }: CommanderError): ExitCode => {
  if (exitCode === 0) return exitCodes.done;
  const isHelp = code === 'commander.help';
  if (output.isJson)
    printJsonError(output, {
      message: isHelp ? 'A command is missing: see spool --help.' : message.replace(/^error: /, ''),
    });
  return exitCodes.usage;
};

/** Prints an error to standard error and returns the exit code. */
const printError = (output: Output, error: unknown): number => {
  const { signal } = output.terminal;
  if (error instanceof ReportedError) return error.exitCode;
  if (error instanceof CommanderError) return printCommanderError(output, error);
  if (signal.aborted && error === signal.reason) return exitCodes.interrupted;
  const report = errorReportOf(error);
  if (report === null) {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    if (output.isJson) printJsonError(output, { message: text });
    else printErrorLines(output, text);
    return exitCodes.refused;
  }
  const { message, exitCode, code, requestId, errors = [] } = report;
  if (output.isJson) {
    printJsonError(output, report);
    return exitCode;
  }
  printErrorLines(output, message);
  for (const issue of errors) printErrorLines(output, `  ${issue.path}: ${issue.message}`);
  const request = requestId === undefined || requestId === null ? '' : `, request ${requestId}`;
  if (code !== undefined) printErrorLines(output, `  (${code}${request})`);
  return exitCode;
};

/** Runs a command line, prints its result or its error, and returns the exit code. */
export const runProgram = async (given: readonly string[], terminal: Terminal): Promise<number> => {
  const output = new Output(terminal, isJsonRequested(given));
  try {
    await makeProgram(output).parseAsync(given, { from: 'user' });
    return exitCodes.done;
  } catch (error) {
    return printError(output, error);
  }
};
