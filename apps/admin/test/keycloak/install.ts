import { execFile, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

export const keycloakVersion = '26.7.3';
const archiveSha256 = '77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47';
const oldestJava = 21;
const jvms = '/usr/lib/jvm';
const cached = path.join(homedir(), '.cache', 'spool-ci', `keycloak-${keycloakVersion}`);

const run = promisify(execFile);

const versionOfJava = (java: string): number =>
  Number(/version "(\d+)/.exec(spawnSync(java, ['-version'], { encoding: 'utf8' }).stderr)?.[1]);

const findJava = (): string => {
  const home = process.env['JAVA_HOME'];
  const installed = existsSync(jvms) ? readdirSync(jvms).map((name) => `${jvms}/${name}/bin/java`) : [];
  const candidates = [...(home ? [`${home}/bin/java`] : []), 'java', ...installed];
  const found = candidates.find((java) => versionOfJava(java) >= oldestJava);
  if (found === undefined) throw new Error(`Install Java ${oldestJava} or later, or set JAVA_HOME to it.`);
  return found;
};

/** The whole environment of `kc.sh`, so that no `KC_` variable of the contributor changes the server. */
export const keycloakEnvironment = () => ({
  PATH: process.env['PATH'],
  JAVA: findJava(),
  // The server lives too briefly to earn back the optimising compiler.
  JAVA_OPTS_APPEND: '-XX:TieredStopAtLevel=1',
});

/** Maven does the download, because it knows the contributor's mirror and proxy. */
const download = async (folder: string): Promise<string> => {
  if (spawnSync('mvn', ['--version']).status !== 0)
    throw new Error('Install Maven, which downloads Keycloak.');
  await run('mvn', [
    '--batch-mode',
    '--quiet',
    'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy',
    `-Dartifact=org.keycloak:keycloak-quarkus-dist:${keycloakVersion}:tar.gz`,
    `-DoutputDirectory=${folder}`,
  ]).catch(({ stdout }: { stdout: string }) => {
    throw new Error(`Maven could not download Keycloak:\n${stdout}`);
  });
  const archive = path.join(folder, `keycloak-quarkus-dist-${keycloakVersion}.tar.gz`);
  const sha256 = createHash('sha256')
    .update(await readFile(archive))
    .digest('hex');
  if (sha256 !== archiveSha256) throw new Error(`Keycloak's archive has the unexpected SHA-256 ${sha256}.`);
  return archive;
};

/** Returns the folder of Keycloak's own distribution, which is downloaded and built once. */
export const installKeycloak = async (): Promise<string> => {
  if (existsSync(cached)) return cached;
  const env = keycloakEnvironment();
  await mkdir(path.dirname(cached), { recursive: true });
  const folder = await mkdtemp(`${cached}-`);
  try {
    await run('tar', ['-xzf', await download(folder), '-C', folder]);
    const unpacked = path.join(folder, `keycloak-${keycloakVersion}`);
    await run(path.join(unpacked, 'bin', 'kc.sh'), ['build', '--db=dev-file'], { env });
    if (!existsSync(cached)) await rename(unpacked, cached);
    return cached;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};
