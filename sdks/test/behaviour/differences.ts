/** One line of text for each case of a subject. */
export type Outcomes = Readonly<Record<string, string>>;

/** What a subject's programs got on one build. */
export interface Observation {
  readonly build: string;
  readonly outcomes: Outcomes;
}

/** Accepts that some cases differ from the build before, as long as they have exactly these outcomes. */
export interface Entry extends Observation {
  readonly reason: string;
}

const differencesOf = (older: Observation, newer: Observation) =>
  Object.keys({ ...older.outcomes, ...newer.outcomes })
    .sort()
    .map((name) => ({ name, was: older.outcomes[name] ?? 'absent', is: newer.outcomes[name] ?? 'absent' }))
    .filter(({ was, is }) => was !== is)
    .map(({ name, was, is }) => ({
      name,
      is,
      text: `${older.build} -> ${newer.build}: ${name}\n    was: ${was}\n    is:  ${is}`,
    }));

/** Compares builds, of which the oldest comes first. `report` has every difference, and `problems` what must fail. */
export const compare = (observations: readonly Observation[], entries: readonly Entry[]) => {
  const report: string[] = [];
  const problems: string[] = [];
  const unused = new Set(
    entries.flatMap(({ build, reason, outcomes }) =>
      Object.entries(outcomes).map(([name, is]) => ({ build, reason, name, is })),
    ),
  );
  for (const [index, newer] of observations.entries()) {
    const older = observations[index - 1];
    if (older === undefined) continue;
    for (const { name, is, text } of differencesOf(older, newer)) {
      const entry = [...unused].find(
        (one) => one.build === newer.build && one.name === name && one.is === is,
      );
      if (entry !== undefined) unused.delete(entry);
      const reason = entry?.reason.trim() ?? '';
      if (reason === '') problems.push(`No entry with a reason accepts ${text}`);
      report.push(`${text}\n    ${reason === '' ? 'NOT ACCEPTED' : `why: ${reason}`}`);
    }
  }
  for (const { build, name } of unused)
    problems.push(`The entry of ${build} for ${name} matches no difference.`);
  // What a user meets who skips releases is a sum of the steps above, so it needs no entries of its own.
  for (const newest of observations.slice(-1))
    for (const older of observations.slice(0, -2))
      report.push(...differencesOf(older, newest).map(({ text }) => text));
  return { report, problems };
};
