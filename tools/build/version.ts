import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/**
 * Kinds of file, each with the text in front of Spool's own version. A search for the number would also find other
 * packages, and sentences about an earlier release.
 */
const places: readonly (readonly [files: RegExp, before: RegExp])[] = [
  [
    /package(-lock)?\.json$/,
    /"name": "(?:spool|@spool\/[\w-]+|spool-[\w-]+)",\s+"version": "|"@spool\/[\w-]+": "/,
  ],
  [/pom\.xml$|\.md$/, /<groupId>dev\.spool<\/groupId>\s*<artifactId>[\w-]+<\/artifactId>\s*<version>/],
  [/\.md$/, /dist\/packages\/spool(?:[-_][a-z{,}]+)?-/],
  [/^sdks\/python\/pyproject\.toml$/, /^version = "/],
  [/^docker\/helm\/spool\/(Chart|values)\.yaml$/, /^(?:version: |appVersion: '| {2}tag: ')/],
];

const sourcesIn = (root: string, folder: string): string[] =>
  readdirSync(path.join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !/^(\..*|node_modules|dist|target|releases)$/.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? sourcesIn(root, `${folder}${entry.name}/`) : [folder + entry.name],
    );

/** @returns the new text of each file that has another version */
export function changesForVersion(root: string, version: string): Map<string, string> {
  const changes = new Map<string, string>();
  for (const file of sourcesIn(root, '')) {
    const befores = places.filter(([files]) => files.test(file)).map(([, before]) => before.source);
    if (befores.length === 0) continue;
    const text = readFileSync(path.join(root, file), 'utf8');
    const pattern = new RegExp(String.raw`(?<before>${befores.join('|')})\d+\.\d+\.\d+`, 'gm');
    const changed = text.replace(pattern, `$<before>${version}`);
    if (changed !== text) changes.set(file, changed);
  }
  return changes;
}
