import { figuresOf, type RunResult } from './figures.js';
import { takeHeadlines } from './headlines.js';
import { type Reported, type ReportHeader, runText } from './report.js';
import type { SideName } from './sides/catalogue.js';
import { tableOf } from './tables.js';

/** The texts of README.md, docs/performance.md and bench/results.md. */
export interface Pages {
  readonly readme: string;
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

/** A saved table names only the versions of its own sides. */
interface Method extends Pick<ReportHeader, 'date' | 'command' | 'machine'> {
  readonly versionsOf: (sides: readonly SideName[]) => string;
}

const methodText = (method: Method, sides: readonly SideName[]): string =>
  runText({ ...method, versions: method.versionsOf(sides), absent: [] });

const readingCount = (results: readonly RunResult[]): number =>
  results.flatMap(({ readings }) => readings).length;

const headlineNote = '[Performance](../docs/performance.md) has the headline figures of this workload.';

/** Replaces the answers of the workloads whose rounds were all correct, and keeps all others. */
export const withResults = (
  pages: Pages,
  reported: readonly Reported[],
  measured: readonly RunResult[],
  method: Method,
): Pages => {
  const wrong = new Set(measured.filter(({ errors }) => errors.length > 0).map(({ workload }) => workload));
  const { headlines, rest } = takeHeadlines(measured.filter(({ workload }) => !wrong.has(workload)));
  let { readme, performance, results } = pages;
  for (const { name, workload, sources, ...texts } of headlines) {
    const command = `${method.command} -- --workload ${workload}`;
    const sides = sources.map(({ side }) => side);
    performance = place(
      performance,
      name,
      `${texts.performance}\n\n${methodText({ ...method, command }, sides)}`,
    );
    readme = place(readme, name, texts.readme);
  }
  for (const { workload, question, answer } of reported) {
    const figures = figuresOf(workload, rest).filter(({ metric }) => answer?.test(metric));
    if (figures.length === 0) continue;
    const isOwn = (result: RunResult): boolean => result.workload === workload;
    const own = rest.filter(isOwn);
    const hasHeadlines = readingCount(own) < readingCount(measured.filter(isOwn));
    const sides = [...new Set(own.map(({ side }) => side))];
    const command = `${method.command} -- --workload ${workload} --side ${sides.join(',')}`;
    const section = [
      `## ${workload}`,
      hasHeadlines ? `${question} ${headlineNote}` : question,
      tableOf(figures),
      methodText({ ...method, command }, sides),
    ];
    results = place(results, workload, section.join('\n\n'));
  }
  return { readme, performance, results };
};
