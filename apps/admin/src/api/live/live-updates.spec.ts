import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { concerns, Screen, type LiveScope } from './live-updates.js';

describe('A change', () => {
  const inOrders = [{ kind: 'tasks', queues: ['orders'] }] as const;
  const tellsOf = (scope: LiveScope) => concerns([{ kind: 'tasks', queues: [...inOrders[0].queues] }], scope);

  it('concerns a query of its kind, in its queue or in all', () => {
    expect(tellsOf({ changes: ['tasks'] })).toBe(true);
    expect(tellsOf({ changes: ['tasks'], queue: 'orders' })).toBe(true);
    expect(tellsOf({ changes: ['tasks'], queue: 'mail' })).toBe(false);
    expect(tellsOf({ changes: ['queues', 'operations'], queue: 'orders' })).toBe(false);
  });

  it('concerns a query without a scope, and none that shows no changes', () => {
    expect(tellsOf({})).toBe(true);
    expect(tellsOf({ changes: [] })).toBe(false);
    expect(concerns('everything', { changes: [] })).toBe(true);
  });

  it.each([[null], [[]]])('with the queues %j concerns the queries of every queue', (queues) => {
    expect(concerns([{ kind: 'operations', queues }], { changes: ['operations'], queue: 'mail' })).toBe(true);
  });
});

describe('The screen', () => {
  const queryClient = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, retry: false } } });
  const screen = new Screen(queryClient);
  let reads: string[] = [];
  let endings: (() => void)[] = [];

  beforeEach(() => {
    reads = [];
  });

  afterEach(() => {
    for (const end of endings) end();
    endings = [];
    queryClient.clear();
  });

  const show = async (name: string, scope: LiveScope, read = async (): Promise<unknown> => name) => {
    const observer = new QueryObserver(queryClient, {
      queryKey: [name],
      queryFn: () => {
        reads.push(name);
        return read();
      },
      meta: { ...scope },
    });
    endings.push(observer.subscribe(() => undefined));
    await observer.refetch();
    reads = [];
  };

  it('reads again what shows the change, and nothing else', async () => {
    await show('tasks', { changes: ['tasks'] });
    await show('groups', { changes: ['dead-tasks'] });

    screen.mark([{ kind: 'tasks', queues: ['orders'] }]);
    expect(await screen.refresh()).toEqual({ isReached: true, isWaiting: false, readCount: 1 });
    expect(await screen.refresh()).toEqual({ isReached: true, isWaiting: false, readCount: 0 });

    expect(reads).toEqual(['tasks']);
  });

  it('collects the changes of a query for its interval', async () => {
    await show('workers', { minIntervalMs: 5_000 });
    screen.mark('everything');

    expect(await screen.refresh(Date.now() + 1_000)).toMatchObject({ isWaiting: true, readCount: 0 });
    expect(await screen.refresh(Date.now() + 5_000)).toMatchObject({ isWaiting: false, readCount: 1 });

    expect(reads).toEqual(['workers']);
  });

  it('reads again after a read that began before the change', async () => {
    let respond: (() => void) | undefined;
    await show('tasks', {});
    const slow = new QueryObserver(queryClient, {
      queryKey: ['slow'],
      queryFn: () =>
        new Promise<string>((resolve) => {
          reads.push('slow');
          respond = () => resolve('answer');
        }),
    });
    endings.push(slow.subscribe(() => undefined));

    screen.mark('everything');
    expect(await screen.refresh()).toMatchObject({ isWaiting: true, readCount: 1 });
    respond?.();
    await slow.refetch({ cancelRefetch: false });
    const again = screen.refresh();
    respond?.();

    expect(await again).toEqual({ isReached: true, isWaiting: false, readCount: 1 });
    expect(reads).toEqual(['slow', 'tasks', 'slow']);
  });

  it('does not wait for queries that are no longer shown', async () => {
    await show('workers', { minIntervalMs: 5_000 });
    screen.mark('everything');
    endings.pop()?.();

    expect(await screen.refresh()).toEqual({ isReached: true, isWaiting: false, readCount: 0 });
  });

  it('reports that the service is not reachable', async () => {
    await show('tasks', {}, () => Promise.reject(new Error('The network is away')));
    screen.mark('everything');

    expect(await screen.refresh()).toMatchObject({ isReached: false });
  });
});
