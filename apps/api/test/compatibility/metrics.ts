/** The type and the labels of each metric. */
export type Metrics = Readonly<Record<string, { readonly type: string; readonly labels: readonly string[] }>>;

/** The names of labels, by metric. */
type Labels = ReadonlyMap<string, readonly string[]>;

/** Reads the labels from the tables of the page of metrics. */
export const documentedLabels = (markdown: string): Labels =>
  new Map(
    [...markdown.matchAll(/^\| `(spool_\w+)` *\|[^|]*\|([^|]*)\|/gm)].map(([, name = '', labels = '']) => [
      name,
      labels.match(/(?<=`)\w+(?=`)/g) ?? [],
    ]),
  );

/** Reads Spool's own metrics from a scrape. `declared` has the labels of those that have no sample. */
export const parseMetrics = (scrape: string, declared: Labels): Metrics =>
  Object.fromEntries(
    [...scrape.matchAll(/^# TYPE (spool_\w+) (\w+)$/gm)].map(([, name = '', type = '']) => {
      const samples = scrape.match(new RegExp(`^${name}(_count)?[{ ].*`, 'gm'));
      const labels = samples === null ? declared.get(name) : samples.join('').match(/(?<=[{,])\w+(?==")/g);
      return [name, { type, labels: [...new Set(labels)].toSorted() }];
    }),
  );

/** The removed metrics and labels, and the changed types. */
export const metricBreaks = (released: Metrics, current: Metrics): string[] =>
  Object.entries(released).flatMap(([name, { type, labels }]) => {
    const kept = current[name];
    if (kept === undefined) return [`${name} is removed`];
    if (kept.type !== type) return [`${name}: the ${type} became a ${kept.type}`];
    return labels
      .filter((label) => !kept.labels.includes(label))
      .map((label) => `${name} lacks the label ${label}`);
  });
