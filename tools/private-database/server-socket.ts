/** The place of a database server's socket. Spool connects through TCP, but a server does not start without a socket. */
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { errorCode } from '../system/process-identity.ts';

/** The operating system limits a socket path to 104 to 108 bytes, with a closing zero. */
const maxPathBytes = 100;
const socketName = 'server.sock';
const folderPrefix = 'spool-socket-';

export const socketAdvice =
  'The database needs a folder that can hold a socket, and a Windows drive or a shared folder cannot. ' +
  'In WSL, clone Spool into the Linux home folder (~), or set SPOOL_DATA_DIR to a folder there.';

const isShortEnough = (directory: string) =>
  Buffer.byteLength(path.join(directory, socketName)) <= maxPathBytes;

/** The path of the server's socket: in the server's folder, or in a temporary folder when that path is too long. */
export function chooseSocketPath(directory: string) {
  if (isShortEnough(directory)) return path.join(directory, socketName);
  const short = Buffer.byteLength(tmpdir()) < maxPathBytes / 2 ? tmpdir() : '/tmp';
  return path.join(mkdtempSync(path.join(short, folderPrefix)), socketName);
}

/** @param socket a result of `chooseSocketPath` */
export function removeSocketFolder(socket: string) {
  const folder = path.dirname(socket);
  if (path.basename(folder).startsWith(folderPrefix)) rmSync(folder, { recursive: true, force: true });
}

/**
 * Binds a socket on the file system on which the server will bind its own, so that a user does not wait for the whole
 * build to learn that it fails.
 *
 * @param directory the server's folder, which need not exist yet
 * @returns the problem and what to do about it
 */
export async function findSocketProblem(directory: string): Promise<string | undefined> {
  if (!isShortEnough(directory)) return undefined;
  let folder = directory;
  while (!existsSync(folder)) folder = path.dirname(folder);
  const probe = createServer().listen(path.join(folder, `.${process.pid}`));
  try {
    await once(probe, 'listening');
    await once(probe.close(), 'close');
    return undefined;
  } catch (error) {
    // Any other error may be one of this probe alone, so the server has its own try.
    return errorCode(error) === 'ENOTSUP' ? `Spool cannot use ${directory}. ${socketAdvice}` : undefined;
  }
}
