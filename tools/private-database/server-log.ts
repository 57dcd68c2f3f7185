import { readFileSync } from 'node:fs';
import { socketAdvice } from './server-socket.ts';

const shownLines = 4;

const remedies: readonly (readonly [RegExp, string])[] = [
  [/Bind on unix socket: Operation not (supported|permitted)/i, socketAdvice],
  [/No space left|Disk (is )?full|error(no)?:? 28\b/i, 'The disk is full.'],
  [
    /Permission denied|error(no)?:? 13\b/i,
    'The server may not use this folder. It may belong to another user, or AppArmor or SELinux may confine the server.',
  ],
  [/Cannot allocate memory|Out of memory/i, 'The machine has too little memory.'],
  [/Unable to lock|Can't lock/i, 'Another server uses this data.'],
  [
    /Cannot (up|down)grade|downgrade is|Invalid MySQL server (up|down)grade|Unsupported redo log/i,
    'Another version of the server wrote this data.',
  ],
];

/**
 * Why a server failed: its first errors, and their usual meaning. The last lines of a log only describe the shutdown.
 *
 * @param fromByte where the lines of the failed start begin
 */
export function causeInLog(logFile: string, fromByte = 0) {
  const lines = readFileSync(logFile).subarray(fromByte).toString('utf8').trim().split('\n');
  const errors = lines.filter((line) => /\berror\b|errcode/i.test(line) && !line.includes('[Note]'));
  const shown = (errors.length > 0 ? errors.slice(0, shownLines) : lines.slice(-shownLines)).join('\n');
  const [, remedy] = remedies.find(([sign]) => sign.test(errors.join('\n'))) ?? [];
  return `${remedy === undefined ? '' : `${remedy} `}${logFile} says:\n${shown}`;
}
