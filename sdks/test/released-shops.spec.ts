// @slow It builds the shops of the last release.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { bootVersions, buildTimeoutMs, builtJava, maven, quickStart, run } from './java/maven.js';
import { inVenv, pythonEnvironment } from './python/venv.js';
import { javaVersionOf, lastRelease, unpack } from './support/releases.js';

describe('The shop of the last release', () => {
  const folder = setUpFolder();
  beforeAll(() => unpack(lastRelease.name, 'shops', folder()));

  it.each(bootVersions)(
    "on Spring Boot %s builds and passes its test with today's starter",
    async (boot) => {
      await builtJava();
      const shop = `${folder()}/spring-shop`;
      const version = await javaVersionOf(inRepository(''));
      // The version is all that a user changes. Left alone, it could find the release in Maven's local repository.
      const starterVersion = /(?<=spool-spring-boot-starter<\/artifactId>\s*<version>)[^<]+/;
      const pom = await readFile(`${shop}/pom.xml`, 'utf8');
      await writeFile(
        `${shop}/pom.xml`,
        pom.replace(starterVersion, version).replace(/(?<=<version>)[^<]+/, boot),
      );

      await rm(`${shop}/target`, { recursive: true, force: true });
      const output = await maven(shop, 'package', `-DargLine=${quickStart.join(' ')}`);

      expect(output).toMatch(/Tests run: [1-9]\d*, Failures: 0, Errors: 0, Skipped: 0/);
      expect(await run(shop, ['jar', '-tf', 'target/shop.jar'])).toContain(`/spool-client-${version}.jar`);
    },
    buildTimeoutMs,
  );

  it(
    "on FastAPI passes its test and strict mypy with today's library",
    async () => {
      await pythonEnvironment();
      const shop = `${folder()}/fastapi-shop`;
      expect(await run(shop, [inVenv('pytest'), '-q', '--tb=short'])).toMatch(/^\d+ passed in /m);
      expect(await run(shop, [inVenv('mypy'), '--strict', '.'])).toContain('no issues found');
    },
    buildTimeoutMs,
  );

  it(
    "on Django passes its unit tests and strict mypy with today's library",
    async () => {
      await pythonEnvironment();
      const shop = `${folder()}/django-shop`;
      const test = [inVenv('python'), 'manage.py', 'test', 'shop.test_unit'];
      expect(await run(shop, test, { SENTRY_DSN: '' })).toMatch(/Found [1-9]\d* test/);
      expect(await run(shop, [inVenv('mypy'), '--strict', '.'])).toContain('no issues found');
    },
    buildTimeoutMs,
  );
});
