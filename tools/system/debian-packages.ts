/** Unpacks packages of Debian and Ubuntu into a folder, without administrator rights and without changing the system. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';

/** Packages that every system has, or that only an installed service needs. */
const omittedPackages = /^(perl|libperl|libc6|libc-bin|debconf|adduser|passwd)/;
const aptTimeoutMs = 300_000;

/**
 * @param simulation the output of `apt-get install --simulate`
 * @returns the packages that the installation would add, each `name=version`
 */
export function packagesToInstall(simulation: string): string[] {
  return [...simulation.matchAll(/^Inst (\S+) (?:\[[^\]]*\] )?\((\S+)/gm)].map(
    ([, name, version]) => `${name}=${version}`,
  );
}

/**
 * @param root the folder that packages were unpacked into
 * @returns an environment in which their programs find their libraries
 */
export function unpackedEnvironment(root: string): NodeJS.ProcessEnv {
  const libraries = ['lib', 'usr/lib'].map((folder) => path.join(root, folder));
  const nested = libraries
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((name) => path.join(folder, name)))
    .filter((folder) => folder.endsWith('-linux-gnu'));
  const searched = [...nested, ...libraries, process.env['LD_LIBRARY_PATH'] ?? ''];
  return { ...process.env, LD_LIBRARY_PATH: searched.filter((entry) => entry !== '').join(':') };
}

/** @returns its output; undefined when it failed */
function run(command: string, options: string[], cwd?: string): string | undefined {
  const result = spawnSync(command, options, {
    encoding: 'utf8',
    cwd,
    timeout: aptTimeoutMs,
    env: { ...process.env, LC_ALL: 'C', DEBIAN_FRONTEND: 'noninteractive' },
    maxBuffer: 64 * 1024 * 1024,
  });
  return result.status === 0 ? result.stdout : undefined;
}

/**
 * Downloads packages into the workspace. It reads the system's package lists, and where they are missing or out of date
 * it fetches lists of its own.
 *
 * @returns the package files; undefined when the distribution offers none of the sets
 */
function downloadPackages(
  workspace: string,
  packageSets: readonly (readonly string[])[],
): string[] | undefined {
  for (const folder of ['lists/partial', 'cache/archives/partial'])
    mkdirSync(path.join(workspace, folder), { recursive: true });
  const apt = ['-qq', '-o', `Dir::Cache=${workspace}/cache`, '-o', 'Debug::NoLocking=1'];
  // As root, apt downloads as a user of its own, who cannot write to the workspace.
  if (process.getuid?.() === 0) apt.push('-o', 'APT::Sandbox::User=root');
  const files = downloadFirstSet(apt, workspace, packageSets);
  if (files !== undefined) return files;
  apt.push('-o', `Dir::State::Lists=${workspace}/lists`);
  if (run('apt-get', [...apt, 'update']) === undefined) return undefined;
  return downloadFirstSet(apt, workspace, packageSets);
}

/** @param apt the options of apt-get */
function downloadFirstSet(apt: string[], workspace: string, packageSets: readonly (readonly string[])[]) {
  for (const names of packageSets) {
    // Without --reinstall, apt leaves out a named package that is installed, and the folder would lack its files.
    const install = ['install', '--simulate', '--reinstall', '--no-install-recommends'];
    const simulation = run('apt-get', [...apt, ...install, ...names]);
    const wanted = packagesToInstall(simulation ?? '').filter((entry) => !omittedPackages.test(entry));
    // An installed version that the distribution no longer offers cannot be installed again.
    const others = names.filter((name) => !wanted.some((entry) => entry.startsWith(`${name}=`)));
    if (simulation === undefined) continue;
    const folder = mkdtempSync(path.join(workspace, 'packages-'));
    if (run('apt-get', [...apt, 'download', ...wanted, ...others], folder) === undefined) continue;
    return readdirSync(folder).map((file) => path.join(folder, file));
  }
  return undefined;
}

/**
 * Unpacks the first of the sets that the distribution offers, with its missing dependencies. `root` is complete or
 * does not exist.
 *
 * @returns false where the system is not Debian or Ubuntu, or offers none of the sets
 */
export function unpackPackages(root: string, packageSets: readonly (readonly string[])[]): boolean {
  if (!existsSync('/etc/debian_version')) return false;
  const workspace = `${root}.unfinished`;
  rmSync(workspace, { recursive: true, force: true });
  try {
    const files = downloadPackages(workspace, packageSets);
    if (files === undefined) return false;
    const target = path.join(workspace, 'root');
    for (const file of files) {
      if (run('dpkg-deb', ['--extract', file, target]) === undefined) return false;
    }
    rmSync(root, { recursive: true, force: true });
    renameSync(target, root);
    return true;
  } finally {
    rmSync(workspace, { recursive: true, force: true });
  }
}
