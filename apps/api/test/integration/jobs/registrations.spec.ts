import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { ModulesContainer } from '@nestjs/core';
import * as contracts from '@spool/contracts';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { migrations } from '../../../src/database/migrations/index.js';
import { JOBS } from '../../../src/scheduler/job-scheduler.js';

const spool = setUpSpool();

const folder = path.resolve(import.meta.dirname, '../../../src');
const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.spec)\.ts$/.test(file))
  .map((file) => readFileSync(path.join(folder, file), 'utf8'));

const declared = (pattern: RegExp) =>
  sources.flatMap((code) => [...code.matchAll(pattern)].map(([, name = '']) => name)).toSorted();

const namesOf = (classes: readonly { name: string }[]) => classes.map(({ name }) => name).toSorted();

describe('The service', () => {
  it('runs every class that implements Job: list a new one in the module of its feature', () => {
    const jobs = spool.application.app.get<object[]>(JOBS).map((job) => job.constructor);
    expect(namesOf(jobs)).toEqual(declared(/^export class (\w+)[^{]*\bimplements\b[^{]*\bJob\b/gm));
  });

  it('serves every controller: list a new one in the module of its feature', () => {
    const modules = [...spool.application.app.get(ModulesContainer).values()];
    expect(namesOf(modules.flatMap(({ controllers }) => [...controllers.values()]))).toEqual(
      declared(/^@Controller\([^]*?\bclass (\w+)/gm),
    );
  });

  it('applies every migration: list a new one at the end of migrations/index.ts', () => {
    expect(namesOf(migrations)).toEqual(declared(/^export class (\w+\d{13})\b/gm));
  });

  it('has every group of routes once: list a new one in routes.ts and index.ts of the contracts', () => {
    const names = Object.entries(contracts).flatMap(([name, group]) =>
      name.endsWith('Routes') ? Object.keys(group) : [],
    );
    expect(Object.keys(contracts.routes).toSorted()).toEqual(names.toSorted());
  });
});
