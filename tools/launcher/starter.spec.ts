// @nightly It starts many programs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, describe, expect, it, jest } from '@jest/globals';
import { startersAmong } from './starter.ts';

jest.setTimeout(60_000);

it.each<[string[], number]>([
  [['sh -c spool server', 'npm exec spool server', '-bash'], 2],
  [['npm start', 'sh -c npm start'], 1],
  [['sh -c a && spool server > log 2>&1', 'npm run serve'], 2],
  [['sh -c spool server', 'npm exec spool server', 'sh -c npx spool server', 'npm run serve'], 4],
  [['/bin/sh -c spool server', 'node /usr/lib/yarn/bin/yarn.js serve'], 2],
  [['/usr/bin/node /my shop/.yarn/releases/yarn-4.1.0.cjs spool server'], 1],
  [['node /usr/bin/pnpm exec spool server'], 1],
  [['/home/me/.local/share/pnpm/pnpm exec spool server'], 1],
  [['sh -c spool server', 'npm exec spool server', 'sh -c npx spool server & sleep 9', 'npm run up'], 2],
  [['sh -c spool server & sleep 9', 'npm run up'], 0],
  [['sh -c nohup spool server', 'npm run up'], 0],
  [['sh ./up.sh', 'sh -c ./up.sh', 'npm run up'], 0],
  [['node supervisor.js', 'sh -c node supervisor.js', 'npm start'], 0],
  [['node /home/npm/supervisor.js'], 0],
  [['sh -c spool server', '/usr/bin/python3 /usr/bin/supervisord'], 0],
  [['-bash'], 0],
])('of the ancestors %j, %i are starters', (commands, count) => {
  expect(startersAmong(commands.map((command, pid) => ({ pid, command })))).toHaveLength(count);
});

describe('A process that npm started', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'spool-starter-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  // Its last timer comes after the watch's, so "stays" means that the watch has looked.
  const program = `
    import { whenStarterEnds } from ${JSON.stringify(new URL('./starter.ts', import.meta.url).href)};
    const end = (word) => { console.log(word); process.exit(); };
    whenStarterEnds(() => end('stops'));
    process.on('SIGUSR2', () => setTimeout(() => end('stays'), 500));
    setTimeout(() => end('forgotten'), 60_000);
    console.log(process.pid);`;
  const scripts = {
    // The second command keeps any shell from replacing itself with the first.
    foreground: 'node program.mjs; true',
    nohup: 'nohup node program.mjs & wait',
    supervised: `node -e "require('child_process').spawn('node', ['program.mjs'], { stdio: 'inherit' })"`,
  };
  writeFileSync(path.join(folder, 'program.mjs'), program);
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ scripts }));

  it.each([
    ['foreground', 'SIGTERM', 'stops'],
    ['foreground', 'SIGKILL', 'stops'],
    ['nohup', 'SIGTERM', 'stays'],
    ['supervised', 'SIGTERM', 'stays'],
  ] as const)('as "%s", after %s to npm, %s', async (script, signal, outcome) => {
    const npm = spawn('npm', ['run', '--silent', script], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const lines = createInterface({ input: npm.stdout })[Symbol.asyncIterator]();
    const pid = Number((await lines.next()).value);
    npm.kill(signal);
    await once(npm, 'exit');
    if (outcome === 'stays') process.kill(pid, 'SIGUSR2');
    expect((await lines.next()).value).toBe(outcome);
  });
});
