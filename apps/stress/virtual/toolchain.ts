// In virtual time, a Go program has a simulated clock, and a seed decides its whole run. That takes
// a patch to Go's runtime (patch.ts), which may not fit the Go that the student has installed. This
// file applies the patch, checks with a small program that a seed repeats, and returns build flags.

import { execFile } from 'node:child_process';
import { join, resolve } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';
import type { Lab } from '../lab/find.ts';
import type { GoVersions } from '../lab/go.ts';
import { runGo, readGoVersions } from '../lab/go.ts';
import { writeGoRuntimePatch } from './patch.ts';

/** Go 1.22 rewrote the random numbers of the runtime, which the patch replaces. */
export const minGoMinorVersion = 22;

/** The check takes a few milliseconds, unless the patch makes it hang. */
const checkTimeoutMs = 20_000;

/** This machine can only run a lab in real time. The message is one sentence that says why. */
export class NoVirtualTimeError extends Error {}

export interface Toolchain {
  readonly versions: GoVersions;
  /** For `go build` or `go test -c`. */
  readonly flags: readonly string[];
}

/** Overrides whatever the user's environment tells Go's runtime. */
export const goRuntimeEnvironment = {
  // One goroutine runs at a time.
  GOMAXPROCS: '1',
  // The patch decides when to collect garbage.
  GOGC: 'off',
  GOMEMLIMIT: 'off',
  // No signal interrupts a goroutine. With an old go.mod, math/rand would ignore our seed.
  GODEBUG: 'asyncpreemptoff=1,randautoseed=1',
} as const;

/**
 * Writes the patch to the folder `into`, and checks it. Throws NoVirtualTimeError, or UsageError if
 * there is no Go.
 */
export async function prepareVirtualToolchain(
  lab: Lab,
  into: string,
  platform = process.platform,
): Promise<Toolchain> {
  if (platform === 'win32') {
    throw new NoVirtualTimeError('Virtual time needs Linux, macOS, or WSL.');
  }
  const versions = await readGoVersions(lab, into);
  const name = `Go 1.${versions.installed}`;
  if (versions.installed < minGoMinorVersion) {
    throw new NoVirtualTimeError(
      `Virtual time needs Go 1.${minGoMinorVersion} or later, but you have ${name}.`,
    );
  }

  const cannotPatch = (why: string) =>
    new NoVirtualTimeError(
      `Virtual time needs a patch to Go's runtime, and that patch does not work with ${name}: ${why}.`,
    );
  // Go skips a folder whose name begins with an underscore when it looks for packages.
  const folder = resolve(into, '_patch');
  const goRoot = (await runGo(into, 'env', 'GOROOT')).output.trim();
  const patch = writeGoRuntimePatch(goRoot, folder);
  if ('unexpected' in patch) {
    throw cannotPatch(`Go's file ${patch.unexpected} has unexpected contents`);
  }
  const flags = ['-tags=faketime', `-overlay=${patch.overlay}`];

  const check = join(folder, 'check');
  const adapter = join(packageRoot, 'apps/stress/adapter');
  const built = await runGo(adapter, 'build', ...flags, '-o', check, 'virtual/check/main.go');
  if (!built.ok) {
    // A line that begins with # only names a package.
    const firstError = /^[^#\n].*/m.exec(built.output)?.[0];
    throw cannotPatch(firstError ?? 'the patched runtime does not compile');
  }
  if (!(await isDeterministic(check))) {
    throw new NoVirtualTimeError(
      `Virtual time does not work with ${name}: the same seed does not always produce the same run.`,
    );
  }
  return { versions, flags };
}

/**
 * One seed must give the same history with and without prints, and another seed a different one.
 */
async function isDeterministic(check: string): Promise<boolean> {
  const [first, again, other] = await Promise.all([
    runCheck(check, { RAFT_SEED: '1' }),
    runCheck(check, { RAFT_SEED: '1', CHECK_PRINTS: '1' }),
    runCheck(check, { RAFT_SEED: '2' }),
  ]);
  return first !== undefined && other !== undefined && first === again && first !== other;
}

/** Resolves with the history that the check program prints, or with undefined if it fails. */
const runCheck = (check: string, settings: Record<string, string>): Promise<string | undefined> =>
  new Promise((done) => {
    const env = { ...goRuntimeEnvironment, ...settings };
    execFile(check, { env, timeout: checkTimeoutMs, killSignal: 'SIGKILL' }, (error, stdout) => {
      done(error === null ? stdout : undefined);
    });
  });
