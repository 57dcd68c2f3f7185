import { describe, expect, it } from '@jest/globals';
import { MemorySpool } from '@spool/client/testing';
import { queueConfiguration, type Schedule } from '@spool/contracts';
import { ApplyCheck } from '../apply/apply-check.js';
import { ApplyFile } from '../apply/apply-file.js';
import { ScheduleApply } from './schedules-apply.js';
import { readSchedules, scheduleEntry, settingsOf } from './schedules-file.js';

const read = (text: string, name: string) => {
  const parsed = new ApplyFile(text, name, ['schedules']);
  const schedules = readSchedules(parsed);
  if (parsed.issues.length > 0) throw new Error(parsed.issues.join('\n'));
  return schedules;
};

const file = `
schedules:
  nightly-report:
    queue: reports
    task: { type: report, payload: { format: pdf, pages: [1, 2] } }
    specs:
      - { cron: '30 2 * * *', timeZone: Europe/Berlin }
      - { everyMs: 3600000, anchor: '2026-01-01T00:00:00Z' }
`;

/** The schedule of the file as Spool returns it. */
const present: Schedule = {
  name: 'nightly-report',
  queue: 'reports',
  task: { payload: { pages: [1, 2], format: 'pdf' }, type: 'report', threadId: null },
  specs: [
    { cron: '30 2 * * *', timeZone: 'Europe/Berlin' },
    { everyMs: 3_600_000, anchor: '2026-01-01T00:00:00.000Z' },
  ],
  startAt: null,
  endAt: null,
  jitterMs: 0,
  overlap: 'skip',
  catchUp: 'all',
  catchUpWindowMs: 3_600_000,
  catchUpBeyondWindow: true,
  paused: true,
  note: 'repairs',
  version: 3,
  createdAt: '2026-01-01T00:00:00.000Z',
  updatedAt: '2026-01-01T00:00:00.000Z',
  nextAt: null,
  lastRuns: [],
};

/** The planned changes against a Spool that has these schedules. */
const namesOf = async (current: readonly Schedule[], prune = false, text = file) => {
  const { client } = new MemorySpool({ queues: { reports: {} } });
  for (const schedule of current) await client.schedules.put(schedule.name, settingsOf(schedule));
  const context = { client, signal: new AbortController().signal, output: { warning: () => undefined } };
  const queues = new Map([['reports', queueConfiguration.parse({})]]);
  const apply = new ScheduleApply(context, new ApplyCheck(context), current, queues);
  return (await apply.plan(read(text, 'file.yaml'), prune)).map(({ name, change, settings }) =>
    [change, name, ...settings.map((setting) => setting.name)].join(' '),
  );
};

describe('A file of schedules', () => {
  it('differs from Spool where a schedule is missing, different, or too much', async () => {
    expect(await namesOf([])).toEqual(['create nightly-report queue task specs']);
    expect(await namesOf([{ ...present, overlap: 'queue', jitterMs: 5 }])).toEqual([
      'replace nightly-report jitterMs overlap',
    ]);
    const other = { ...present, name: 'other' };
    const changed = { ...present.task, payload: { pages: [2, 1], format: 'pdf' } };
    expect(await namesOf([{ ...present, task: changed }, other])).toEqual(['replace nightly-report task']);
    expect(await namesOf([present, other], true)).toEqual(['delete other']);
  });

  it('does not differ by defaults, the form of times, the order of members or a pause', async () => {
    expect(await namesOf([present])).toEqual([]);
  });

  it('differs by the catching up beyond the window, which an export keeps', async () => {
    const within = { ...present, catchUpBeyondWindow: undefined };
    expect(await namesOf([within])).toEqual(['replace nightly-report catchUpBeyondWindow']);
    expect(await namesOf([present], false, `${file}    catchUp: all\n`)).toEqual([
      'replace nightly-report catchUpBeyondWindow',
    ]);
    for (const schedule of [present, within, { ...present, catchUpWindowMs: 60_000 }]) {
      const exported = JSON.stringify({
        schedules: { 'nightly-report': scheduleEntry(settingsOf(schedule)) },
      });
      expect(await namesOf([schedule], false, exported)).toEqual([]);
    }
  });

  it('differs by a pause that it mentions', async () => {
    expect(await namesOf([present], false, `${file}    paused: false\n`)).toEqual([
      'replace nightly-report paused',
    ]);
    expect(await namesOf([present], false, `${file}    paused: true\n`)).toEqual([]);
  });

  it('differs by a note only while the schedule is paused', async () => {
    const noted = `${file}    note: owned by billing\n`;
    expect(await namesOf([{ ...present, paused: false, note: null }], false, noted)).toEqual([]);
    expect(await namesOf([present], false, noted)).toEqual(['replace nightly-report note']);
  });

  it('may keep anchors in members that begin with x-', async () => {
    const shared = `x-shared: &shared { jitterMs: 5 }${file}    <<: *shared\n`;
    expect(await namesOf([present], false, shared)).toEqual(['replace nightly-report jitterMs']);
  });

  it.each([
    [`${file}    jiterMs: 5\n`, 'file.yaml: line 9: schedule nightly-report: jiterMs: '],
    ['schedules: [', 'file.yaml: line 1: '],
    ['nightly: {}', 'file.yaml: line 1: The file must have "schedules"'],
    ['schedules: { a/b: {} }', 'file.yaml: line 1: schedule a/b: A schedule name has'],
    [
      'schedules: { a: { queue: q, specs: [{ everyMs: 10 }], task: { payload: 1 } } }',
      'schedule a: specs.0.everyMs',
    ],
    ['schedules: { a: { queue: q, specs: [{ everyMs: 1000 }] } }', 'schedule a: task'],
  ])('such as %s is refused by place', (text, message) => {
    expect(() => read(text, 'file.yaml')).toThrow(message);
  });
});
