// @nightly It builds and runs each release.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { languages, setUpWorkers, valuesIn, type Program } from '../handler-values/workers.js';
import { buildTimeoutMs } from '../java/maven.js';
import { tree, type Build } from '../support/builds.js';
import { accepted } from './accepted.js';
import { observeBacklogs } from './backlogs.js';
import { compare, type Observation, type Outcomes } from './differences.js';
import { observeLimits } from './limits.js';
import { releases } from './releases.js';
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

describe('From release to release, and on to the working tree', () => {
  const services = new Map<Build, Service>();
  for (const build of [...releases, tree])
    beforeAll(async () => void services.set(build, await startService(build)), buildTimeoutMs);

  it.each(Object.entries(subjects))(
    '%s differ only as accepted.ts says',
    async (subject, observe) => {
      const observations: Observation[] = [];
      for (const [build, service] of services) {
        const outcomes = await observe(service, build).catch((cause: unknown) => {
          throw new Error(`The program did not run to its end on ${build.name}.`, { cause });
        });
        observations.push({ build: build.name, outcomes });
      }
      const { report, problems } = compare(observations, accepted[subject] ?? []);
      const cases = Object.keys(observations.at(-1)?.outcomes ?? {}).length;
      process.stdout.write(`\n== ${subject}: ${cases} cases\n${report.join('\n') || 'No differences.'}\n`);

      expect(cases).toBeGreaterThan(0);
      expect(problems).toEqual([]);
    },
    buildTimeoutMs,
  );

  it('each accepted difference belongs to a subject', () => {
    expect(Object.keys(subjects)).toEqual(expect.arrayContaining(Object.keys(accepted)));
  });
});
