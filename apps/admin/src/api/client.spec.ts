import { describe, expect, it } from '@jest/globals';
import { QueryObserver } from '@tanstack/react-query';
import { createQueryClient } from './client.js';

const failure = new Error('The database is away.');

/** A query that is shown, and whose first read has failed. */
const showFailed = async () => {
  let calls = 0;
  const observer = new QueryObserver(
    createQueryClient(() => undefined),
    {
      queryKey: ['part'],
      queryFn: () => ((calls += 1) === 1 ? Promise.reject(failure) : Promise.resolve('loaded')),
      gcTime: Infinity,
    },
  );
  const hide = observer.subscribe(() => undefined);
  await observer.refetch();
  return { observer, hide };
};

describe('a query that has failed', () => {
  it('keeps its error until the next response', async () => {
    const { observer, hide } = await showFailed();
    const read = observer.refetch();
    expect(observer.getCurrentResult()).toMatchObject({ isPending: false, isFetching: true, error: failure });
    expect(await read).toMatchObject({ data: 'loaded', error: null });
    hide();
  });

  it('loads without its error when it is shown again', async () => {
    const { observer, hide } = await showFailed();
    hide();
    const hideAgain = observer.subscribe(() => undefined);
    expect(observer.getCurrentResult()).toMatchObject({ isPending: true, error: null });
    hideAgain();
  });
});
