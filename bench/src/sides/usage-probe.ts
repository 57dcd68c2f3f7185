/** Loaded into a command, whose processor time and peak memory it writes to the descriptor 3 at the exit. */
import { writeSync } from 'node:fs';

process.once('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  writeSync(3, `${(userCPUTime + systemCPUTime) / 1_000} ${maxRSS / 1_024}`);
});
