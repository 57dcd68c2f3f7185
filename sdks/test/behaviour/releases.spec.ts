// @nightly It builds and runs the last release.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { isInChangelog } from '@spool/api/test/compatibility/exceptions.js';
import { languages, setUpWorkers, valuesIn, type Program } from '../handler-values/workers.js';
import { buildTimeoutMs } from '../java/maven.js';
import { released, tree, type Build } from '../support/builds.js';
import { accepted } from './accepted.js';
import { observeBacklogs } from './backlogs.js';
import { compare, type Outcomes } from './differences.js';
import { observeLimits } from './limits.js';
import { observeEchoes, observeScopes } from './requests.js';
import { setUpServices, type Service } from './service.js';
import { observeStoredErrors } from './stored-errors.js';

type Observe = (service: Service, build: Build) => Promise<Outcomes>;

const startService = setUpServices();
const runWorker = setUpWorkers();

/** Leaves out what varies from run to run in Java: the fields of a future, and the order of a map's keys. */
const jsonOf = (root: unknown) =>
  JSON.stringify(root, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    if ('completedExceptionally' in value) return '<future>';
    return Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)));
  });

const observeWorker =
  (program: Program): Observe =>
  async (service, build) => {
    const { tasks, handledTypes } = await runWorker(program, build, service);
    expect(tasks.map(({ type }) => type).sort()).toEqual(handledTypes);
    return Object.fromEntries(
      tasks.map(({ type, payload, outcome }) => {
        const parts = [
          payload !== null && `stores ${jsonOf(payload)}`,
          `${outcome.state} ${'result' in outcome ? jsonOf(outcome.result) : outcome.errorType}`,
          outcome.attempts !== 1 && `${outcome.attempts} attempts`,
          outcome.work > 0 && `work ${outcome.work}`,
          outcome.warns && 'warns',
        ];
        return [type.replace('row:', ''), parts.filter(Boolean).join(', ')];
      }),
    );
  };

const payloadFiles = { node: 'payloads.mjs', java: 'Payloads.java', python: 'payloads.py' };

const subjects: Record<string, Observe> = {
  ...Object.fromEntries(
    languages.flatMap((language) => [
      [`values in ${language}`, observeWorker(valuesIn(language))],
      [
        `payloads in ${language}`,
        observeWorker({ language, file: `behaviour/payloads/${payloadFiles[language]}` }),
      ],
    ]),
  ),
  'errors in node': observeWorker({ language: 'node', file: 'behaviour/errors.mjs' }),
  limits: observeLimits,
  backlogs: observeBacklogs,
  'stored errors': observeStoredErrors,
  'single scopes': observeScopes,
  'responses sent back': observeEchoes,
};

describe('From the last release to the working tree', () => {
  const services = new Map<Build, Service>();
  for (const build of [released, tree])
    beforeAll(async () => void services.set(build, await startService(build)), buildTimeoutMs);

  it.each(Object.entries(subjects))(
    '%s differ only as accepted.ts says',
    async (subject, observe) => {
      const observations: Outcomes[] = [];
      for (const [build, service] of services) {
        const outcomes = await observe(service, build).catch((cause: unknown) => {
          throw new Error(`The program did not run to its end on ${build.name}.`, { cause });
        });
        observations.push(outcomes);
      }
      const [before = {}, after = {}] = observations;
      const { report, problems } = compare(before, after, accepted[subject] ?? []);
      const cases = Object.keys(after).length;
      process.stdout.write(`\n== ${subject}: ${cases} cases\n${report.join('\n') || 'No differences.'}\n`);

      expect(cases).toBeGreaterThan(0);
      expect(problems).toEqual([]);
    },
    buildTimeoutMs,
  );

  it('each accepted difference belongs to a subject, and has its line in the changelog', () => {
    expect(
      Object.values(accepted)
        .flat()
        .filter(({ changelog }) => !isInChangelog(changelog)),
    ).toEqual([]);
    expect(Object.keys(subjects)).toEqual(expect.arrayContaining(Object.keys(accepted)));
  });
});
