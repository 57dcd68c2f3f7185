// @slow It compiles the declarations of every release.
// @builds @spool/client @spool/nestjs
import { describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { commandLine } from '@spool/cli/test/support/command-line.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { settingsTable } from '../../src/config/settings-table.js';
import { readTracingSettings } from '../../src/config/tracing-settings.js';
import { spoolVersion } from '../../src/config/version.js';
import { commandBreaks, readCommands } from './commands.js';
import { declarationBreaks, readDeclarations, repository } from './declarations.js';
import { unexpected } from './exceptions.js';
import { metricBreaks, parseMetrics } from './metrics.js';
import { openApiBreaks } from './openapi.js';
import { readReleases } from './releases.js';
import { bodyOf } from './scenario.js';
import { parseSettings, settingBreaks } from './settings.js';

const spool = setUpSpool();

/** The names that limits have had in a release. */
const renamedLimits: Readonly<Record<string, string>> = {
  strangersBodyBytes: 'smallBodyBytes',
  answerBytes: 'responseBytes',
  listItemsByDefault: 'defaultListItems',
  eventStreamsOfCaller: 'eventStreamsPerCaller',
  keyOverlapMsByDefault: 'defaultKeyOverlapMs',
  passwordCharactersAtLeast: 'minPasswordCharacters',
  keepaliveTimeoutMinimumMs: 'minKeepaliveTimeoutMs',
};

/** A limit is a max, unless its name begins with `min` or `default`. */
const limitBreaks = (released: Readonly<Record<string, number>>): string[] =>
  Object.entries(released).flatMap(([releasedName, value]) => {
    const name = renamedLimits[releasedName] ?? releasedName;
    const current = new Map<string, number>(Object.entries(limits)).get(name);
    if (current === undefined) return [`${name} is removed`];
    const isWider =
      !name.startsWith('default') && (name.startsWith('min') ? current < value : current > value);
    return current === value || isWider ? [] : [`${name}: ${value} became ${current}`];
  });

/** The table of settings leaves the variables of OpenTelemetry to their specification. */
const tracingSamples = {
  OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector.example:4318',
  OTEL_TRACES_SAMPLER_ARG: '0.25',
};

const hasEffectOnTracing = (name: string): boolean =>
  JSON.stringify(readTracingSettings(tracingSamples)) !==
  JSON.stringify(readTracingSettings({ ...tracingSamples, [name]: undefined }));

describe.each(readReleases())(
  'programs of the release $name',
  ({ name, interfaces, openApi, declarations }) => {
    it('find every route, parameter and member, and may send bodies as large', async () => {
      const breaks = openApiBreaks(openApi, await bodyOf(spool.call, 'GET', '/openapi.json'));
      expect(unexpected(name, 'openApi', breaks)).toEqual([]);
    });

    it('meet no narrower limit', () => {
      expect(unexpected(name, 'limits', limitBreaks(interfaces.limits))).toEqual([]);
    });

    it('compile with the declarations of the packages', async () => {
      const breaks = await declarationBreaks(declarations, readDeclarations(repository));
      expect(unexpected(name, 'declarations', breaks)).toEqual([]);
    });

    it('find every command, argument and flag', async () => {
      const commands = await readCommands(
        async (words) => (await commandLine({}).run([...words, '--help'])).stdout,
      );
      expect(unexpected(name, 'commands', commandBreaks(interfaces.commands, commands))).toEqual([]);
      expect((await commandLine({}).run(['-V'])).stdout).toBe(`${spoolVersion}\n`);
    });

    it('find every setting with its default and its range', () => {
      const tracing = Object.entries(interfaces.settings).filter(([variable]) =>
        hasEffectOnTracing(variable),
      );
      const current = { ...Object.fromEntries(tracing), ...parseSettings(settingsTable()) };
      expect(unexpected(name, 'settings', settingBreaks(interfaces.settings, current))).toEqual([]);
    });

    it('find every metric with its labels', async () => {
      await bodyOf(spool.call, 'PUT', '/v1/queues/measured', { limits: { maxInProgress: 1 }, breaker: {} });
      const declared = spool.application.parts.metrics.registry
        .getMetricsAsArray()
        .map((metric): [string, string[]] => [metric.name, Reflect.get(metric, 'labelNames')]);
      const current = parseMetrics(await bodyOf(spool.call, 'GET', '/metrics'), new Map(declared));
      expect(unexpected(name, 'metrics', metricBreaks(interfaces.metrics, current))).toEqual([]);
    });
  },
);

describe('The guard of types', () => {
  const declarationsWith = (member: string) => ({
    entries: { library: 'index.js' },
    files: {
      'index.d.ts': [
        `export interface Task<Payload = unknown> { payload: Payload; ${member} }`,
        `export type Unreached = { nested: { id: string; ${member} }[] };`,
        `export declare class Service {\nread(): Promise<{ id: string; ${member} }>; ${member} }`,
      ].join('\n'),
    },
  });

  it.each(['added: string', 'added(): void'])('refuses %s in data, but not in a class', async (member) => {
    expect((await declarationBreaks(declarationsWith(''), declarationsWith(member))).toSorted()).toEqual(
      ['Service().read()', 'Task', 'Unreached.nested[]'].map(
        (place) => `library.${place} gains the required member added`,
      ),
    );
  });

  it('accepts an optional member', async () => {
    expect(await declarationBreaks(declarationsWith(''), declarationsWith('added?: string'))).toEqual([]);
  });

  it('finds the members that 0.3.0 added to the data of 0.2.0', async () => {
    const [released, next] = readReleases().filter(({ name }) => ['ec917450', '0.3.0'].includes(name));
    const breaks = await declarationBreaks(released.declarations, next.declarations);
    expect(new Set(breaks.map((text) => text.split(' ').at(-1)))).toEqual(
      new Set(['followUp', 'ttlMs', 'onExpiry', 'previousUntil']),
    );
  });
});
