/** Loaded into a command, whose processor time and peak memory it writes to the descriptor 3 at the exit. */
import { existsSync, readFileSync, writeSync } from 'node:fs';

const status = '/proc/self/status';

process.once('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  // On Linux, maxRSS begins at the size of the process that started the command.
  const ownPeak = existsSync(status) ? /^VmHWM:\s*(\d+)/m.exec(readFileSync(status, 'utf8'))?.[1] : undefined;
  writeSync(3, `${(userCPUTime + systemCPUTime) / 1_000} ${Number(ownPeak ?? maxRSS) / 1_024}`);
});
