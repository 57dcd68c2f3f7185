import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const histories = fileURLToPath(new URL('../.data/histories', import.meta.url));

const withCollections = (_key: string, value: unknown): unknown =>
  value instanceof Map || value instanceof Set ? [...value] : value;

const fileNameOf = (name: string): string => name.replaceAll(/[^\w.]+/g, '-').slice(0, 120);

/**
 * Writes each list of records as a file with a line of JSON per record, and returns their folder. A seed repeats the
 * choices of a stage but not its timing, so these files may be the only evidence of a failure.
 */
export const writeHistory = async (
  name: string,
  records: ReadonlyMap<string, readonly unknown[]>,
  parent = histories,
): Promise<string> => {
  const folder = path.join(parent, fileNameOf(name));
  await mkdir(folder, { recursive: true });
  for (const [title, list] of records) {
    const lines = list.map((record) => `${JSON.stringify(record, withCollections)}\n`);
    await writeFile(path.join(folder, `${fileNameOf(title)}.jsonl`), lines);
  }
  return folder;
};
