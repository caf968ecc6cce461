// Virtual time (a simulated clock for Go programs) needs a patch to Go's runtime.
// `prepareVirtualToolchain` applies it, and then builds and runs a check program. If any of that
// fails, it must refuse with one sentence that says why. These tests give it a fake `go`.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Test } from 'tape';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { writeGoRuntimePatch } from '../../../../apps/stress/virtual/patch.ts';
import {
  NoVirtualTimeError,
  prepareVirtualToolchain,
} from '../../../../apps/stress/virtual/toolchain.ts';
import { replaceInFile, testLabFolder, scratchFolder } from '../command.ts';
import { test } from './new-go.ts';

/** The folder of the installed Go, whose runtime the patch fits. */
const findRealGoRoot = () => execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim();

/**
 * Prepares the toolchain with a shell script in the place of `go`. Returns the refusal, or 'none'.
 *
 * - `version` is what `go version` reports.
 * - `goRoot` is where `go env` says that the source of the runtime is.
 * - `check` is a shell command that `go build` delivers as the check program. Without one, the
 *   build fails with the error "undefined: g".
 */
async function findRefusal(
  t: Test,
  { version = '1.30', goRoot = '', check = '', platform = process.platform },
) {
  const folder = scratchFolder(t);
  writeFileSync(join(folder, 'check'), `#!/bin/sh\n${check}\n`, { mode: 0o755 });
  // In `go build -tags=… -overlay=… -o <output>`, the output is $5.
  const build = check
    ? `cp '${folder}/check' "$5"`
    : `printf '# runtime\\nundefined: g\\nmore\\n'; exit 1`;
  writeFileSync(
    join(folder, 'go'),
    `#!/bin/sh\ncase $1 in version) echo go${version};; env) echo '${goRoot}';; build) ${build};; esac\n`,
    { mode: 0o755 },
  );

  const { PATH } = process.env;
  process.env.PATH = `${folder}${delimiter}${PATH}`;
  try {
    await prepareVirtualToolchain(findLab(testLabFolder), folder, platform);
    return 'none';
  } catch (error) {
    if (error instanceof NoVirtualTimeError) return error.message;
    throw error;
  } finally {
    process.env.PATH = PATH;
  }
}

test('Windows is refused', async (t) => {
  const refusal = await findRefusal(t, { platform: 'win32' });

  // "Virtual time needs Linux, macOS, or WSL."
  t.match(refusal, /^Virtual time needs .*WSL\.$/);
});

test('a Go before 1.22 is refused', async (t) => {
  const refusal = await findRefusal(t, { version: '1.21.5' });

  // "Virtual time needs Go 1.22 or later, but you have Go 1.21."
  t.match(refusal, /^Virtual time needs .*1\.22 or later.* Go 1\.21\.$/);
});

test("a Go without the runtime's source is refused", async (t) => {
  const emptyFolder = scratchFolder(t);

  const refusal = await findRefusal(t, { goRoot: emptyFolder });

  // "Virtual time needs a patch to Go's runtime, and that patch does not work with Go 1.30: Go's
  // file runtime/runtime2.go has unexpected contents."
  t.match(refusal, /^Virtual time needs a patch .*runtime2\.go has unexpected contents\.$/);
});

test('a Go whose runtime lacks a line that the patch needs is refused', async (t) => {
  // Copy the first files that are patched. In proc.go, the patch looks for `newg.startpc =`.
  const goRoot = scratchFolder(t);
  mkdirSync(join(goRoot, 'src/runtime'), { recursive: true });
  for (const file of ['runtime2.go', 'proc.go']) {
    cpSync(join(findRealGoRoot(), 'src/runtime', file), join(goRoot, 'src/runtime', file));
  }
  replaceInFile(join(goRoot, 'src/runtime/proc.go'), 'newg.startpc =', 'other =');

  const refusal = await findRefusal(t, { goRoot });

  // "Virtual time needs a patch … Go's file runtime/proc.go has unexpected contents."
  t.match(refusal, /^Virtual time needs a patch .*proc\.go has unexpected contents\.$/);
});

test("the patch fits Go 1.28's way to start a goroutine", (t) => {
  const goRoot = scratchFolder(t);
  for (const folder of ['encoding/gob', 'math/rand', 'os', 'runtime', 'time']) {
    const source = join(findRealGoRoot(), 'src', folder);
    cpSync(source, join(goRoot, 'src', folder), { recursive: true, dereference: true });
  }
  const line = 'newg.startpc = funcValuePC(fn.fn)';
  const proc = join(goRoot, 'src/runtime/proc.go');
  writeFileSync(proc, readFileSync(proc, 'utf8').replace(/newg\.startpc = .*/, line));
  const patched = scratchFolder(t);

  t.deepEqual(writeGoRuntimePatch(goRoot, patched), { overlay: join(patched, 'overlay.json') });
  t.ok(readFileSync(join(patched, 'runtime-proc.go'), 'utf8').includes(`${line}; simBorn(`));
  t.end();
});

test("if the patched runtime doesn't compile, the refusal has the first error", async (t) => {
  const refusal = await findRefusal(t, { goRoot: findRealGoRoot() });

  // "Virtual time needs a patch … does not work with Go 1.30: undefined: g."
  t.match(refusal, /^Virtual time needs a patch .*Go 1\.30: undefined: g\.$/);
});

test("a Go is accepted if the check's output depends on the seed alone", async (t) => {
  const refusal = await findRefusal(t, { goRoot: findRealGoRoot(), check: 'echo $RAFT_SEED' });

  t.equal(refusal, 'none');
});

test("a Go is refused if the check fails, or the seed doesn't decide its output", async (t) => {
  const goRoot = findRealGoRoot();
  const badChecks = {
    'the output differs in each process': 'echo $$',
    'the output ignores the seed': 'echo same',
    'the output depends on whether the program prints': 'echo $RAFT_SEED$CHECK_PRINTS',
    'the output is right, but the program fails': 'echo $RAFT_SEED; exit 2',
  };

  for (const [flaw, check] of Object.entries(badChecks)) {
    const refusal = await findRefusal(t, { goRoot, check });

    t.match(refusal, /the same seed does not always produce the same run\.$/, flaw);
  }
});
