// @slow It compiles the declarations of the last release.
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
import { readLastRelease } from './releases.js';
import { bodyOf } from './scenario.js';
import { parseSettings, settingBreaks } from './settings.js';

const spool = setUpSpool();

/** A limit is a max, unless its name begins with `min` or `default`. */
const limitBreaks = (released: Readonly<Record<string, number>>): string[] =>
  Object.entries(released).flatMap(([name, value]) => {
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

describe('Programs of the last release', () => {
  const { interfaces, openApi, declarations } = readLastRelease();

  it('find every route, parameter and member, and may send bodies as large', async () => {
    const breaks = openApiBreaks(openApi, await bodyOf(spool.call, 'GET', '/openapi.json'));
    expect(unexpected('openApi', breaks)).toEqual([]);
  });

  it('meet no narrower limit', () => {
    expect(unexpected('limits', limitBreaks(interfaces.limits))).toEqual([]);
  });

  it('compile with the declarations of the packages', async () => {
    const breaks = await declarationBreaks(declarations, readDeclarations(repository));
    expect(unexpected('declarations', breaks)).toEqual([]);
  });

  it('find every command, argument and flag', async () => {
    const commands = await readCommands(
      async (words) => (await commandLine({}).run([...words, '--help'])).stdout,
    );
    expect(unexpected('commands', commandBreaks(interfaces.commands, commands))).toEqual([]);
    expect((await commandLine({}).run(['-V'])).stdout).toBe(`${spoolVersion}\n`);
  });

  it('find every setting with its default and its range', () => {
    const tracing = Object.entries(interfaces.settings).filter(([variable]) => hasEffectOnTracing(variable));
    const current = { ...Object.fromEntries(tracing), ...parseSettings(settingsTable()) };
    expect(unexpected('settings', settingBreaks(interfaces.settings, current))).toEqual([]);
  });

  it('find every metric with its labels', async () => {
    await bodyOf(spool.call, 'PUT', '/v1/queues/measured', { limits: { maxInProgress: 1 }, breaker: {} });
    const declared = spool.application.parts.metrics.registry
      .getMetricsAsArray()
      .map((metric): [string, string[]] => [metric.name, Reflect.get(metric, 'labelNames')]);
    const current = parseMetrics(await bodyOf(spool.call, 'GET', '/metrics'), new Map(declared));
    expect(unexpected('metrics', metricBreaks(interfaces.metrics, current))).toEqual([]);
  });
});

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
});
