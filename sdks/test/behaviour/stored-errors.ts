/** What the service keeps of an error's message. */
import type { Outcomes } from './differences.js';
import { makeQueue, send, type Service } from './service.js';

const messages = {
  password: 'No connection to mysql://app:s3cret@db/shop',
  'address in a query': 'GET https://host:8443?to=ann@example.com failed',
  'Java object': 'Too many requests for HttpDestination[http://host:8080]@6d06d69c',
  'separated fields': 'http://host:8080|ann@example.com',
  'text without blanks': '请求http://host:8080失败，请联系ann@example.com',
};

export const observeStoredErrors = async (service: Service): Promise<Outcomes> => {
  const outcomes: Record<string, string> = {};
  for (const [name, message] of Object.entries(messages)) {
    const [task] = await (await makeQueue(service, {}, [{ payload: null }])).take();
    const address = `/v1/tasks/${task?.id}`;
    await send(service, 'POST', `${address}/fail`, { leaseToken: task?.leaseToken, error: { message } });
    const { history } = await send<{ history: { error: { message: string } }[] }>(service, 'GET', address);
    outcomes[name] = history.map(({ error }) => error.message).join();
  }
  return outcomes;
};
