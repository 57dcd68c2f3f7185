/**
 * A backup file consists of gzipped lines of JSON. The first line is the header. Each table follows as one line with
 * its columns, and then one line per row. The last line marks the end, so that a truncated file is noticed.
 */
import { createReadStream, createWriteStream } from 'node:fs';
import { pipeline as connect, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { z } from 'zod';

export const backupFormat = 'spool-backup-1';

const head = z.object({
  format: z.literal(backupFormat),
  createdAt: z.string(),
  migrations: z.array(z.string()),
  /** The AUTO_INCREMENT of each table that has one. */
  nextIds: z.record(z.string(), z.string().regex(/^\d+$/)),
});
export type BackupHead = z.infer<typeof head>;

const table = z.object({
  table: z.string(),
  columns: z.array(z.object({ name: z.string(), isBinary: z.boolean() })),
});
export type BackupTable = z.infer<typeof table>;

/** Each value is the text that the server returns, or base64 for a binary column. */
const row = z.array(z.string().nullable());
export type BackupRow = z.infer<typeof row>;

const line = z.union([row, table, head]);
export type BackupLine = z.infer<typeof line>;

const lastLine = '"end"';

async function* textOf(lines: AsyncIterable<BackupLine>): AsyncGenerator<string> {
  for await (const value of lines) yield `${JSON.stringify(value)}\n`;
  yield `${lastLine}\n`;
}

/** Writes a new file that only its owner can read, and waits until it is on the disk. */
export const writeBackupFile = (file: string, lines: AsyncIterable<BackupLine>): Promise<void> =>
  pipeline(
    Readable.from(textOf(lines), { objectMode: false }),
    createGzip(),
    createWriteStream(file, { flags: 'wx', mode: 0o600, flush: true }),
  );

/** Splits the file at line feeds. `readline` would also split at U+2028, which JSON does not escape. */
async function* textLinesOf(file: string): AsyncGenerator<string> {
  // The callback can ignore errors, because the loop below throws the error of either stream.
  const text = connect(createReadStream(file), createGunzip(), () => undefined).setEncoding('utf8');
  let rest = '';
  for await (const chunk of text) {
    const [first = '', ...others] = String(chunk).split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    yield* lines;
  }
}

/**
 * Yields the lines of a backup file, and throws if the file is damaged. Some damage, such as a missing end, is found
 * only after all lines have been yielded.
 */
export async function* readBackupFile(file: string): AsyncGenerator<BackupLine> {
  let hasEnded = false;
  for await (const text of textLinesOf(file)) {
    if (hasEnded) throw new Error('It has data after its last line.');
    hasEnded = text === lastLine;
    if (hasEnded) continue;
    const parsed = line.safeParse(JSON.parse(text));
    if (!parsed.success) throw new Error('It has a line that this version does not know.');
    yield parsed.data;
  }
  if (!hasEnded) throw new Error('Its end is missing.');
}

/** Reads the whole file and returns its header. If the backup is incomplete, the error names the file. */
export const verifyBackupFile = async (file: string): Promise<BackupHead> => {
  try {
    let first: BackupLine | undefined;
    for await (const value of readBackupFile(file)) first ??= value;
    if (first !== undefined && 'format' in first) return first;
    throw new Error('Its header is missing.');
  } catch (cause) {
    // Hide a SyntaxError's message, because it quotes the input, which may contain a secret.
    const reason =
      cause instanceof Error && !(cause instanceof SyntaxError) ? cause.message : 'It is not JSON.';
    throw new Error(`${file} is not a complete backup from spool backup. ${reason}`, { cause });
  }
};
