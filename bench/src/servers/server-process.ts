import { spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const startTimeoutMs = 30_000;
const pollMs = 20;

const acceptsConnections = async (port: number): Promise<boolean> => {
  const socket = connect({ port, host: '127.0.0.1' });
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
};

/** Starts a server and waits until it accepts connections. Throws when it ends or takes longer than 30 s. */
export const startServer = async (
  [program = '', ...options]: readonly string[],
  port: number,
  spawnOptions: SpawnOptions = {},
  stopSignal: NodeJS.Signals = 'SIGTERM',
) => {
  const child = spawn(program, options, { ...spawnOptions, stdio: 'ignore' });
  let failure: Error | undefined;
  child.once('error', (error) => (failure = error));
  child.once('exit', (code) => (failure ??= new Error(`${program} ended (${code}).`)));
  const deadlineMs = performance.now() + startTimeoutMs;
  while (!(await acceptsConnections(port))) {
    if (failure !== undefined) throw failure;
    if (performance.now() > deadlineMs) throw new Error(`${program} does not accept connections.`);
    await pause(pollMs);
  }
  const stop = async (): Promise<void> => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const exit = once(child, 'exit');
    child.kill(stopSignal);
    await exit;
  };
  if (child.pid === undefined) throw new Error(`${program} has no process.`);
  return { port, processId: child.pid, stop };
};
