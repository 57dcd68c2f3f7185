/** Loaded into a replica. One message of the benchmark starts a CPU profile, and the next names the file for it. */
import { writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';

const session = new Session();
session.connect();

const respondTo = async (message: unknown): Promise<void> => {
  const file: unknown = Reflect.get(Object(message), 'file');
  if (message === 'profile') {
    await session.post('Profiler.enable');
    await session.post('Profiler.start');
  } else if (typeof file === 'string') {
    writeFileSync(file, JSON.stringify((await session.post('Profiler.stop')).profile));
  } else return;
  process.send?.('done');
};

process.on('message', (message) => void respondTo(message));
