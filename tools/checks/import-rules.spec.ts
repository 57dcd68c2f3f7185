import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The path and text of a file, and the rule that must refuse it; undefined: the linter allows it. */
const cases: [file: string, text: string, rule: string | undefined][] = [
  ['libs/thread-engine/src/package.ts', `import 'zod';`, 'no-restricted-imports'],
  ['libs/thread-engine/src/built-in.ts', `import 'node:fs';`, 'no-restricted-imports'],
  ['libs/thread-engine/src/re-export.ts', `export { z } from 'zod';`, 'no-restricted-imports'],
  ['libs/thread-engine/src/own-file.ts', `import './order.js';`, undefined],
  ['libs/thread-engine/src/clock.ts', `export const now = () => Date.now();`, 'no-restricted-properties'],
  [
    'libs/thread-engine/src/chance.ts',
    `export const roll = () => Math.random();`,
    'no-restricted-properties',
  ],
  ['libs/thread-engine/src/date.ts', `export const today = () => new Date();`, 'no-restricted-globals'],
  ['libs/thread-engine/src/env.ts', `export const env = () => process.env;`, 'no-restricted-globals'],
  ['libs/thread-engine/src/later.ts', `export const wait = async () => 1;`, 'no-async-await'],
  ['libs/oracle/src/engine.ts', `import '@spool/thread-engine';`, 'no-restricted-imports'],
  ['libs/oracle/src/own-file.ts', `import './oracle.js';`, undefined],
  ['libs/contracts/src/zod.ts', `import 'zod';`, undefined],
  ['libs/contracts/src/engine.ts', `import '@spool/thread-engine';`, 'no-restricted-imports'],
  ['libs/contracts/src/package.ts', `import 'rxjs';`, 'no-restricted-imports'],
  ['libs/client/src/contracts.ts', `import '@spool/contracts';`, undefined],
  ['libs/client/src/engine.ts', `import '@spool/thread-engine';`, 'no-restricted-imports'],
  ['libs/client/src/escape.ts', `import '../../../apps/api/src/main.js';`, 'no-restricted-imports'],
  ['libs/client/src/testing/engine.ts', `import '@spool/thread-engine';`, undefined],
  ['libs/nestjs/src/contracts.ts', `import '@spool/contracts';`, 'no-restricted-imports'],
  ['apps/cli/src/client.ts', `import '@spool/client'; import 'commander'; import 'node:fs';`, undefined],
  ['apps/cli/src/engine.ts', `import '@spool/thread-engine';`, 'no-restricted-imports'],
  ['apps/cli/src/sql.ts', `import 'mysql2/promise';`, 'no-restricted-imports'],
  ['apps/admin/src/client.ts', `import '@spool/client';`, undefined],
  ['apps/admin/src/engine.ts', `import '@spool/thread-engine';`, 'no-restricted-imports'],
  ['apps/admin/src/server.ts', `import '@nestjs/common';`, 'no-restricted-imports'],
  [
    'apps/admin/src/mutation.ts',
    `import { useMutation } from '@tanstack/react-query';`,
    'no-restricted-imports',
  ],
  ['apps/admin/src/app/down.ts', `import '../pages/tasks/page.js';`, undefined],
  [
    'apps/admin/src/pages/tasks/down.ts',
    `import '../../features/tasks/a.js'; import '../../ui/b.js';`,
    undefined,
  ],
  ['apps/admin/src/pages/tasks/page.ts', `import '../queues/page.js';`, 'no-restricted-imports'],
  ['apps/admin/src/pages/tasks/up.ts', `import '../../app/router.js';`, 'no-restricted-imports'],
  ['apps/admin/src/features/threads/down.ts', `import '../tasks/a.js'; import '../../api/b.js';`, undefined],
  ['apps/admin/src/features/tasks/up.ts', `import '../threads/a.js';`, 'no-restricted-imports'],
  ['apps/admin/src/features/tasks/page.ts', `import '../../pages/tasks/a.js';`, 'no-restricted-imports'],
  ['apps/admin/src/features/unlisted/a.ts', `import '../tasks/a.js';`, 'no-restricted-imports'],
  ['apps/admin/src/api/up.ts', `import '../features/tasks/a.js';`, 'no-restricted-imports'],
  ['apps/admin/src/ui/forms/up.ts', `import '../../api/client.js';`, 'no-restricted-imports'],
  ['apps/admin/src/query.ts', `import { useQuery } from '@tanstack/react-query';`, undefined],
  ['apps/api/src/app.ts', `import '@spool/thread-engine'; import '@spool/contracts';`, undefined],
  ['apps/api/src/client.ts', `import '@spool/client';`, 'no-restricted-imports'],
  ['apps/api/src/core/sql.ts', `import 'typeorm';`, 'no-restricted-imports'],
  ['apps/api/src/features/queues/sql.ts', `import 'mysql2/promise';`, 'no-restricted-imports'],
  [
    'apps/api/src/features/queues/neighbour.ts',
    `import '../tasks/tasks.service.js';`,
    'no-restricted-imports',
  ],
  ['apps/api/src/features/queues/new.ts', `import '../new-feature/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/features/tasks/deep/neighbour.ts', `import '../../leases/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/features/queues/down.ts', `import '../../http/x.js'; import '../../store/x.js';`, undefined],
  ['apps/api/src/http/up.ts', `import '../features/tasks/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/core/claim/up.ts', `import '../../http/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/core/claim/down.ts', `import '../change/x.js'; import '../transaction/x.js';`, undefined],
  ['apps/api/src/core/change/up.ts', `import '../claim/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/core/transaction/up.ts', `import '../change/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/core/transaction/far-up.ts', `import '../claim/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/outbound/up.ts', `import '../core/claim/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/scheduler/up.ts', `import '../features/push/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/store/outbound.ts', `import '../outbound/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/store/up.ts', `import '../core/claim/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/database/up.ts', `import type { X } from '../store/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/telemetry/up.ts', `import '../database/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/config/up.ts', `import '../telemetry/x.js';`, 'no-restricted-imports'],
  ['apps/api/src/shared/up.ts', `import '../config/x.js';`, 'no-restricted-imports'],
  ['bench/src/hen.ts', `import type { Egg } from './egg.ts'; export type Hen = Egg[];`, 'no-cycle'],
  ['bench/src/egg.ts', `import type { Hen } from './hen.ts'; export type Egg = Hen[];`, 'no-cycle'],
  ['apps/api/src/store/sql.ts', `import 'typeorm'; import 'mysql2';`, undefined],
  ['apps/api/src/database/sql.ts', `import 'typeorm';`, undefined],
];

interface Diagnostic {
  code: string;
  filename: string;
}

let folder: string;
let refusals: Map<string, string[]>;

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'spool-import-rules-'));
  writeFileSync(
    path.join(folder, 'oxlint.config.mts'),
    `import config from ${JSON.stringify(new URL('../../oxlint.config.ts', import.meta.url).href)};
    export default { ...config, options: { typeAware: false } };`,
  );
  for (const [file, text] of cases) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), `${text}\n`);
  }
  const oxlint = path.join(root, 'node_modules', '.bin', 'oxlint');
  const { stdout } = spawnSync(oxlint, ['-c', 'oxlint.config.mts', '-f', 'json', '.'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const { diagnostics }: { diagnostics: Diagnostic[] } = JSON.parse(stdout);
  refusals = new Map(cases.map(([file]) => [file, []]));
  for (const { code, filename } of diagnostics) refusals.get(filename)?.push(code);
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('The import rules of oxlint.config.ts', () => {
  it.each(cases.filter(([, , rule]) => rule !== undefined))('refuse %s: %s', (file, _text, rule) => {
    expect(refusals.get(file)).toEqual(expect.arrayContaining([expect.stringContaining(`(${rule})`)]));
  });

  it.each(cases.filter(([, , rule]) => rule === undefined))('allow %s: %s', (file) => {
    expect(refusals.get(file)?.filter((code) => code.includes('no-restricted'))).toEqual([]);
  });
});
