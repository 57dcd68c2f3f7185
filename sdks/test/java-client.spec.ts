// @slow runs Maven
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeOf, inRepository } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, builtJava, classpathOf, maven, quickStart, run } from './java/maven.js';
import { blocksBeforeRecipes } from './support/guide-workers.js';

const guide = 'docs/guides/java.md';
const { version } = JSON.parse(readFileSync(inRepository('package.json'), 'utf8')) as { version: string };

beforeAll(builtJava, buildTimeoutMs);
const spool = setUpSpool({ atEnd: expectConsistent, environment: { SPOOL_PUSH_ALLOW: '127.0.0.1' } });
const folder = setUpFolder();

const runWithSpool = (...command: string[]) =>
  run(folder(), command, {
    SPOOL_URL: spool.url,
    SPOOL_API_KEY: spool.apiKey,
    JDK_JAVA_OPTIONS: quickStart.join(' '),
  });

const save = (file: string, text: string): void => {
  mkdirSync(path.dirname(path.join(folder(), file)), { recursive: true });
  writeFileSync(path.join(folder(), file), text);
};

describe('The Java library', () => {
  it('has the version of Spool, with sources and Javadoc', () => {
    const jars = ['', '-sources', '-javadoc'].map((kind) =>
      inRepository(`sdks/java/spool-client/target/spool-client-${version}${kind}.jar`),
    );
    expect(jars.filter((jar) => !existsSync(jar))).toEqual([]);
    expect(codeOf(guide, 'xml')).toContain(`<version>${version}</version>`);
  });

  it(
    'passes its JUnit tests that need a Spool',
    async () => {
      const launcher = [
        '-cp',
        classpathOf('spool-client'),
        'org.junit.platform.console.ConsoleLauncher',
        'execute',
      ];
      const selection = [
        '--select-package=dev.spool.client',
        '--include-classname=.*IT',
        '--fail-if-no-tests',
      ];
      expect(await runWithSpool('java', ...launcher, ...selection, '--disable-ansi-colors')).toContain(
        ' 0 tests failed',
      );
    },
    buildTimeoutMs,
  );

  it(
    "keeps a worker's requests out of the span in which it starts, under OpenTelemetry's agent @nightly",
    async () => {
      const agent = 'io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0';
      const copy = ['dependency:copy', `-Dartifact=${agent}`, '-Dmdep.stripVersion'];
      await maven(inRepository('sdks/java'), '-N', ...copy, `-DoutputDirectory=${folder()}`);
      const traceId = 'a1'.repeat(16);
      const printed = await runWithSpool(
        'java',
        '-javaagent:opentelemetry-javaagent.jar',
        // The agent takes the launcher of a source file for a tool of the JDK, and would stay off.
        '-Dotel.javaagent.enabled=true',
        ...['traces', 'metrics', 'logs'].map((signal) => `-Dotel.${signal}.exporter=none`),
        '-cp',
        classpathOf('spool-client'),
        inRepository('sdks/test/java/TracedStart.java'),
        traceId,
      );
      expect(printed).toMatch(/^(00-[\da-f-]+\n){3}$/);
      expect(printed).not.toContain(traceId);
    },
    buildTimeoutMs,
  );

  it(
    'runs the code of its guide in a new project @nightly',
    async () => {
      const blocks = blocksBeforeRecipes(guide);
      const [shop = '', ...others] = blocks
        .filter(({ language }) => language === 'java')
        .map(({ code }) => code);
      const test = others.find((code) => code.includes('class ShopTest')) ?? '';
      const fragments = others.filter((code) => code !== test).map((code) => `{\n${code}}`);
      save('pom.xml', codeOf(guide, 'xml'));
      save('src/main/java/Shop.java', shop);
      save('src/test/java/ShopTest.java', test);
      save(
        'src/main/java/Fragments.java',
        `import dev.spool.client.*; import java.time.*; import java.util.*;
      class Fragments extends Shop {
        public static void main(String[] args) {
          var spool = SpoolClient.builder().build();
          var order = new Order(8, "bob", java.math.BigDecimal.ONE);
          javax.sql.DataSource dataSource = null;
          ${fragments.join('\n')}
        }
      }`,
      );
      const script =
        blocks.find(({ language, code }) => language === 'sh' && code.includes('mvn -q test'))?.code ?? '';
      expect(await runWithSpool('bash', '-ec', script)).toContain(codeOf(guide, 'text'));
      expect(readFileSync(path.join(folder(), 'target/surefire-reports/ShopTest.txt'), 'utf8')).toContain(
        'Tests run: 2, Failures: 0',
      );
      await runWithSpool('java', '-cp', 'target/classes:target/dependency/*', 'Fragments');
    },
    buildTimeoutMs,
  );
});
