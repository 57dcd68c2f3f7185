import { Tabs } from '@mantine/core';
import type { Queue } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { useSession } from '../../api/session.js';
import { CopyText } from '../../components/buttons.js';
import { UntrustedBlock } from '../../components/text.js';

/** The worker asks only for this type, so it never completes a real task of the queue. */
export const sampleType = 'hello';

/** The payload at which the worker fails. */
export const failingPayload = 'fail once';

const workerOf = (url: string, queue: string): string => `import { Worker } from 'spool/client';

let hasFailed = false;
const worker = new Worker({
  url: '${url}',
  apiKey: process.env.SPOOL_API_KEY,
  queue: '${queue}',
  handlers: {
    ${sampleType}: ({ id, payload }) => {
      if (payload === '${failingPayload}' && !hasFailed) {
        hasFailed = true;
        throw new Error('The first try fails.');
      }
      console.log(\`Task \${id}: \${payload}\`);
    },
  },
});
process.once('SIGINT', () => worker.stop());
await worker.start();
`;

const commands = `export SPOOL_API_KEY=$(node -p "require('./.data/first-credentials.json').apiKey")
npx --no -- tsc --ignoreConfig --module node20 --types node --skipLibCheck worker.mts
node worker.mjs
`;

const Code = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <div className="step-code">
    <UntrustedBlock label={label} text={text} />
    <CopyText text={text} label={`Copy the ${label.toLowerCase()}`} />
  </div>
);

const WorkerGuide = ({ queue }: { readonly queue: string }) => (
  <>
    <p>
      Save this as <code>worker.mts</code> in the folder where you started Spool.
    </p>
    <Code label="Worker" text={workerOf(window.location.origin, queue)} />
    <p>Run it in a second terminal, and leave it running.</p>
    <Code label="Commands" text={commands} />
    <p className="faint">
      The first line reads the API key that Spool saved to a file at its first start. Without that file,{' '}
      <Link to="/settings" search={{ part: 'keys', create: 'yes' }}>
        create an API key
      </Link>{' '}
      and export it as <code>SPOOL_API_KEY</code> instead.
    </p>
    <p className="faint">
      A clone of Spool’s repository already contains the client and the compiler. For your own project, run{' '}
      <code>npm run package</code> in a clone. Then install <code>dist/packages/spool-*.tgz</code>, TypeScript
      6 or newer, and <code>@types/node</code>.
    </p>
  </>
);

const PushGuide = ({ queue }: { readonly queue: string }) => {
  const coversEveryQueue = useSession().data?.queues.includes('*') ?? false;
  return (
    <>
      <p>
        Spool can post each task to an HTTP endpoint in any language. A response with a status of 2xx
        completes the task. The setting <code>SPOOL_PUSH_ALLOW</code> must list the host of the endpoint. With
        the private database, the setting lists 127.0.0.1 by default. The form shows the secret with which the
        endpoint verifies the requests.
      </p>
      <p>
        {coversEveryQueue ? (
          <Link to="/queues/$queue" params={{ queue }} search={{ edit: 'push' }}>
            Set the push address of {queue}
          </Link>
        ) : (
          'Only an administrator of every queue can set the address.'
        )}
      </p>
    </>
  );
};

/** The two ways to run the tasks of a queue. */
export const FirstWorker = ({ queue: { name, push } }: { readonly queue: Queue }) => (
  <Tabs className="page-tabs" defaultValue={push === null ? 'worker' : 'push'} keepMounted={false}>
    <Tabs.List>
      <Tabs.Tab value="worker">A worker in TypeScript</Tabs.Tab>
      <Tabs.Tab value="push">A push address</Tabs.Tab>
    </Tabs.List>
    <Tabs.Panel value="worker">
      <WorkerGuide queue={name} />
    </Tabs.Panel>
    <Tabs.Panel value="push">
      <PushGuide queue={name} />
    </Tabs.Panel>
  </Tabs>
);
