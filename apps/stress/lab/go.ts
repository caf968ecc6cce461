// Runs the student's own Go on the copy of a lab, and says in the student's terms why it can't be built.

import { execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from './find.ts';

/** Go's minor versions, such as 22 for Go 1.22. */
export interface GoVersions {
  readonly installed: number;
  readonly wanted: number;
}

/** Throws UsageError. */
export async function readGoVersions(lab: Lab, into: string): Promise<GoVersions> {
  const version = await runGo(into, 'version');
  if (!version.ok) throw new UsageError(`Go does not run: ${version.output.trim()}`);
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
        ? `\nIts go.mod asks for Go 1.${wanted}, but this is Go 1.${installed}.`
        : '';
    throw new UsageError(
      `${lab.service ? `The service in ${lab.service}` : `The Raft in ${lab.raft}`} does not compile:\n${firstLines(built.output, into)}${advice}`,
    );
  }
  if (wanted >= 22 && installed < 22) await refuseSharedLoopVariables(into, installed);
  return program;
}

/** Go has no exit code for a failed download, only these words. */
const failedDownload =
  /GOPROXY=off|cannot find module providing|unrecognized import path|: (Get "|reading (https?|file):|git ls-remote)/;

function refuseMissingModules(output: string, into: string): void {
  const failures = output
    .split('\n')
    .filter((line) => failedDownload.test(line))
    .join('\n');
  // The compiler's errors come under such a line, and may quote anything.
  if (failures === '' || /^# /m.test(output)) return;
  const named = [...failures.matchAll(/ (?:package|module) (\S+): | ([^\s:]+)@v\d/g)];
  // With GOPROXY=off, the error may have no name.
  const matches = named.length > 0 ? named : [...output.matchAll(/^go: downloading (\S+)/gm)];
  const modules = [...new Set(matches.map(([, name, versioned]) => name ?? versioned))];
  throw new UsageError(
    `Go could not download ${modules.join(', ') || 'a module'}, which the lab needs:\n${firstLines(failures, into)}\nCheck the network, \`go env GOPROXY\`, and the spelling of the import. After \`go mod download\` has worked once in your lab, no network is needed.`,
  );
}

/**
 * Since Go 1.22, each round of a loop has its own variables. An older Go compiles code that relies
 * on this, but then its goroutines share them, and we would blame a correct Raft for the result.
 */
async function refuseSharedLoopVariables(into: string, installed: number): Promise<void> {
  const { output } = await runGo(into, 'build', '-gcflags=lab/student/...=-m', './student/...');
  for (const [, file = '', line, name] of output.matchAll(
    /^(.+?):(\d+):\d+: moved to heap: (\w+)/gm,
  )) {
    const path = resolve(into, file);
    const code = existsSync(path) ? readFileSync(path, 'utf8').split('\n')[Number(line) - 1] : '';
    if (/^\s*for\b/.test(code ?? '')) {
      throw new UsageError(
        `This lab needs Go 1.22 or later, but this is Go 1.${installed}, in which all rounds of the loop at ${path}:${line} would share the variable ${name}.`,
      );
    }
  }
}

/** Go shortens paths as seen from the folder in which it runs, which means nothing to the student. */
const firstLines = (output: string, into: string): string =>
  output
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^(#|note: module requires)/.test(line))
    .slice(0, 10)
    .map((line) => `  ${line.replace(/^\.\.[^:]*/, (path) => resolve(realpathSync(into), path))}`)
    .join('\n');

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
          new UsageError('Building a lab needs Go, which is not on the PATH: https://go.dev/dl/'),
        );
      } else done({ ok: error === null, output: stdout + stderr });
    });
  });
}
