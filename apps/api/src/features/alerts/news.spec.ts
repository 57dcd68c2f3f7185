import { describe, expect, it } from '@jest/globals';
import { type HealthProblem, limits } from '@spool/contracts';
import { alertsOf } from './alerts.js';
import { newsFor, emptyChannelState, type Situation, usualPace } from './news.js';
import { nextMessage } from './next-message.js';
import { PauseGaps } from './pause-gaps.js';

const problem = (kind: HealthProblem['kind'], given: Partial<HealthProblem> = {}): HealthProblem => ({
  kind,
  severity: 'warning',
  since: '2026-11-30T00:00:00.000Z',
  queue: 'orders',
  subject: { type: 'queue', id: 'orders', scope: null },
  taskId: null,
  message: kind,
  numbers: {},
  ...given,
});

interface Moment extends Partial<Pick<Situation, 'silences' | 'settings' | 'isSending'>> {
  readonly problems: readonly HealthProblem[];
  readonly lastDeathS?: number;
  readonly lastCompletionS?: number;
}

/** Checks every five seconds. Returns each message as its second and its alerts, `+` begun and `-` ended. */
const play = (seconds: number, at: (second: number) => Moment): string[] => {
  const messages: string[] = [];
  const gaps = new PauseGaps();
  let state = emptyChannelState;
  for (let second = 0; second <= seconds; second += 5) {
    const { problems, lastDeathS = second, lastCompletionS = second, ...given } = at(second);
    const nowMs = second * 1_000;
    const next = newsFor(state, {
      nowMs,
      alerts: gaps.bridge(
        alertsOf({
          nowMs,
          problems,
          lastCompletionsMs: new Map([['orders', lastCompletionS * 1_000]]),
          lastDeathsMs: new Map([['orders', lastDeathS * 1_000]]),
        }),
        nowMs,
        usualPace.quietMs,
      ),
      silences: [],
      settings: { minSeverity: 'warning', queues: ['*'] },
      isSending: false,
      pace: usualPace,
      ...given,
    });
    state = JSON.parse(JSON.stringify(next.state));
    if (next.news === null) continue;
    const { began, ended } = next.news;
    const changes = [...began.map(({ kind }) => `+${kind}`), ...ended.map(({ kind }) => `-${kind}`)];
    messages.push(`${second} ${changes.length > 2 ? `${began.length}/${ended.length}` : changes.join(' ')}`);
  }
  return messages;
};

const dead = problem('dead-tasks');
const rising = problem('rising-error', { severity: 'critical' });
const noWorkers = problem('no-workers', { severity: 'critical' });
const during = (second: number, from: number, to: number, ...problems: HealthProblem[]) =>
  second >= from && second < to ? problems : [];

describe('A task that dies while a channel hears nothing', () => {
  const silences = [{ queue: '*', kind: null }];
  const withDeath = (quiet: Partial<Moment>, restartedS = Infinity) =>
    play(900, (second) => ({
      problems: during(second, 10, restartedS, dead),
      lastDeathS: 10,
      ...(second < 430 && quiet),
    }));

  it.each([{ silences }, { isSending: true }])('is announced seven minutes later, after %j', (quiet) => {
    expect(withDeath(quiet)).toEqual(['430 +dead-tasks', '465 -dead-tasks']);
  });

  it('is not announced if somebody has restarted it meanwhile', () => {
    expect(withDeath({ silences }, 400)).toEqual([]);
  });

  it('is not announced again after a later silence', () => {
    const at = (second: number) => ({
      problems: [dead],
      lastDeathS: 0,
      ...(second > 400 && second < 600 && { silences }),
    });
    expect(play(900, at)).toEqual(['0 +dead-tasks', '330 -dead-tasks']);
  });
});

describe('Tasks that die', () => {
  const outage = (second: number): Moment => ({
    problems: [
      ...during(second, 20, 700, rising),
      ...during(second, 40, 9_000, problem('regressed-error')),
      ...during(second, 10, 100, dead),
    ],
  });

  it('give one message, however their problems grow, and one when they are restarted', () => {
    expect(play(9_000, outage)).toEqual(['10 +dead-tasks', '130 -dead-tasks']);
  });

  it('reach a channel for critical problems when the error rises', () => {
    const settings = { minSeverity: 'critical', queues: ['*'] } as const;
    expect(play(900, (second) => ({ ...outage(second), settings }))).toEqual([
      '20 +dead-tasks',
      '130 -dead-tasks',
    ]);
  });

  it('are over five minutes after the last death, so that those that stay hide no later outage', () => {
    const at = (second: number) => ({ problems: [dead], lastDeathS: second < 7_200 ? 0 : 7_200 });
    expect(play(9_000, at)).toEqual([
      '0 +dead-tasks',
      '330 -dead-tasks',
      '7200 +dead-tasks',
      '7530 -dead-tasks',
    ]);
  });

  it('are not over while one holds a thread', () => {
    const held = problem('held-threads', { severity: 'critical', numbers: { deaths: 1 } });
    const at = (second: number) => ({ problems: [...during(second, 0, 1_000, held), dead], lastDeathS: 0 });
    expect(play(2_000, at)).toEqual(['0 +dead-tasks', '1030 -dead-tasks']);
  });
});

describe('Failing attempts', () => {
  it('are not over between tasks that die, until one completes', () => {
    const at = (second: number) => ({
      problems: second % 70 < 15 && second < 400 ? [problem('failing-attempts')] : [],
      lastDeathS: Math.min(second - ((second + 55) % 70), 365),
      lastCompletionS: second < 500 ? -100 : 500,
    });
    expect(play(1_000, at)).toEqual(['0 +failing-attempts', '530 -failing-attempts']);
  });
});

it('Expiries are over once they are only a note', () => {
  const at = (second: number) => ({
    problems: [problem('expired-tasks', { severity: second < 100 ? 'warning' : 'info' })],
  });
  expect(play(900, at)).toEqual(['0 +expired-tasks', '130 -expired-tasks']);
});

describe('A channel', () => {
  it.each([10, 40, 120, 600])('gets a few messages of a problem that flaps every %d s for hours', (half) => {
    const messages = play(20_000, (second) => ({
      problems: second < 14_400 && Math.floor(second / half) % 2 === 0 ? [noWorkers] : [],
    }));
    expect(messages.length).toBeLessThanOrEqual(8);
    expect(messages.map((text) => text.split(' ')[1]).join('')).toMatch(/^(\+no-workers-no-workers)+$/);
  });

  it('hears once of a queue that falls behind and waits long in turn', () => {
    const at = (second: number) => ({
      problems: [problem(second % 200 < 100 ? 'falling-behind' : 'long-wait')],
    });
    expect(play(900, at)).toEqual(['0 +long-wait']);
  });

  const inQueues = (count: number) =>
    Array.from({ length: count }, (_, index) => ({ ...noWorkers, queue: `queue-${index}` }));

  it('gets a hundred problems that begin within half a minute in two messages', () => {
    const at = (second: number) => ({
      problems: second < 100 ? inQueues(Math.min(100, 5 + second * 5)) : [],
    });
    expect(play(200, at)).toEqual(['0 5/0', '30 95/0', '130 0/100']);
  });

  it('gets what a message cannot hold in the next one', () => {
    expect(play(100, () => ({ problems: inQueues(limits.alertsPerMessage + 3) }))).toEqual([
      '0 200/0',
      '30 3/0',
    ]);
  });

  it('hears only of its severities and queues', () => {
    const problems = [noWorkers, problem('paused-queue', { severity: 'info', queue: 'shop-1' })];
    const hears = (settings: Situation['settings']) => play(60, () => ({ problems, settings }));
    expect(hears({ minSeverity: 'warning', queues: ['shop-*'] })).toEqual([]);
    expect(hears({ minSeverity: 'info', queues: ['shop-*'] })).toEqual(['0 +paused-queue']);
  });

  it('is not told that a problem is over because it has left the queue', () => {
    const at = (second: number): Moment => ({
      problems: during(second, 0, 100, noWorkers),
      settings: { minSeverity: 'warning', queues: [second < 50 ? '*' : 'other'] },
    });
    expect(play(300, at)).toEqual(['0 +no-workers']);
  });

  it('catches up in one message after it has failed', () => {
    const at = (second: number) => ({
      problems: second < 100 ? [noWorkers] : [dead],
      isSending: second > 0 && second < 500,
    });
    expect(play(600, at)).toEqual(['0 +no-workers', '500 +dead-tasks -no-workers']);
  });
});

describe('A silence', () => {
  it('holds back its problem until it ends, and no other', () => {
    const silences = [{ queue: 'ord*', kind: 'rising-error' } as const, { queue: 'mail', kind: null }];
    const at = (second: number) => ({
      problems: [noWorkers, rising, dead],
      silences: second < 100 ? silences : [],
    });
    expect(play(200, at)).toEqual(['0 +no-workers', '100 +dead-tasks']);
  });

  it('leaves out the end of a problem that it hid, but not that of one that was told', () => {
    const at = (second: number) => ({
      problems: [...during(second, 0, 100, noWorkers), ...during(second, 50, 100, dead)],
      silences: second < 10 ? [] : [{ queue: '*', kind: null }],
    });
    expect(play(300, at)).toEqual(['0 +no-workers', '130 -no-workers']);
  });
});

describe('The size of a message', () => {
  it('is bounded, and the alerts that do not fit come with the next ones', () => {
    const queues = Array.from({ length: 190 }, (_, number) => `queue-${number}`);
    const problems = queues.map((queue) => problem('no-workers', { queue, message: '🧵'.repeat(200) }));
    const [sizes, named]: [number[], string[]] = [[], []];
    for (let [state, nowMs] = [emptyChannelState, 0]; nowMs < 300_000; nowMs += usualPace.gapMs) {
      const alerts = alertsOf({ problems, nowMs, lastDeathsMs: new Map(), lastCompletionsMs: new Map() });
      const settings = { minSeverity: 'warning' as const, queues: ['*'] };
      const situation = { nowMs, alerts, silences: [], settings, isSending: false, pace: usualPace };
      const next = nextMessage(state, situation, {
        channel: 'pager',
        baseUrl: 'https://spool.example',
        nowMs,
      });
      ({ state } = next);
      if (next.message === null) break;
      sizes.push(Buffer.byteLength(next.message));
      named.push(...JSON.parse(next.message).data.began.map(({ queue }) => queue));
    }
    expect(Math.max(...sizes)).toBeLessThanOrEqual(limits.alertMessageBytes);
    expect([sizes.length, named]).toEqual([4, queues]);
  });
});

describe('An alert of a later release', () => {
  it.each([null, 0])('is neither ended nor changed, with goneSinceMs %p', (goneSinceMs) => {
    const alert = { kind: 'added-later', queue: 'orders', severity: 'grave', beganAtMs: 0, returns: 0 };
    const state = { lastMessageAtMs: 0, alerts: [{ ...alert, goneSinceMs, endedAtMs: null, addedLater: 1 }] };
    const settings = { minSeverity: 'warning', queues: ['*'] };
    const situation = {
      nowMs: 600_000,
      alerts: [],
      silences: [],
      settings,
      isSending: false,
      pace: usualPace,
    };
    expect(newsFor(state, situation)).toEqual({ state, news: null });
  });
});

describe('A key that is paused again and again', () => {
  const waits = [
    problem('long-wait', { severity: 'critical' }),
    problem('blocked-thread', { queue: 'mail' }),
  ];
  const paused = (second: number) =>
    problem('paused-queue', { severity: second < 3_600 ? 'info' : 'warning', numbers: { pausedKeys: 1 } });

  const behindKey = problem('blocked-thread', { queue: 'mail', severity: 'info' });

  it('is announced once, although some checks fall between two pauses', () => {
    const at = (second: number) => ({ problems: second % 60 >= 50 ? waits : [paused(second), behindKey] });
    expect(play(7_200, at)).toEqual(['3600 +paused-queue']);
  });

  it('delays the alert of its own queue by half a minute, and not that of another queue', () => {
    const at = (second: number) => ({ problems: [paused(second), ...during(second, 100, 300, ...waits)] });
    expect(play(200, at)).toEqual(['100 +blocked-thread', '130 +long-wait']);
  });
});
