import { describe, expect, it } from '@jest/globals';
import { makeDeadThreads, takeOne } from '@spool/test-bed/support/picture.js';
import { movePointerAway, setUpConsole, toast } from './support/console.js';
import { expectGone, expectShown } from './support/page-checks.js';

const stage = setUpConsole();

/** The first ids are also numbers of attempts, so only the link tells the rows apart. */
const deadRow = (page, id) =>
  page
    .getByRole('table', { name: 'Dead tasks' })
    .getByRole('row')
    .filter({ has: page.getByRole('link', { name: id, exact: true }) });

describe('the page of dead tasks', () => {
  it('restarts one task: the toast names the new id and the row disappears', async () => {
    const [first = '', second = ''] = await makeDeadThreads(stage.client, 'restart-one', 2);
    const page = await stage.open('/dlq?queue=restart-one&view=tasks');

    await page.getByRole('button', { name: `Restart ${first}` }).click();

    await expectShown(toast(page, new RegExp(`Restarted task ${first} as task \\d+`)));
    await movePointerAway(page);
    await expectGone(deadRow(page, first));
    expect(await deadRow(page, second).isVisible()).toBe(true);
    const newId = await toast(page, 'Restarted').getByRole('link').first().innerText();
    expect(await stage.client.tasks.get(newId)).toMatchObject({ restartedFrom: first, state: 'ENQUEUED' });
    expect(await takeOne(stage.client, 'restart-one')).toMatchObject({ id: newId, attempt: 1 });

    await toast(page, 'Restarted').getByRole('link', { name: 'See the result' }).click();
    await expectShown(page.getByText('All are restarted: 0 completed and 1 has not finished.'));
  });

  it('undoes a restart from the toast: the task is dead again', async () => {
    const [id = ''] = await makeDeadThreads(stage.client, 'taken-back', 1);
    const page = await stage.open('/dlq?queue=taken-back&view=tasks');
    await page.getByRole('button', { name: `Restart ${id}` }).click();
    await expectShown(toast(page, `Restarted task ${id} as`));
    expect(await stage.client.tasks.get(id)).toMatchObject({ state: 'RESTARTED' });

    await toast(page, `Restarted task ${id} as`).getByRole('button', { name: 'Undo' }).click();

    await expectShown(toast(page, `Task ${id} is dead again`));
    expect(await stage.client.tasks.get(id)).toMatchObject({ state: 'DEAD' });
  });
});
