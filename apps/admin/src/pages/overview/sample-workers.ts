export const sampleSteps = ['charge', 'pack', 'ship'];

/** The worker asks only for these types, and their prefix keeps it from completing a real task of the queue. */
export const sampleTypeOf = (step: string): string => `sample-${step}`;

const forEachType = (lineOf: (type: string) => string): string =>
  sampleSteps.map(sampleTypeOf).map(lineOf).join('\n');

/** The payload at which the worker fails. */
export const failingPayload = 'ship, but fail once';

/** Each task takes two seconds, so that a newcomer can watch the threads run. */
export interface SampleWorker {
  readonly file: string;
  readonly sourceOf: (url: string, queue: string) => string;
  /** They run in a clone in which Spool was started. */
  readonly commands: string;
}

const exportKey = `export SPOOL_API_KEY=$(node -p "require('./.data/first-credentials.json').apiKey")`;

export const typeScriptWorker: SampleWorker = {
  file: 'worker.mjs',
  sourceOf: (url, queue) => `import { Worker } from 'spool/client';

let hasFailed = false;
const run = async ({ id, payload }) => {
  await new Promise((resolve) => setTimeout(resolve, 2000));
  if (payload === '${failingPayload}' && !hasFailed) {
    hasFailed = true;
    throw new Error('The first try fails.');
  }
  console.log(\`Task \${id}: \${payload}\`);
};
const worker = new Worker({
  url: '${url}',
  apiKey: process.env.SPOOL_API_KEY,
  queue: '${queue}',
  handlers: {
${forEachType((type) => `    '${type}': run,`)}
  },
});
process.once('SIGINT', () => worker.stop());
await worker.start();
`,
  commands: `${exportKey}
node worker.mjs
`,
};

export const javaWorker: SampleWorker = {
  file: 'Worker.java',
  sourceOf: (url, queue) => `import dev.spool.client.Handler;
import dev.spool.client.SpoolClient;
import java.util.concurrent.atomic.AtomicBoolean;

public class Worker {
  public static void main(String[] args) {
    var hasFailed = new AtomicBoolean();
    var spool = SpoolClient.builder().url("${url}").build();
    Handler<Object> run = task -> {
      Thread.sleep(2000);
      if ("${failingPayload}".equals(task.payload()) && !hasFailed.getAndSet(true)) {
        throw new IllegalStateException("The first try fails.");
      }
      System.out.println("Task " + task.id() + ": " + task.payload());
      return null;
    };
    spool.worker("${queue}")
${forEachType((type) => `      .handle("${type}", Object.class, run)`)}
      .start();
  }
}
`,
  commands: `${exportKey}
library=sdks/java/spool-client
mvn -q -f $library compile dependency:copy-dependencies
java -cp "$library/target/classes:$library/target/dependency/*" Worker.java
`,
};

export const pythonWorker: SampleWorker = {
  file: 'worker.py',
  sourceOf: (url, queue) => `from threading import Event
from time import sleep
from spool import Client, Task, Worker

worker = Worker("${queue}", client=Client("${url}"))
has_failed = Event()

${forEachType((type) => `@worker.handler("${type}")`)}
def run(task: Task[object]) -> None:
    sleep(2)
    if task.payload == "${failingPayload}" and not has_failed.is_set():
        has_failed.set()
        raise RuntimeError("The first try fails.")
    print(f"Task {task.id}: {task.payload}", flush=True)

worker.run()
`,
  commands: `${exportKey}
python3 -m venv .venv
.venv/bin/pip install -q ./sdks/python
.venv/bin/python worker.py
`,
};
