import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const inRepository = (file: string): string =>
  fileURLToPath(new URL(`../../../${file}`, import.meta.url));

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

export const codeBlocksOf = (page: string): CodeBlock[] =>
  [...readFileSync(inRepository(page), 'utf8').matchAll(/^```(\w+)\n(.*?)^```$/gms)].map(
    ([, language = '', code = '']) => ({ language, code }),
  );

/** The blocks of one language, as one program. */
export const codeOf = (page: string, language: string): string =>
  codeBlocksOf(page)
    .filter((block) => block.language === language)
    .map(({ code }) => code)
    .join('\n');

interface ShellOptions {
  readonly folder: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** Presses Ctrl-C when the output has so many lines. */
  readonly interruptAfterLines?: number;
}

const timeoutMs = 90_000;

/** Runs a script in bash and returns its output. Rejects unless it exits with 0. */
export const runShell = async (script: string, options: ShellOptions): Promise<string> => {
  const { folder, environment, interruptAfterLines = Number.POSITIVE_INFINITY } = options;
  const shell = spawn('bash', ['-e', '-c', script], {
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, npm_config_update_notifier: 'false', ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
    // A terminal signals the whole process group.
    detached: true,
  });
  const signalGroup = (signal: NodeJS.Signals) => shell.pid !== undefined && process.kill(-shell.pid, signal);
  const timer = setTimeout(() => signalGroup('SIGKILL'), timeoutMs);
  let output = '';
  let errors = '';
  let isInterrupted = false;
  shell.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (!isInterrupted && output.split('\n').length > interruptAfterLines)
      isInterrupted = signalGroup('SIGINT');
  });
  const [code, signal] = await once(shell, 'close').finally(() => clearTimeout(timer));
  if (code !== 0) throw new Error(`${script}\nended with ${code ?? signal}:\n${output}${errors}`);
  return output;
};

/** The blocks of one language on a page of `docs/running`. */
export const blocksOf = (page: string, language: string): string[] =>
  codeBlocksOf(`docs/running/${page}`)
    .filter((block) => block.language === language)
    .map(({ code }) => code);

/** The only block of a language that contains a text. */
export const blockWith = (page: string, language: string, text: string): string => {
  const [block, ...others] = blocksOf(page, language).filter((code) => code.includes(text));
  if (block === undefined || others.length > 0)
    throw new Error(`${page} has not exactly one block with ${text}.`);
  return block;
};
