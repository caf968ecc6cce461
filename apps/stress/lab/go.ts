// Compiles our copy of a lab (a student's code for MIT 6.5840) with the Go that the student has
// installed. If that fails, the error speaks of the student's own files, and not of the copy.
// Throughout, `into` is the folder with the copy.

import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from './find.ts';

/** Go's minor versions, such as 22 for Go 1.22. */
export interface GoVersions {
  readonly installed: number;
  /** The version that the lab's go.mod asks for. */
  readonly wanted: number;
}

/** Throws UsageError. */
export async function readGoVersions(lab: Lab, into: string): Promise<GoVersions> {
  const version = await runGo(into, 'version');
  if (!version.ok) {
    throw new UsageError(`The command \`go version\` failed: ${version.output.trim()}`);
  }
  // If the output names no release, we assume Go 1.22.
  const installed = Number(/go1\.(\d+)/.exec(version.output)?.[1] ?? 22);
  // Without a go.mod, Go gives a program the language of 1.21.
  const wanted = Number(/^go\s+1\.(\d+)/m.exec(lab.goMod?.text ?? '')?.[1] ?? 21);
  return { installed, wanted };
}

/** Builds main.go in the folder `into`, and returns the path of the program. Throws UsageError. */
export async function compileLab(
  lab: Lab,
  into: string,
  { installed, wanted }: GoVersions,
  flags: readonly string[] = [],
): Promise<string> {
  const program = resolve(into, process.platform === 'win32' ? 'node.exe' : 'node');
  // Given a file, not a package, Go doesn't ask Git about the folders above.
  const built = await runGo(into, 'build', ...flags, '-o', program, 'main.go');
  if (!built.ok) {
    refuseMissingModules(built.output, into);
    const advice =
      wanted > installed
        ? `\nThe lab's go.mod requires Go 1.${wanted}, but you have Go 1.${installed}.`
        : '';
    const subject = lab.service ? `The service in ${lab.service}` : `The Raft in ${lab.raft}`;
    throw new UsageError(
      `${subject} does not compile:\n${formatGoErrors(built.output, into)}${advice}`,
    );
  }
  if (wanted >= 22 && installed < 22) await refuseSharedLoopVariables(into, installed);
  return program;
}

/** Go has no exit code for a failed download, only these words. */
const failedDownload =
  /GOPROXY=off|cannot find module providing|unrecognized import path|: (Get "|reading (https?|file):|git ls-remote)/;

/** Throws UsageError if the output of a failed build shows that a download has failed. */
function refuseMissingModules(output: string, into: string): void {
  const failures = output
    .split('\n')
    .filter((line) => failedDownload.test(line))
    .join('\n');
  if (failures === '') return;

  // The compiler's errors come under a line like `# lab/student/0/raft`. They may quote anything,
  // even words that look like a failed download.
  const hasCompilerErrors = /^# /m.test(output);
  if (hasCompilerErrors) return;

  // Go names a module as in ` module example.com/x: ` or ` example.com/x@v1.2.0`.
  const named = [...failures.matchAll(/ (?:package|module) (\S+): | ([^\s:]+)@v\d/g)];
  // With GOPROXY=off, the error may have no name.
  const matches = named.length > 0 ? named : [...output.matchAll(/^go: downloading (\S+)/gm)];
  const modules = [...new Set(matches.map(([, name, versioned]) => name ?? versioned))];
  throw new UsageError(
    `Go could not download ${modules.join(', ') || 'a module'}, which the lab needs:\n${formatGoErrors(failures, into)}\nCheck your network connection, \`go env GOPROXY\`, and the spelling of the import. Once \`go mod download\` has succeeded in your lab, you no longer need the network.`,
  );
}

/**
 * Since Go 1.22, each round of a loop has its own variables. An older Go compiles code that relies
 * on this, but then its goroutines share them, and we would blame a correct Raft for the result.
 */
async function refuseSharedLoopVariables(into: string, installed: number): Promise<void> {
  // With -m, the compiler reports the variables that escape, as one that a goroutine captures does:
  // `raft.go:12:6: moved to heap: peer`. Look for such a report on a line that begins with `for`.
  const { output } = await runGo(into, 'build', '-gcflags=lab/student/...=-m', './student/...');
  for (const [, file = '', line, name] of output.matchAll(
    /^(.+?):(\d+):\d+: moved to heap: (\w+)/gm,
  )) {
    const path = resolve(into, file);
    const code = readSavedTextOrEmpty(path).split('\n')[Number(line) - 1];
    if (/^\s*for\b/.test(code ?? '')) {
      throw new UsageError(
        `This lab needs Go 1.22 or later, but you have Go 1.${installed}. In Go 1.${installed}, all iterations of the loop at ${path}:${line} would share the variable ${name}. Upgrade Go, and run this command again.`,
      );
    }
  }
}

/**
 * Returns the first errors, indented. Go prints paths relative to the folder in which it runs,
 * which means nothing to the student, so they are made absolute.
 */
const formatGoErrors = (output: string, into: string): string =>
  output
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^(#|note: module requires)/.test(line))
    .slice(0, 10)
    .map((line) => `  ${line.replace(/^\.\.[^:]*/, (path) => resolve(realpathSync(into), path))}`)
    .join('\n');

/** Runs `go`, and overrides the user's settings that would change how it builds our module. */
export function runGo(cwd: string, ...args: string[]): Promise<{ ok: boolean; output: string }> {
  const env = {
    ...process.env,
    GO111MODULE: 'on',
    GOFLAGS: '-mod=mod',
    GOWORK: 'off',
    GOTOOLCHAIN: 'local',
    GOOS: '',
    GOARCH: '',
    CGO_ENABLED: '0',
  };
  return new Promise((done, fail) => {
    execFile('go', args, { cwd, env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      if (error?.code === 'ENOENT') {
        fail(
          new UsageError(
            'The lab cannot be built, because `go` is not on your PATH. Install Go from https://go.dev/dl/',
          ),
        );
      } else done({ ok: error === null, output: stdout + stderr });
    });
  });
}
