import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import path from 'node:path';

/** The declarations of the packages, without comments and private members. */
export interface Declarations {
  /** The file of each entry point, such as `@spool/client/outbox`. */
  readonly entries: Readonly<Record<string, string>>;
  readonly files: Readonly<Record<string, string>>;
}

type Exports = Record<string, string | { readonly import?: string; readonly default?: string }>;

const entriesOf = (checkout: string): [name: string, file: string][] =>
  ['client', 'nestjs'].flatMap((library) => {
    const manifest = path.join(checkout, 'libs', library, 'package.json');
    if (!existsSync(manifest)) return [];
    const { exports } = JSON.parse(readFileSync(manifest, 'utf8')) as { exports: Exports };
    return Object.entries(exports).flatMap(([name, target]): [string, string][] =>
      typeof target === 'string'
        ? []
        : [
            [
              path.posix.join('@spool', library, name),
              path.posix.join(library, target.import ?? target.default ?? ''),
            ],
          ],
    );
  });

/** Reads the declarations that the entry points of a built checkout reach. */
export const readDeclarations = (checkout: string): Declarations => {
  const files: Record<string, string> = {};
  const entries = Object.fromEntries(entriesOf(checkout));
  const add = (script: string): void => {
    const file = script.replace(/\.js$/, '.d.ts');
    if (file in files) return;
    files[file] = '';
    files[file] = readFileSync(path.join(checkout, 'libs', file), 'utf8')
      .replaceAll(/^ *\/\*\*[^]*?\*\/|^ *(#private|private (?!constructor)).*|^\/\/#.*/gm, '')
      .replaceAll(/\n\s+/g, '\n')
      .replaceAll(/(?<=(?:from |import\()['"])(\.|@spool\/)[^'"]*/g, (specifier) => {
        const folder = path.posix.dirname(file);
        const target = specifier.startsWith('.')
          ? path.posix.join(folder, specifier)
          : (entries[specifier] ?? `${specifier.slice('@spool/'.length)}/dist/index.js`);
        add(target);
        return `./${path.posix.relative(folder, target)}`;
      });
  };
  for (const file of Object.values(entries)) add(file);
  return { entries, files };
};

/** A program that imports each released name, and whose errors name the breaks of an entry point. */
const checkOf = (released: Declarations, entry: string, currentFile: string): string => {
  const file = released.entries[entry] ?? '';
  const text = released.files[file.replace(/\.js$/, '.d.ts')] ?? '';
  const names = [...text.matchAll(/^export (?:type )?\{(.*?)\}|^export (?:declare )?\w+ (\w+)/gm)].flatMap(
    ([, list, name]) => (list ?? name ?? '').match(/\w+(?= *(,|$))/g) ?? [],
  );
  const everything = Object.values(released.files).join('\n');
  const gains = names
    .filter((name) => new RegExp(`^export (?:interface|type) ${name}(?: |<\\w+ = )`, 'm').test(everything))
    .filter(
      (name) => !new RegExp(`^export (?:interface|type) ${name}<\\w+(?:[>,]| extends)`, 'm').test(everything),
    )
    .map((name) => `\`.${name}\${Gains<released.${name}, current.${name}>}\``);
  const keys = names.map((name) => `'${name}'`);
  const values = [...keys, `Exclude<keyof typeof released, ${keys.join(' | ')}>`].map(
    (key) => `ExportBreaks<typeof released, typeof current, ${key}>`,
  );
  // The compiler limits the depth of a type, and a comparison of whole modules would exceed that limit.
  const checks = [...values, ...gains].map(
    (breaks, index) => `
    declare const breaks${index}: \`BREAK ${entry}\${${breaks}}\`;
    export const none${index}: [never] = [breaks${index}];`,
  );
  return `
    import type * as released from './released/${file}';
    import type * as current from './current/${currentFile}';
    import type { ExportBreaks, Gains } from './type-breaks.js';
    export type { ${names.join(', ')} } from './current/${currentFile}';
    ${checks.join('')}`;
};

const markInstances = (text: string): string =>
  text.replaceAll(/^(?:export )?declare (?:abstract )?class .*\{$/gm, '$&\nreadonly isInstance?: true;');

const compile = (folder: string): Promise<string> =>
  new Promise((resolve, reject) => {
    const compiler = path.join(repository, 'node_modules/typescript/bin/tsc');
    execFile(process.execPath, [compiler, '--pretty', 'false'], { cwd: folder }, (error, stdout) =>
      error !== null && stdout === '' ? reject(error) : resolve(stdout),
    );
  });

/** The removals and narrowings that the compiler finds between two sets of declarations. */
export const declarationBreaks = async (released: Declarations, current: Declarations): Promise<string[]> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'spool-declarations-'));
  const write = async (file: string, text: string): Promise<void> => {
    await mkdir(path.dirname(path.join(folder, file)), { recursive: true });
    await writeFile(path.join(folder, file), text);
  };
  try {
    for (const [side, { files }] of Object.entries({ released, current }))
      for (const [file, text] of Object.entries(files)) await write(`${side}/${file}`, markInstances(text));
    for (const [index, entry] of Object.keys(released.entries).entries())
      await write(`check-${index}.ts`, checkOf(released, entry, current.entries[entry] ?? entry));
    const compilerOptions = { noEmit: true, noErrorTruncation: true, types: ['node'], customConditions: [] };
    const base = path.join(repository, 'tsconfig.base.json');
    await write('tsconfig.json', JSON.stringify({ extends: base, compilerOptions, include: ['*.ts'] }));
    await write('package.json', '{"type":"module"}');
    await copyFile(new URL('type-breaks.ts', import.meta.url), path.join(folder, 'type-breaks.ts'));
    await symlink(path.join(repository, 'node_modules'), path.join(folder, 'node_modules'));
    const errors = (await compile(folder)).split('\n').filter((line) => /^\S/.test(line));
    return [...new Set(errors.flatMap((line) => line.match(/(?<="BREAK )[^"]*/g) ?? [line]))];
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};

/** The folder of this checkout. */
export const repository = fileURLToPath(new URL('../../../..', import.meta.url));
