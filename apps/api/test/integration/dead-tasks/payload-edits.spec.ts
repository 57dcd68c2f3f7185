import { afterEach, describe, expect, it } from '@jest/globals';
import { auditEntry, limits, pageOf } from '@spool/contracts';
import { callerForQueues, signInNew } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool({ environment: { SPOOL_REDACTED_PATHS: '/**/secret' } });
const here = new TaskCalls(spool.call);
const operations = new OperationCalls(spool.call);

afterEach(() => expectConsistent(spool));

const exact = { 'Spool-Numbers': 'exact' };
const stored = '{"iban":"old-iban","secret":"old-secret","price":19.90,"id":1541815603606036481}';
const corrected = stored.replace('old-iban', 'new-iban').replace('old-secret', '[redacted]');
const withNewSecret = stored.replace('old-secret', 'new-secret');

const killNext = async (queue) => here.fail([await here.takeOne(queue)], { retryable: false });

const makeDead = async () => {
  const queue = await here.makeQueue();
  const { body } = await spool.call('POST', `/v1/queues/${queue}/tasks`, `{"payload":${stored}}`, exact);
  await killNext(queue);
  return { queue, id: body.id };
};

/** Restarts a task with a payload that is given as JSON text, and returns the new id. */
const restart = async (id, payload, { reason, call = spool.call } = {}) => {
  const request = JSON.stringify({ ids: [id], reason, payload: '<text>' }).replace('"<text>"', payload);
  const { body } = await call('POST', '/v1/dead-tasks/restart', request, exact);
  expect(body).toMatchObject({ results: [{ status: 'ok' }] });
  return body.results[0].newId;
};

const editOf = async (id, call = spool.call) => (await new TaskCalls(call).task(id)).edit;
const auditOf = async (id) => (await here.read(pageOf(auditEntry), `/v1/audit?target=task:${id}`)).items;
const changeEntry = (id, statement) =>
  spool.database.write((sql) => sql.change(`${statement} WHERE target = ?`, [`task:${id}`]));

describe('The edit of a payload', () => {
  it('shows its author to an operator without admin, and hides the name from a key that only reads', async () => {
    const { queue, id } = await makeDead();
    const { call, operator } = await signInNew(spool, { role: 'operator', queues: [queue] });
    const newId = await restart(id, corrected, { reason: 'Ticket 88', call });
    const [{ at }] = await auditOf(id);
    const actor = { type: 'operator', name: operator.username };
    const edit = { at, actor, reason: 'Ticket 88', hasHiddenChange: false };
    expect(await editOf(newId, call)).toEqual(edit);
    expect(await editOf(newId, await callerForQueues(spool, [queue], ['read']))).toEqual({
      ...edit,
      actor: { type: 'operator', name: '(hidden)' },
    });
    expect(await editOf(id)).toBeUndefined();
  });

  it.each([
    ['white space', stored.replaceAll(',', ',\n  ')],
    ['the order of keys', '{"id":1541815603606036481,"price":19.90,"secret":"old-secret","iban":"old-iban"}'],
    ['the spelling of a number', stored.replace('19.90', '19.9')],
    ['the mark of a hidden value', stored.replace('old-secret', '[redacted]')],
  ])('is absent if only %s differs', async (_name, payload) => {
    const { id } = await makeDead();
    expect(await editOf(await restart(id, payload, { reason: 'Again' }))).toBeUndefined();
    expect(await auditOf(id)).toMatchObject([
      { reason: 'Again', after: { payloadReplaced: true, payloadChanged: false } },
    ]);
  });

  it.each([
    ['changes the last digit of a long id', stored.replace('481}', '482}'), false],
    ['replaces a hidden value', withNewSecret, true],
    ['adds a hidden value', stored.replace('{', '{"more":{"secret":"new-secret"},'), true],
    ['removes a hidden value', '"new-iban"', true],
  ])('outlives the dead task, and logs no value, if it %s', async (_name, payload, hasHiddenChange) => {
    const { id } = await makeDead();
    const newId = await restart(id, payload);
    const edit = await editOf(newId);
    expect(edit).toMatchObject({ reason: null, hasHiddenChange });
    await here.delete([id]);
    expect([await here.statusOf(id), await editOf(newId)]).toEqual([404, edit]);
    const log = await spool.database.read((sql) =>
      sql.rows('SELECT before_state, after_state FROM audit_log'),
    );
    expect(JSON.stringify(log)).toContain('payloadChanged');
    expect(JSON.stringify(log)).not.toMatch(/iban|-secret|154181560360603648/);
  });

  it('is read from an entry of 0.9.0, and ends with its entry', async () => {
    const [changed, unchanged] = [await makeDead(), await makeDead()];
    const newIds = [await restart(changed.id, withNewSecret), await restart(unchanged.id, stored)];
    const asBefore =
      "UPDATE audit_log SET after_state = JSON_REMOVE(after_state, '$.payloadChanged', '$.hasHiddenChange')";
    for (const { id } of [changed, unchanged]) await changeEntry(id, asBefore);
    const edits = () => Promise.all(newIds.map((id) => editOf(id)));
    expect(await edits()).toMatchObject([{ hasHiddenChange: true }, undefined]);
    await here.delete([changed.id, unchanged.id]);
    expect(await edits()).toMatchObject([{ hasHiddenChange: false }, undefined]);
    await changeEntry(changed.id, 'DELETE FROM audit_log');
    expect(await edits()).toEqual([undefined, undefined]);
  });

  it('stays on its own task through a later restart and its undo', async () => {
    const { queue, id } = await makeDead();
    const editedId = await restart(id, corrected, { reason: 'First' });
    await killNext(queue);
    const bulk = await operations.run({ action: 'restart', filter: { ids: [editedId] } });
    expect(await editOf((await here.task(editedId)).restartedAs)).toBeUndefined();
    expect(await editOf(editedId)).toMatchObject({ reason: 'First' });
    await operations.command(bulk.id, 'undo');
    await until('the undo', async () => (await here.task(editedId)).state === 'DEAD');
    const lastId = await restart(editedId, withNewSecret, { reason: 'Second' });
    await here.complete([await here.takeOne(queue)]);
    expect([await editOf(editedId), await editOf(lastId)]).toMatchObject([
      { reason: 'First' },
      { reason: 'Second' },
    ]);
  });

  it('moves with its task to a queue whose reader cannot read the dead task', async () => {
    const [{ queue, id }, toQueue] = [await makeDead(), await here.makeQueue()];
    const newId = await restart(id, corrected, { reason: 'Ticket 88' });
    await operations.run({ action: 'move', filter: { queue }, toQueue });
    const reader = await callerForQueues(spool, [toQueue], ['read']);
    expect(await editOf(newId, reader)).toMatchObject({ reason: 'Ticket 88' });
    expect(await new TaskCalls(reader).statusOf(id)).toBe(404);
  });

  it('leaves only its reason after an erasure', async () => {
    const { id } = await makeDead();
    const newId = await restart(id, corrected, { reason: 'Ticket 88' });
    await operations.run({ action: 'erase', filter: { ids: [id] } });
    expect([await here.statusOf(id), await here.statusOf(newId)]).toEqual([404, 404]);
    expect(await auditOf(id)).toContainEqual(expect.objectContaining({ reason: 'Ticket 88' }));
  });
});

describe.each(['restart', 'delete'])('The reason of a call to %s dead tasks', (verb) => {
  it('is in the activity of the queue, and is neither empty nor too long', async () => {
    const { queue, id } = await makeDead();
    const send = async (reason) =>
      (await spool.call('POST', `/v1/dead-tasks/${verb}`, { ids: [id], reason })).status;
    const reason = '🧵'.repeat(limits.reasonCharacters / 2);
    const tooLong = 'x'.repeat(limits.reasonCharacters + 1);
    expect([await send(''), await send(tooLong), await send(reason)]).toEqual([400, 400, 200]);
    const { items } = await here.read(pageOf(auditEntry), `/v1/activity?queue=${queue}&limit=1`);
    expect(items).toMatchObject([{ action: `dead-task.${verb}`, reason }]);
  });
});
