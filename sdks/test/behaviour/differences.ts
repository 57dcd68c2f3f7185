/** One line of text for each case of a subject. */
export type Outcomes = Readonly<Record<string, string>>;

/** Accepts that some cases differ from the last release, as long as they have exactly these outcomes. */
export interface Entry {
  /** Words of the line in the changelog that tells users about the change. */
  readonly changelog: string;
  readonly outcomes: Outcomes;
}

/** Compares the working tree with the last release. `report` has every difference, and `problems` what must fail. */
export const compare = (released: Outcomes, current: Outcomes, entries: readonly Entry[]) => {
  const report: string[] = [];
  const problems: string[] = [];
  const unused = new Set(
    entries.flatMap(({ changelog, outcomes }) =>
      Object.entries(outcomes).map(([name, is]) => ({ changelog, name, is })),
    ),
  );
  for (const name of Object.keys({ ...released, ...current }).sort()) {
    const [was, is] = [released[name] ?? 'absent', current[name] ?? 'absent'];
    if (was === is) continue;
    const text = `${name}\n    was: ${was}\n    is:  ${is}`;
    const entry = [...unused].find((one) => one.name === name && one.is === is);
    if (entry === undefined) problems.push(`No entry accepts ${text}`);
    else unused.delete(entry);
    report.push(`${text}\n    ${entry === undefined ? 'NOT ACCEPTED' : `why: ${entry.changelog}`}`);
  }
  for (const { name } of unused) problems.push(`The entry for ${name} matches no difference.`);
  return { report, problems };
};
