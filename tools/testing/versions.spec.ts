import { describe, expect, it } from '@jest/globals';
import { read } from '../deployment/support.ts';

const rows = new Map(
  read('docs/reference/versions.md')
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .slice(2)
    .map((line) => {
      const [, program, supported, tested, untested] = line.split('|').map((cell) => cell.trim());
      return [program, { supported, tested, untested }];
    }),
);

/** The versions in the parts of a file that the pattern captures. */
const pinned = (file, pattern) => {
  const versions = [...read(file).matchAll(pattern)].flatMap(([, part]) => part.match(/\d+(\.\d+)*/g) ?? []);
  if (versions.length === 0) throw new Error(`${file} has no version at ${pattern}.`);
  return versions;
};
const pinnedForPython = (pattern) =>
  ['dev', 'oldest'].flatMap((name) => pinned(`sdks/python/requirements-${name}.txt`, pattern));
const series = (versions, parts = 2) => [
  ...new Set(versions.map((version) => version.split('.').slice(0, parts).join('.'))),
];

const mariadbOfDebian = { bookworm: '10.11', trixie: '11.8' };
const [, minimalDebian] = /debootstrap --variant=minbase (\w+)/.exec(read('.ci/minimal-debian/run'));

const pins = {
  Node: series([
    ...pinned('.ci/run', /^node=(.*)/gm),
    ...pinned('.github/workflows/ci.yaml', /node-version: (.*)/g),
  ]),
  npm: series(pinned('tools/package/git-url.spec.ts', /npmVersion = (.*)/g)),
  Bun: series(pinned('.ci/run', /^bun=(.*)/gm)),
  Deno: series(pinned('.ci/run', /^deno=(.*)/gm)),
  NestJS: series(pinned('apps/api/package.json', /"@nestjs\/core": (.*)/g)),
  Python: series(pinned('.ci/install.sh', / python=(\S+)/g)),
  pydantic: series(pinnedForPython(/^pydantic==(.*)/gm)),
  Django: series(pinnedForPython(/^Django==(.*)/gm)),
  FastAPI: series(pinned('sdks/python/requirements-dev.txt', /^fastapi==([^;\n]*)/gm)),
  Java: series(pinned('.ci/install.sh', /openjdk=(\S+)/g), 1),
  Maven: series(pinned('.ci/install.sh', /local maven=(\S+)/g)),
  'Spring Boot': series(
    ['spool-spring-boot-starter', 'spring-boot-4-tests'].flatMap((module) =>
      pinned(`sdks/java/${module}/pom.xml`, /<spring-boot\.version>([^<]*)/g),
    ),
  ),
  MySQL: series(pinned('.ci/install.sh', /mysql-server=(.*)/g)),
  MariaDB: [mariadbOfDebian.bookworm, mariadbOfDebian[minimalDebian]],
  OceanBase: series(pinned('tools/testing/seekdb/install.ts', /seekdbVersion = (.*)/g)),
};

describe('The table of supported versions', () => {
  it('has a row for each program that CI pins, and no other', () => {
    expect([...rows.keys()]).toEqual(Object.keys(pins));
  });

  it.each(Object.entries(pins))('names the versions of %s that CI runs', (program, versions) => {
    expect(new Set(rows.get(program).tested.match(/[\d.]+/g))).toEqual(new Set(versions));
  });

  it.each([
    ['Node', series(pinned('package.json', /"node": ">=([\d.]+)/g))],
    ['Python', pinned('sdks/python/pyproject.toml', /^requires-python = (.*)/gm)],
    ['pydantic', pinned('sdks/python/pyproject.toml', /"pydantic>=([\d.]+)/g)],
    ['Java', pinned('sdks/java/pom.xml', /<maven\.compiler\.release>(\d+)/g)],
  ])('promises the oldest %s that the package allows, which CI runs', (program, [oldest]) => {
    expect(/^[\d.]+/.exec(rows.get(program).supported)[0]).toBe(oldest);
    expect(series(pins[program], oldest.split('.').length)).toContain(oldest);
  });

  it('names the versions of MySQL that only the manual step runs', () => {
    const manual = pinned('tools/testing/servers/main.ts', /testedVersions = (.*)/g).filter(
      (version) => !pins.MySQL.includes(series([version])[0]),
    );
    expect(rows.get('MySQL').untested).toContain(`${manual.join(' and ')} are a manual step`);
  });
});
