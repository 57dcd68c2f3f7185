import { execFileSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { findPackageFile } from '../../../tools/system/find-program.ts';

/** Programs of installed or unpacked packages. */
export { findPackageFile, findProgram } from '../../../tools/system/find-program.ts';
export { readTestSeed } from '../../../tools/testing/seed.ts';
export { findFreePort } from '../../../tools/system/free-port.ts';

const architectures: Readonly<Record<string, string>> = { x64: 'x86_64', arm64: 'aarch64' };
/** The thread-safe build: with the other, one of a thousand concurrent reads of the clock lacks the offset. */
const clockLibrary = `usr/lib/${architectures[process.arch] ?? process.arch}-linux-gnu/faketime/libfaketimeMT.so.1`;

/**
 * The environment of a process whose clock is wrong, without the offset. Throws an error that says how to install
 * libfaketime.
 */
export const findClockEnvironment = async (): Promise<Readonly<Record<string, string>>> => {
  const library = await findPackageFile({ file: clockLibrary, packages: ['libfaketime'] });
  // LD_PRELOAD cannot hold a path with a space, so it has only the library's name.
  const folders = [path.dirname(library.path), process.env['LD_LIBRARY_PATH']].filter(Boolean);
  return {
    LD_PRELOAD: path.basename(library.path),
    LD_LIBRARY_PATH: folders.join(':'),
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    DONT_FAKE_MONOTONIC: '1',
  };
};

/** A clock of processes that can be stepped while they run. */
export class SteppedClock {
  private steppedMs = 0;

  private constructor(
    private readonly directory: string,
    /** The environment of the processes that have this clock. */
    readonly environment: Readonly<Record<string, string>>,
  ) {}

  /** Creates a clock without an offset. Throws without libfaketime. */
  static async create(): Promise<SteppedClock> {
    const base = await findClockEnvironment();
    const directory = mkdtempSync(path.join(tmpdir(), 'spool-clock-'));
    const file = path.join(directory, 'offset');
    const environment = { ...base, FAKETIME_TIMESTAMP_FILE: file, FAKETIME_NO_CACHE: '1' };
    const clock = new SteppedClock(directory, environment);
    clock.step(0);
    return clock;
  }

  /** The offset from the machine's clock. */
  get offsetMs(): number {
    return this.steppedMs;
  }

  /** Steps the clock, forward or back. The processes read it before their next look at the time. */
  step(byMs: number): void {
    this.steppedMs += byMs;
    const file = path.join(this.directory, 'offset');
    const sign = this.steppedMs < 0 ? '-' : '+';
    // A rename, because a process must not read half of the offset.
    writeFileSync(`${file}.new`, `${sign}${Math.abs(this.steppedMs) / 1_000}`);
    renameSync(`${file}.new`, file);
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** A small file system in memory that a test can fill up. Mounting it requires root. */
export class SmallDisk {
  private constructor(readonly directory: string) {}

  /** Mounts a disk; null without the permission to mount. */
  static mount(megabytes: number): SmallDisk | null {
    const directory = mkdtempSync(path.join(tmpdir(), 'spool-disk-'));
    try {
      execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m`, 'tmpfs', directory], {
        stdio: 'ignore',
      });
      return new SmallDisk(directory);
    } catch {
      rmSync(directory, { recursive: true, force: true });
      return null;
    }
  }

  /** Fills the disk completely. */
  fill(): void {
    const { bavail, bsize } = statfsSync(this.directory);
    try {
      writeFileSync(this.ballast, Buffer.alloc(bavail * bsize, 1));
    } catch {
      // Another process has used the last bytes.
    }
  }

  /** Frees the space again. */
  free(): void {
    rmSync(this.ballast, { force: true });
  }

  unmount(): void {
    execFileSync('umount', [this.directory]);
    rmSync(this.directory, { recursive: true, force: true });
  }

  private get ballast(): string {
    return path.join(this.directory, 'ballast');
  }
}
