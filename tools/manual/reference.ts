/**
 * `npm run docs:reference`: writes the generated parts of docs/reference from the contracts, the service, the
 * client and the command line. A part stands between `<!-- name -->` and `<!-- /name -->`. With `--check`, it writes
 * nothing, and prints the pages that are not current.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { problemStatus } from '@spool/contracts';
import { importFromService } from '../build/built-service.ts';
import { commandPage } from './command-page.ts';
import { queueSettingsTable, taskFieldTables } from './field-tables.ts';
import { withCurrentLimits } from './limit-numbers.ts';
import { code, markdownTable } from './markdown.ts';
import { routeTables } from './route-tables.ts';

type DeclaredMetrics = Record<string, { type: string; labels: string[]; help: string }>;

const { settingsTable } = (await importFromService('config/settings-table.js')) as {
  settingsTable: () => string;
};
const { metricsOfInstallation, metricsOfReplica } = (await importFromService(
  'telemetry/declared-metrics.js',
)) as Record<'metricsOfInstallation' | 'metricsOfReplica', DeclaredMetrics>;

/** The meaning of a code is its doc comment. */
const errorTable = async () => {
  const source = await readFile(new URL('../../libs/contracts/src/problem.ts', import.meta.url), 'utf8');
  return markdownTable(
    ['code', 'status', 'meaning'],
    Object.entries(problemStatus).map(([name, status]) => {
      const [, comment] = new RegExp(String.raw`/\*\*((?:(?!\*/)[^])*)\*/\s+${name}:`).exec(source) ?? [];
      if (comment === undefined) throw new Error(`The code "${name}" needs a doc comment in problem.ts.`);
      return [code(name), String(status), comment.replaceAll(/\n +\*?/g, '').trim()];
    }),
  );
};

const metricTable = (metrics: DeclaredMetrics): string =>
  markdownTable(
    ['metric', 'type', 'labels', 'meaning'],
    Object.entries(metrics).map(([name, { type, labels, help }]) => [
      code(name),
      type,
      labels.map(code).join(', '),
      help,
    ]),
  );

const withParts =
  (parts: Record<string, string>): ((text: string) => string) =>
  (text) =>
    Object.entries(parts).reduce((page, [name, part]) => {
      const place = new RegExp(`(?<=<!-- ${name} -->\n)[^]*?(?=<!-- /${name} -->)`);
      if (!place.test(page)) throw new Error(`${page.split('\n')[0]} has no place for the part "${name}".`);
      return page.replace(place, () => `\n${part}\n\n`);
    }, text);

const commands = await commandPage();
const updates = {
  'client.md': withParts(routeTables()),
  'commands.md': () => commands,
  'limits.md': withCurrentLimits,
  'metrics-and-traces.md': withParts({
    installation: metricTable(metricsOfInstallation),
    replica: metricTable(metricsOfReplica),
  }),
  'queue-settings.md': withParts({ settings: queueSettingsTable() }),
  'rest.md': withParts({ errors: await errorTable() }),
  'settings.md': withParts({ settings: settingsTable() }),
  'task-fields.md': withParts(taskFieldTables()),
};

/** The formatter pads the cells of a table. */
const withoutPadding = (text: string): string => text.replaceAll(/ +/g, ' ').replaceAll(/-{3,}/g, '---');

for (const [page, update] of Object.entries(updates)) {
  const file = new URL(`../../docs/reference/${page}`, import.meta.url);
  const written = await readFile(file, 'utf8');
  const current = update(written);
  if (withoutPadding(current) === withoutPadding(written)) continue;
  process.stdout.write(`${page}\n`);
  if (!process.argv.includes('--check')) await writeFile(file, current);
}
