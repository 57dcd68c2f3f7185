import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { isObject, memberPaths, type Queue, queueConfiguration } from '@spool/contracts';
import {
  everyQueueSetting,
  everyScheduleSetting,
  pushEnvironment,
} from '@spool/test-bed/support/every-setting.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { settingDetails } from '../src/commands/queues/queues-show.js';
import { readSettings, wholeNumbersAsText } from '../src/input/settings.js';
import { commandLineOf } from './support/command-line.js';

const spool = setUpSpool({ environment: pushEnvironment });
const cli = commandLineOf(spool);
const folder = forAllTests(
  () => mkdtemp(path.join(tmpdir(), 'spool-settings-')),
  (made) => rm(made, { recursive: true }),
);

const saved = async (name: string, text: string): Promise<string> => {
  await writeFile(path.join(folder(), name), text);
  return path.join(folder(), name);
};
const apply = async (text: string) => cli.json('apply', await saved('spool.yaml', text), '--yes');
const read = async (address: string) => (await spool.call<Queue>('GET', `/v1/${address}`)).body;

const whole = {
  queues: { parked: {}, whole: everyQueueSetting },
  schedules: { whole: everyScheduleSetting },
};

beforeAll(() => apply(JSON.stringify(whole)));

/** Stands for an object, and notes the path of each member that is read. */
const watched = <Value extends object>(value: Value, paths: Set<string>, parent = ''): Value =>
  new Proxy(value, {
    get: (target, name) => {
      const member: unknown = Reflect.get(target, name);
      paths.add(parent + String(name));
      return isObject(member) ? watched(member, paths, `${parent}${String(name)}.`) : member;
    },
  });

describe('Every setting', () => {
  it('is set by spool apply, and written by spool export so that applying it changes nothing', async () => {
    expect(await cli.json('export')).toMatchObject(whole);
    await apply((await cli.run(['export'])).stdout);
    expect(await read('queues/whole')).toMatchObject({ ...everyQueueSetting, version: 1 });
    expect(await read('schedules/whole')).toMatchObject({ ...everyScheduleSetting, version: 1 });
  });

  it('is set by queues set --config, also with whole numbers in quotes', async () => {
    const quoted = memberPaths(queueConfiguration, 'integer').map((name) => name.split('.').at(-1));
    const text = JSON.stringify(everyQueueSetting, (name, value) =>
      quoted.includes(name) ? String(value) : value,
    );
    await cli.json('queues', 'create', 'patched', '--keep-dead', '1d');
    expect(
      await cli.json('queues', 'set', 'patched', '--config', await saved('queue.json', text)),
    ).toMatchObject(everyQueueSetting);
  });

  it('that is a text may be written as a number: add it to textSetting in input/settings.ts', () => {
    const refused = memberPaths(queueConfiguration, 'text').filter(
      (name) => readSettings(7, wholeNumbersAsText, name.split('.')) !== '7',
    );
    expect(refused).toEqual(['push.url', 'push.secret']);
  });

  it('is printed by queues show: add a line to settingDetails in queues-show.ts', async () => {
    const shown = new Set(['description']);
    const details = settingDetails(watched(await read('queues/whole'), shown));
    expect(memberPaths(queueConfiguration).filter((name) => !shown.has(name))).toEqual(['push.secret']);
    const { stdout } = await cli.run(['queues', 'show', 'whole']);
    for (const text of [everyQueueSetting.description, ...details.map(([, value]) => String(value ?? ''))])
      expect(stdout).toContain(text);
  });
});
