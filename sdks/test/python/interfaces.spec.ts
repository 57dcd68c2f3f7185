// @slow runs griffe
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { unexpected } from '@spool/api/test/compatibility/exceptions.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { buildTimeoutMs, run } from '../java/maven.js';
import { lastRelease, unpack } from '../support/releases.js';
import { inVenv, pythonEnvironment, pythonRoot } from './venv.js';

beforeAll(pythonEnvironment, buildTimeoutMs);
const folder = setUpFolder();

const breaksOf = async (current: string) => {
  const released = await unpack(lastRelease.name, 'python', `${folder()}/released`);
  const printed = await run(pythonRoot, [inVenv('python'), 'tests/interfaces.py', released, current]);
  return printed.split('\n').filter(Boolean);
};

describe('Python programs of the last release', () => {
  it('find every name, parameter, type and flag', async () => {
    expect(unexpected('python', await breaksOf(pythonRoot))).toEqual([]);
  });
});

describe('The guard of Python @nightly', () => {
  /** The edits apply to the recording, whose text changes only with a release. Each replaces all matches in a file. */
  const breaksAfter = async (name: string, edits: string[][]) => {
    const changed = await unpack(lastRelease.name, 'python', `${folder()}/${name}`);
    for (const [, file, before, after] of edits) {
      const source = `${changed}/src/spool/${file}`;
      const text = readFileSync(source, 'utf8');
      expect(text).toContain(before);
      writeFileSync(source, text.replaceAll(before, after));
    }
    return breaksOf(changed);
  };
  const parse = '    options = parser';

  const refused = [
    [
      'a removed method',
      '_worker.py',
      'def default_handler[',
      'def _handler[',
      'Worker.default_handler: Public object was removed',
    ],
    ['a removed export', '__init__.py', 'from ._push import verify_push\n', '', 'verify_push'],
    [
      'a removed export of a subpackage',
      'outbox/__init__.py',
      'from spool.outbox._dbapi import Outbox\n',
      '',
      'spool.outbox.Outbox',
    ],
    [
      'a removed method in a submodule',
      'outbox/django.py',
      'def enqueue(',
      'def add(',
      'DjangoOutbox.enqueue: Public',
    ],
    [
      'a removed method of a private base',
      'testing.py',
      'def enqueued[',
      'def stored[',
      'FakeClient.enqueued: Public',
    ],
    [
      'a removed field',
      '_new_task.py',
      '    limit_key: str | None = None\n',
      '',
      'NewTask.__init__(limit_key)',
    ],
    [
      'a removed attribute',
      '_errors.py',
      'self.error_type =',
      'self.kind =',
      'TaskFailedError.error_type: Public',
    ],
    [
      'a renamed parameter',
      '_worker.py',
      'worker_id: str',
      'name: str',
      'Worker.__init__(worker_id): Parameter was removed',
    ],
    ['a required parameter', '_worker.py', 'def run(self)', 'def run(self, mode: str)', 'Worker.run(mode)'],
    [
      'another default',
      '_worker.py',
      'int = 10,',
      'int = 11,',
      'Worker.__init__(concurrency): Parameter default',
    ],
    [
      'a narrower parameter',
      '_new_task.py',
      '"keep", "replace", "debounce"]',
      '"keep"]',
      'NewTask.__init__ took dedup_mode',
    ],
    [
      'a wider result',
      '_worker.py',
      'None = None) -> bool:',
      'None = None) -> bool | None:',
      'Worker.stop gave bool',
    ],
    [
      'a method that becomes async',
      '_worker.py',
      'def start(',
      'async def start(',
      'Worker.start is now async',
    ],
    [
      'a removed base',
      '_errors.py',
      'Error(NonRetryableError)',
      'Error(Exception)',
      'loses the base NonRetryableError',
    ],
    [
      'a new member of a protocol',
      '_codec.py',
      '\n\nclass JsonCodec',
      '\n    def size(self) -> int: ...\nclass JsonCodec',
      'Codec requires the new member size',
    ],
    [
      'a removed command',
      '../../pyproject.toml',
      'spool-worker =',
      'worker =',
      'The command spool-worker is removed',
    ],
    ['a removed flag', '__main__.py', 'prog=', 'add_help=False, prog=', '--help is removed'],
    [
      'a required flag',
      '__main__.py',
      parse,
      `    parser.add_argument("--app", required=True)\n${parse}`,
      '--app is now required',
    ],
    ['fewer arguments', '__main__.py', 'nargs="+"', 'nargs=1', 'argument 1 has another'],
  ];
  let breaks: string[] = [];
  beforeAll(async () => {
    breaks = await breaksAfter('refused', refused);
  }, buildTimeoutMs);

  it.each(refused.map((edit) => [edit[0], edit[4]]))('refuses %s', (_change, finding) => {
    expect(breaks).toContainEqual(expect.stringContaining(finding));
  });

  it('accepts additions, and changes of what is private', async () => {
    const edits = [
      ['an added method', '_worker.py', '    def run(', '    def pause(self) -> None: ...\n    def run('],
      ['an optional parameter', '_worker.py', 'def run(self)', 'def run(self, *, mode: str = "")'],
      ['an optional field', '_new_task.py', '    awaited: bool', '    note: str = ""\n    awaited: bool'],
      ['a wider parameter', '_worker.py', 'concurrency: int', 'concurrency: int | None'],
      ['an optional flag', '__main__.py', parse, `    parser.add_argument("--app")\n${parse}`],
      ['a private method', '_worker.py', '_check_not_running', '_check_idle'],
      ['a private base', 'testing.py', '_Fake', '_InMemory'],
      [
        'an internal constructor',
        '_task.py',
        'attempt: AttemptState\n',
        'attempt: AttemptState, more: int\n',
      ],
    ];
    expect(await breaksAfter('accepted', edits)).toEqual([]);
  });
});
