// @builds package
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { Spec, Validation } from '@cyclonedx/cyclonedx-library';
import { describe, expect, it } from '@jest/globals';
import { root } from './support.ts';

interface Component {
  name: string;
  group?: string;
  version: string;
  purl: string;
  'bom-ref': string;
  licenses?: unknown[];
  components?: Component[];
}

const shipped = path.join(root, 'dist/spool');
const read = (file: string): string => readFileSync(path.join(shipped, file), 'utf8');
const manifestOf = (folder: string) =>
  JSON.parse(readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
const idOf = ({ group, name, version }: Component): string =>
  `${group === undefined ? '' : `${group}/`}${name}@${version}`;
const idsOf = (dependencies: Record<string, string>): string[] =>
  Object.entries(dependencies)
    .map((entry) => entry.join('@'))
    .filter((id) => !id.startsWith('@spool/'));

const text = read('sbom.cdx.json');
const bill: { components: Component[]; dependencies: { ref: string; dependsOn?: string[] }[] } =
  JSON.parse(text);
const listed = bill.components.map(idOf);
const unlisted = (ids: string[]): string[] => ids.filter((id) => !listed.includes(id));
const componentNamed = (name: string) => bill.components.find((component) => component.name === name);
const scripts = readdirSync(shipped, { recursive: true, encoding: 'utf8' }).filter((file) =>
  /\.[cm]?js$/.test(file),
);

/** The bundler puts the path of each module above its code, relative to the folder in which the bundler ran. */
const packagesIn = (file: string): string[] => {
  const start = /^(apps\/cli|libs\/client)/.exec(file)?.[0] ?? '.';
  const folders = read(file).match(/(?<=^\/\/(?:#region)? )[\w./@-]*node_modules\/(?:@[^/]+\/)?[^/]+/gm);
  return [...new Set(folders)].map((folder) => idOf(manifestOf(path.join(start, folder))));
};

describe('The bill of materials', () => {
  it('is valid by the schema of CycloneDX 1.6', async () => {
    const validator = new Validation.JsonStrictValidator(Spec.Version.v1dot6);
    expect(await validator.validate(text)).toBeNull();
    expect(await validator.validate(text.replace('"library"', '"book"'))).not.toBeNull();
    expect(text).toContain('"serialNumber": "urn:uuid:');
  }, 60_000);

  it('lists the package of each module in the shipped scripts', () => {
    const found = scripts.flatMap(packagesIn);
    for (const name of ['fastify', 'mysql2', '@nestjs/core', 'zod', 'commander', 'pg'])
      expect(found).toContainEqual(expect.stringMatching(`^${name}@`));
    expect(unlisted(found)).toEqual([]);
  });

  it('lists what the minified console declares, and what Vite found in it', () => {
    const headings = read('apps/admin/dist/third-party-licences.md').matchAll(/^## (\S+) - (\d\S+)/gm);
    const found = [...headings].map(([, name, version]) => `${name}@${version}`);
    expect(found).toContainEqual(expect.stringMatching('^scheduler@'));
    expect(unlisted([...found, ...idsOf(manifestOf('apps/admin').dependencies)])).toEqual([]);
  });

  it('lists Swagger UI in the shipped version, with its parts', () => {
    const script = read('apps/api/dist/http/docs-page/swagger-ui/swagger-ui-bundle.js');
    const swagger = componentNamed('swagger-ui-dist');
    expect(script.includes(`"${swagger?.version}"`)).toBe(true);
    expect(swagger?.components?.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['dompurify', 'js-yaml']),
    );
  });

  it('lists what npm installs beside Spool', () => {
    expect(unlisted(idsOf(manifestOf('.').dependencies))).toEqual([]);
  });

  it('is compared with every shipped bundle by the tests above', () => {
    expect(
      new Set(scripts.map((file) => path.dirname(file).replace(/^libs\/client.*/, 'libs/client'))),
    ).toEqual(
      new Set([
        'apps/admin/dist/assets',
        'apps/api/dist',
        'apps/api/dist/http/docs-page',
        'apps/api/dist/http/docs-page/swagger-ui',
        'apps/cli/bin',
        'apps/cli/dist',
        'libs/client',
        'tools/demo/dist',
        'tools/launcher',
      ]),
    );
  });

  it('leaves out the tools that build and test Spool', () => {
    expect(listed.filter((id) => /^(jest|nx|typescript|vite|@scarf\/scarf)@/.test(id))).toEqual([]);
  });

  it('has each version once, with its package URL, licence and dependencies', () => {
    expect(listed).toEqual([...new Set(listed)]);
    expect(bill.components.map(({ purl }) => purl)).toEqual(
      listed.map((id) => `pkg:npm/${id.replace(/^@/, '%40')}`),
    );
    expect(bill.components.filter(({ licenses }) => licenses?.length !== 1)).toEqual([]);
    const ofFastify = bill.dependencies.find(({ ref }) => ref === componentNamed('fastify')?.['bom-ref']);
    expect(ofFastify?.dependsOn).toContain(componentNamed('avvio')?.['bom-ref']);
  });
});
