import { startReceiver } from './push-receiver.js';
import { forAllTests } from './spool.js';

/** Sets up a receiver for all tests, which responds as its `response` says. */
export const setUpRecordingReceiver = () =>
  forAllTests(
    async () => {
      const given = { status: 200, body: 'thanks' };
      const receiver = await startReceiver(({ response }) =>
        response.writeHead(given.status).end(given.body),
      );
      return { ...receiver, response: given };
    },
    async ({ close }) => close(),
  );
