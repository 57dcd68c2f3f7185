import type { RunResult } from './figures.js';
import { takeHeadlines } from './headlines.js';
import { type Reported, type ReportHeader, runText, sectionOf } from './report.js';

/** The texts of docs/performance.md and bench/results.md. */
export interface Pages {
  readonly performance: string;
  readonly results: string;
}

/** Replaces the text between the markers of a name. Appends the markers if the page lacks them. */
const place = (page: string, name: string, text: string): string => {
  const [start, end] = [`<!-- ${name} -->`, `<!-- end of ${name} -->`];
  const marked = `${start}\n\n${text}\n\n${end}`;
  const [from, to] = [page.indexOf(start), page.indexOf(end)];
  if (from === -1 || to === -1) return `${page.trimEnd()}\n\n${marked}\n`;
  return page.slice(0, from) + marked + page.slice(to + end.length);
};

/** Replaces the figures of the workloads whose rounds were all correct, and keeps all others. */
export const withResults = (
  pages: Pages,
  reported: readonly Reported[],
  measured: readonly RunResult[],
  header: ReportHeader,
): Pages => {
  const wrong = new Set(measured.filter(({ errors }) => errors.length > 0).map(({ workload }) => workload));
  const { tables, rest } = takeHeadlines(measured.filter(({ workload }) => !wrong.has(workload)));
  let { performance, results } = pages;
  for (const [name, table] of tables)
    performance = place(performance, name, `${table}\n\n${runText({ ...header, absent: [] })}`);
  for (const one of reported) {
    const own = rest.filter(({ workload }) => workload === one.workload);
    if (own.length === 0) continue;
    const command = `${header.command} -- --workload ${one.workload} --side ${[...new Set(own.map(({ side }) => side))].join(',')}`;
    results = place(
      results,
      one.workload,
      `${sectionOf(one, own)}\n\n${runText({ ...header, command, absent: [] })}`,
    );
  }
  return { performance, results };
};
