import { randomUUID } from 'node:crypto';
import type { OutboxDriver } from '@spool/client/outbox';

export const task = (type: string, more = {}) =>
  JSON.stringify({ dedupKey: randomUUID(), payload: null, type, ...more });

/** A task whose row is identified by an `outboxKey`, so that its dedup fields are the user's. */
export const keyedTask = (type: string, more = {}) =>
  JSON.stringify({ outboxKey: randomUUID(), payload: null, type, ...more });

export type Row = [queue: string | Buffer, thread: string | Buffer | null, task: string | Buffer];

export const insertOf = ({ dialect }: OutboxDriver<unknown>, rows: Row[]) => {
  const literal = (value: Row[number]) => {
    if (value === null) return 'NULL';
    const hex = Buffer.from(value).toString('hex');
    return dialect === 'mysql' ? `X'${hex}'` : `convert_from('\\x${hex}', getdatabaseencoding())`;
  };
  const values = rows.map((row) => `(${row.map(literal).join()}, ${Date.now()})`);
  return `INSERT INTO spool_outbox (queue, thread_id, task, created_at_ms) VALUES ${values.join()}`;
};

const deep = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;

/** The relay of every language refuses these rows with these codes. */
export const malformed: [code: string, text: string, queue?: string][] = [
  ['invalid_json', 'card 4111'],
  ['invalid_json', ''],
  ['invalid_json', 'null'],
  ['invalid_json', `[${task('x')}]`],
  ['invalid_json', `\uFEFF${task('x')}`],
  ['invalid_json', `${task('x')},${task('y')}`],
  ['invalid_json', `${task('x')}],"join":{"task":{"payload":1}},"x":[{}`],
  ['invalid_task', '{"order":1}'],
  ['invalid_task', '{"dedupKey":"k","payload":1,"p\\u0061yload":2}'],
  ['invalid_task', '{"dedupKey":"k","payload":1,"delayMs":1e999}'],
  ['invalid_task', `{"dedupKey":"k","payload":1,"tags":${deep}}`],
  ['invalid_task', task('x', { threadId: 42 })],
  ['invalid_task', task('x', { outboxKey: '' })],
  ['invalid_task', task('x', { outboxKey: 7 })],
  ['missing_dedup_key', '{"payload":1}'],
  ['missing_dedup_key', '{"outboxKey":null,"payload":1}'],
  ['missing_dedup_key', task('x', { dedupKey: null })],
  ['invalid_dedup_mode', task('x', { dedupMode: 'replace' })],
  ['invalid_dedup_mode', task('x', { dedupMode: 'debounce', delayMs: 1 })],
  ['invalid_dedup_mode', task('x', { dedupMode: 'replace', outboxKey: null })],
  ['thread_mismatch', task('x', { threadId: 'another' })],
  ['invalid_queue', task('x'), ''],
  ['invalid_queue', task('x'), '..'],
  ['invalid_queue', task('x'), 'a/b?ü'],
  ['queue_not_found', task('x'), 'absent'],
  ['row_too_large', task('x').padEnd(2_097_153)],
  ['payload_too_large', task('x', { payload: 'x'.repeat(262_144) })],
  ['validation_failed', task('x', { [`\0'\\🚚${'x'.repeat(70_000)}`]: 1 })],
  ['validation_failed', task('x', { dedupWindowMs: '5' })],
  ['validation_failed', keyedTask('x', { outboxWindowMs: '5' })],
  ['validation_failed', keyedTask('x', { outboxKey: 'k'.repeat(101) })],
  ['validation_failed', keyedTask('x', { dedupMode: 'replace' })],
  ['validation_failed', task('x', { toJSON: 1 })],
  ['validation_failed', '{"dedupKey":"k","payload":{"a":1,"a":2}}'],
  ['validation_failed', '{"dedupKey":"k","payload":1.0,"priority":1541815603606036481}'],
  ['validation_failed', `{"dedupKey":"k","payload":${deep}}`],
  ['validation_failed', `{"dedupKey":"k","payload":${'9'.repeat(1_001)}}`],
];

/** The relay of every language refuses these rows with `invalid_dedup_mode` if `thread_id` is NULL. */
export const needingThread: string[] = [
  keyedTask('x', { dedupKey: 'k', dedupMode: 'replace' }),
  keyedTask('x', { dedupKey: 'k', dedupMode: 'debounce', delayMs: 1, threadId: null }),
];

/** The window of the relay for which {@link sentWindows} holds. */
export const relayWindowMs = 60_000;

/** The windows that the relay of every language sends for a row with a thread. An absent window is not sent. */
export const sentWindows: [text: string, windows: { dedupWindowMs?: number; outboxWindowMs?: number }][] = [
  [task('x'), { dedupWindowMs: 60_000 }],
  [task('x', { dedupWindowMs: 1_000 }), { dedupWindowMs: 60_000 }],
  [task('x', { dedupWindowMs: 90_000 }), { dedupWindowMs: 90_000 }],
  [task('x', { outboxKey: null }), { dedupWindowMs: 60_000 }],
  [keyedTask('x'), { outboxWindowMs: 60_000 }],
  [keyedTask('x', { outboxWindowMs: null }), { outboxWindowMs: 60_000 }],
  [keyedTask('x', { outboxWindowMs: 1_000 }), { outboxWindowMs: 60_000 }],
  [keyedTask('x', { outboxWindowMs: 90_000 }), { outboxWindowMs: 90_000 }],
  [keyedTask('x', { dedupKey: 'a', dedupWindowMs: 1_000 }), { dedupWindowMs: 1_000, outboxWindowMs: 60_000 }],
  [keyedTask('x', { dedupKey: 'b', dedupMode: 'replace' }), { outboxWindowMs: 60_000 }],
  [keyedTask('x', { dedupKey: 'c', dedupMode: 'debounce', delayMs: 1 }), { outboxWindowMs: 60_000 }],
];
