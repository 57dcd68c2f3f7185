import { cp } from 'node:fs/promises';
import path from 'node:path';
import { inRepository } from '@spool/test-bed/support/manual.js';

/** Copies a folder of the repository as a fresh clone has it, without anything built. */
export const copySources = (folder: string, clone: string): Promise<void> =>
  cp(inRepository(folder), path.join(clone, folder), {
    recursive: true,
    filter: (file) => !/^(target|dist|__pycache__|\.venv|\.\w+_cache)$/.test(path.basename(file)),
  });
