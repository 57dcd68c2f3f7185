/** Prints the changelog's section for a tag, as the text of a release: `release-notes.ts v1.2.3 <repository's URL>`. */
import { readFileSync } from 'node:fs';

const read = (file: string) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');
const [tag = '', repositoryUrl = ''] = process.argv.slice(2);
const { version } = JSON.parse(read('package.json')) as { version: string };
const section = read('CHANGELOG.md')
  .split(/^## /m)
  .find((text) => text.startsWith(`${version} `));

if (tag !== `v${version}` || section === undefined) {
  console.error(
    `The tag must be v${version}, as in package.json, and CHANGELOG.md must have a section for it.`,
  );
  process.exit(1);
}
// The page of a release is not in the repository, so its links must be absolute.
const linked = section.replaceAll(
  /\]\((?![a-z]+:)(?<anchor>#)?/g,
  (_, anchor: string | undefined) =>
    `](${repositoryUrl}/blob/${tag}/${anchor === undefined ? '' : 'CHANGELOG.md#'}`,
);
console.log(linked.slice(linked.indexOf('\n')).trim());
