import { readFileSync } from 'node:fs';
import { CommanderError } from 'commander';
import { addAudit, addKeys, addOperators } from './commands/access.js';
import { addAlerts } from './commands/alerts.js';
import { addApply } from './commands/apply/apply.js';
import { addCompletion } from './commands/completion.js';
import { addDead } from './commands/dead-tasks/dead.js';
import { addEnqueue } from './commands/enqueue/enqueue.js';
import { addExport } from './commands/apply/export.js';
import { addForecast } from './commands/tasks/forecast.js';
import { addHealth, addProblems, addWorkers } from './commands/installation.js';
import { addJoins } from './commands/tasks/joins.js';
import { addBulk } from './commands/operations/bulk.js';
import { addOperations } from './commands/operations/operations.js';
import { addProfiles } from './commands/profiles.js';
import { addLimitKeys } from './commands/queues/limit-keys.js';
import { addQueues } from './commands/queues/queues.js';
import { addRelay } from './commands/relay.js';
import { addSchedules } from './commands/schedules/schedules.js';
import { addService } from './commands/service.js';
import { addTail } from './commands/tasks/tail.js';
import { addTasks } from './commands/tasks/tasks.js';
import { addThreads } from './commands/tasks/threads.js';
import { addWork } from './commands/work.js';
import { packageRoot, Program } from './context.js';
import { Ending } from './ending.js';
import {
  errorReportOf,
  exitCodes,
  ReportedError,
  usageError,
  type ErrorReport,
  type ExitCode,
} from './errors.js';
import { addOptionChecks } from './option-checks.js';
import { escapedJson, escapeText, Output, styled, type Surroundings } from './terminal.js';

const helpFooter = `
Environment:
  SPOOL_URL       the address of Spool, instead of --url
  SPOOL_API_KEY   the API key, instead of --api-key-file; SPOOL_API_KEY_FILE names its file
  SPOOL_PROFILE   a profile, instead of --profile
  NO_COLOR        no colours
  DATABASE_URL    the database of the server; without it, a private one in .data
In the folder of a server, .data/first-credentials.json has the address and the key.
Times are in UTC.

Exit codes:
  ${exitCodes.done} done, ${exitCodes.refused} refused, ${exitCodes.usage} invalid usage, ${exitCodes.unreachable} no response, ${exitCodes.notAllowed} not allowed, ${exitCodes.interrupted} interrupted

Examples:
  spool server
  spool queues
  spool enqueue orders '{"step":"charge"}' --thread customer-42
  spool tail orders
  spool dead restart --queue orders --error-type TimeoutError --canary 5`;

const manifest = new URL('package.json', packageRoot);
const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { readonly version: string };

/** Whether the command line asks for JSON. An invalid one may not have been parsed as far as that option. */
const isJsonRequested = (given: readonly string[]): boolean => {
  const end = given.indexOf('--');
  return given.slice(0, end === -1 ? undefined : end).includes('--json');
};

/** Commander lists the arguments if there are too many. One may be a secret whose option was forgotten. */
const withoutSurplus = (message: string): string =>
  message.replace(/^(error: too many arguments.*? but got \d+): .*\./s, '$1.');

const makeProgram = ({ terminal, isJson }: Output, given: readonly string[]): Program => {
  const program = new Program(terminal)
    .description('Spool’s command line, for operators and scripts.')
    // Commander would also find -V at the start of a value, such as that of --thread -Vx7.
    .version(version, given.includes('-V') ? '-V, --version' : '--version')
    .option(
      '--url <url>',
      'the address of Spool (default: the server that was started in this folder, or http://127.0.0.1:3000)',
    )
    .option('--api-key-file <file>', 'a file with the API key')
    .option('--profile <profile>', 'use the address and the key of this profile')
    .option('--env-file <file>', 'a file with settings (default: spool.env, if there is one)')
    .option('--json', 'JSON for scripts instead of tables')
    .configureHelp({ showGlobalOptions: true })
    .showHelpAfterError('(see spool --help, or --help after any command)')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => void terminal.ending.write(text),
      outputError: (text, write) => write(withoutSurplus(text)),
      // With --json, printError prints the errors of the command line.
      writeErr: isJson ? () => undefined : (text) => void terminal.stderr.write(text),
    })
    .addHelpText('after', helpFooter);
  for (const add of [
    addQueues,
    addLimitKeys,
    addEnqueue,
    addWork,
    addRelay,
    addTail,
    addTasks,
    addThreads,
    addJoins,
    addForecast,
    addDead,
    addBulk,
    addOperations,
    addProblems,
    addAlerts,
    addSchedules,
    addApply,
    addExport,
    addWorkers,
    addKeys,
    addOperators,
    addAudit,
    addHealth,
    addService,
    addProfiles,
    addCompletion,
  ])
    add(program);
  addOptionChecks(program, given);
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

/** Commander has printed all but the errors of --json. */
const printCommanderError = (output: Output, { code, message }: CommanderError): ExitCode => {
  const isHelp = code === 'commander.help';
  if (output.isJson)
    printJsonError(output, {
      message: isHelp
        ? 'A command is missing: see spool --help.'
        : withoutSurplus(message).replace(/^error: /, ''),
    });
  return exitCodes.usage;
};

/** Prints an error to standard error and returns the exit code. */
const printError = (output: Output, error: unknown): number => {
  const { signal } = output.terminal;
  if (error instanceof ReportedError) return error.exitCode;
  if (error instanceof CommanderError) return printCommanderError(output, error);
  const isInterrupted = signal.aborted && error === signal.reason;
  const report: ErrorReport | null = isInterrupted
    ? { message: 'Interrupted.', exitCode: exitCodes.interrupted }
    : errorReportOf(error);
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
  // The message of a problem repeats its first issue.
  const only =
    errors.length === 1 ? errors.find((issue) => message === `${issue.path} ${issue.message}`) : undefined;
  printErrorLines(output, only === undefined ? message : `${only.path}: ${only.message}`);
  if (only === undefined)
    for (const issue of errors) printErrorLines(output, `  ${issue.path}: ${issue.message}`);
  const request = requestId === undefined || requestId === null ? '' : `, request ${requestId}`;
  if (code !== undefined && (code !== 'unexpected_answer' || request !== ''))
    printErrorLines(output, `  (${code}${request})`);
  return exitCode;
};

const runCommand = async (output: Output, given: readonly string[]): Promise<void> => {
  // Node has already replaced the invalid bytes of an argument with this character.
  const invalid = given.find((text) => text.includes('\ufffd'));
  if (invalid !== undefined) throw usageError(`The argument ${invalid} is not UTF-8, so save it as UTF-8.`);
  try {
    await makeProgram(output, given).parseAsync(given, { from: 'user' });
  } catch (error) {
    // Commander throws also for help and version.
    if (!(error instanceof CommanderError) || error.exitCode !== 0) throw error;
  }
  await output.terminal.ending.checkOutput();
};

/** Runs a command line, prints its result or its error, and returns the exit code. */
export const runProgram = async (given: readonly string[], surroundings: Surroundings): Promise<number> => {
  const ending = new Ending(surroundings.stdout);
  // Without standard error, the exit code still reports the outcome.
  surroundings.stderr.on('error', () => undefined);
  const output = new Output(Object.assign(surroundings, { ending }), isJsonRequested(given));
  try {
    await Promise.race([runCommand(output, given), ending.rejectAt(surroundings.secondSignal)]);
    return exitCodes.done;
  } catch (error) {
    return printError(output, error);
  }
};
