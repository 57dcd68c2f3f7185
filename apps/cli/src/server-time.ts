/** Times such as `now` and `+10m` count from the server's time, because the clock of this machine may be wrong. */
import { SpoolClient } from '@spool/client';
import { ServerClock } from '@spool/contracts';
import type { Command } from 'commander';

const timeoutMs = 5_000;

/** Returns a function that gives the server's time. Only its first call sends a request. */
export const serverTimeOf = (url: string, signal: AbortSignal): (() => Promise<number>) => {
  const clock = new ServerClock(() => performance.now(), Date.now());
  const observed: typeof fetch = (address, init) => clock.observe(() => fetch(address, init));
  let reading: Promise<unknown> | undefined;
  return async () => {
    // Without a response, the time of this machine applies. The command's own call reports what is wrong.
    reading ??= new SpoolClient({ url, retry: false, timeoutMs, fetch: observed }).health
      .live({ signal })
      .catch(() => signal.throwIfAborted());
    await reading;
    return clock.nowMs();
  };
};

/** An argument that depends on the server's time, which is not known yet while the command line is parsed. */
export class RelativeArgument {
  constructor(readonly textAt: (nowMs: number) => string) {}
}

const isRelative = (value: unknown): value is RelativeArgument => value instanceof RelativeArgument;

/**
 * Replaces each {@link RelativeArgument} among the options of a command by its text, and returns `values` with the same
 * replacement. All of them count from one instant.
 */
export const resolveRelative = async (
  command: Command,
  values: readonly unknown[],
  serverNowMs: () => Promise<number>,
): Promise<readonly unknown[]> => {
  const options = command.opts<Record<string, unknown>>();
  if (![...values, ...Object.values(options)].some(isRelative)) return values;
  const nowMs = await serverNowMs();
  for (const [name, value] of Object.entries(options))
    if (isRelative(value)) command.setOptionValue(name, value.textAt(nowMs));
  return values.map((value) => (isRelative(value) ? value.textAt(nowMs) : value));
};
