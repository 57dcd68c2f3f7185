/**
 * Finds the package manager that started this process, and notices its end. npm passes SIGTERM on only to the shell that
 * runs its command. Dash then ends without passing it on, and the command would run for ever.
 */
import { describeProcess, identifyProcess, isStillAlive } from '../system/process-identity.ts';

interface Ancestor {
  pid: number;
  command: string;
}

const watchIntervalMs = 200;

/** npm sets its title to `npm run start`. The others show as `node /path/yarn.js start`, or as a binary. */
const packageManager =
  /^(?:(?:\S*\/)?node(?:js)? (?:-\S+ )*(?:\/.*\/|\S*\/)?|\S*\/)?(?:npm|npx|pnpm|pnpx|yarn|yarnpkg)(?:-cli|-[\d.]+)?(?:\.[cm]?js)?(?: |$)/;
const shellCommand = /^(?:\S*\/)?(?:ba|da|a|k|z)?sh -c /;
/** `&`, but not `&&` or `2>&1`. */
const background = /(?<![&>])&(?![&>])|\b(?:nohup|setsid)\b/;

/**
 * The ancestors whose end stops a command: package managers, and the shells in which they run it in the foreground. Any
 * other ancestor is a supervisor or a user's shell, which a command may outlive. The environment cannot tell them apart,
 * because every descendant inherits npm's variables.
 *
 * @param ancestors the parent first
 */
export function startersAmong(ancestors: Iterable<Ancestor>): number[] {
  const chain: number[] = [];
  let starters = 0;
  for (const { pid, command } of ancestors) {
    const isManager = packageManager.test(command);
    if (!isManager && (!shellCommand.test(command) || background.test(command))) break;
    chain.push(pid);
    if (isManager) starters = chain.length;
  }
  return chain.slice(0, starters);
}

function* readAncestors(): Generator<Ancestor> {
  for (let pid = process.ppid; pid > 0;) {
    const found = describeProcess(pid);
    if (found === undefined) return;
    yield { pid, command: found.command };
    pid = found.parent;
  }
}

/** Calls back once, when the package manager that started this process has ended. It does not keep the process alive. */
export function whenStarterEnds(onEnd: () => void) {
  if (process.env['npm_config_user_agent'] === undefined) return;
  const starters = startersAmong(readAncestors()).map((pid) => identifyProcess(pid));
  if (starters.length === 0) return;
  const timer = setInterval(() => {
    if (starters.every((identity) => identity !== undefined && isStillAlive(identity))) return;
    clearInterval(timer);
    onEnd();
  }, watchIntervalMs).unref();
}
