import { Tabs } from '@mantine/core';
import type { Queue } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useSession } from '../../api/session.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import { serviceUrl } from '../../ui/base-path.js';
import { CopyText } from '../../ui/buttons/buttons.js';
import { UntrustedBlock } from '../../ui/text/text.js';
import { javaWorker, pythonWorker, typeScriptWorker, type SampleWorker } from './sample-workers.js';

const Code = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <div className="step-code">
    <UntrustedBlock label={label} text={text} />
    <CopyText text={text} label={`Copy the ${label.toLowerCase()}`} />
  </div>
);

interface WorkerGuideProps {
  readonly queue: string;
  readonly worker: SampleWorker;
  /** What the commands need, and how to get the library into another project. */
  readonly children: ReactNode;
}

const NewKeyLink = () =>
  useMayOpen()('/settings?part=keys') ? (
    <Link to="/settings" search={{ part: 'keys', create: 'yes' }}>
      create an API key
    </Link>
  ) : (
    'ask an administrator of every queue for an API key'
  );

const WorkerGuide = ({ queue, worker: { file, sourceOf, commands }, children }: WorkerGuideProps) => (
  <>
    <p>
      Save this worker as <code>{file}</code> in the folder where you started Spool.
    </p>
    <Code label="Worker" text={sourceOf(serviceUrl(), queue)} />
    <p>Run it in a second terminal, leave it running, and watch the two threads above.</p>
    <Code label="Commands" text={commands} />
    <p className="faint">
      The first line reads the API key that Spool saved to a file at its first start. Without that file,{' '}
      <NewKeyLink /> and export it as <code>SPOOL_API_KEY</code> instead.
    </p>
    <p className="faint">{children} </p>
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

/** The ways to run the tasks of a queue. */
export const FirstWorker = ({ queue: { name, push } }: { readonly queue: Queue }) => (
  <Tabs className="page-tabs" defaultValue={push === null ? 'typescript' : 'push'} keepMounted={false}>
    <Tabs.List>
      <Tabs.Tab value="typescript">TypeScript</Tabs.Tab>
      <Tabs.Tab value="java">Java</Tabs.Tab>
      <Tabs.Tab value="python">Python</Tabs.Tab>
      <Tabs.Tab value="push">Push</Tabs.Tab>
    </Tabs.List>
    <Tabs.Panel value="typescript">
      <WorkerGuide queue={name} worker={typeScriptWorker}>
        The worker is plain JavaScript, and the client has types. A clone of Spool’s repository already
        contains the client. For your own project, run <code>npm run package</code> in a clone, and install{' '}
        <code>dist/packages/spool-*.tgz</code>.
      </WorkerGuide>
    </Tabs.Panel>
    <Tabs.Panel value="java">
      <WorkerGuide queue={name} worker={javaWorker}>
        The commands need Java 25 or newer, Maven 3.10 or newer, and a clone of Spool’s repository, which
        contains the library. For your own project, follow <code>docs/guides/java.md</code> or{' '}
        <code>docs/guides/spring-boot.md</code> in the clone.
      </WorkerGuide>
    </Tabs.Panel>
    <Tabs.Panel value="python">
      <WorkerGuide queue={name} worker={pythonWorker}>
        The commands need Python 3.15 or newer, and a clone of Spool’s repository, which contains the library.
        For your own project, follow <code>docs/guides/python.md</code> in the clone.
      </WorkerGuide>
    </Tabs.Panel>
    <Tabs.Panel value="push">
      <PushGuide queue={name} />
    </Tabs.Panel>
  </Tabs>
);
