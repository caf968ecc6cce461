// Where virtual time can't be trusted, the toolchain says why in one line.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import {
  NoVirtualTimeError,
  prepareVirtualToolchain,
} from '../../../../apps/stress/virtual/toolchain.ts';
import { replaceInFile, testLabFolder, scratchFolder } from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';

const goRoot = () => execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim();

/** With a script in the place of Go. Its `build` writes a script with the text `check`, or fails without one. */
async function refusal(
  t: Test,
  { version = '1.30', source = '', check = '', platform = process.platform },
) {
  const folder = scratchFolder(t);
  writeFileSync(join(folder, 'check'), `#!/bin/sh\n${check}\n`, { mode: 0o755 });
  const build = check
    ? `cp '${folder}/check' "$5"`
    : `printf '# runtime\\nundefined: g\\nmore\\n'; exit 1`;
  writeFileSync(
    join(folder, 'go'),
    `#!/bin/sh\ncase $1 in version) echo go${version};; env) echo '${source}';; build) ${build};; esac\n`,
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

test('Windows and an old Go have no virtual time', async (t) => {
  t.match(await refusal(t, { platform: 'win32' }), /^Virtual time needs .*WSL\.$/);
  t.match(
    await refusal(t, { version: '1.21.5' }),
    /^Virtual time needs .*1\.22 or later.* Go 1\.21\.$/,
  );
});

test('a Go that the patch does not fit is refused', skipUnlessNewGo, async (t) => {
  const source = scratchFolder(t);
  t.match(
    await refusal(t, { source }),
    /^Virtual time needs a patch .*runtime2\.go has unexpected contents\.$/,
  );

  mkdirSync(join(source, 'src/runtime'), { recursive: true });
  for (const file of ['runtime2.go', 'proc.go'])
    cpSync(join(goRoot(), 'src/runtime', file), join(source, 'src/runtime', file));
  replaceInFile(join(source, 'src/runtime/proc.go'), 'newg.startpc =', 'other =');
  t.match(
    await refusal(t, { source }),
    /^Virtual time needs a patch .*proc\.go has unexpected contents\.$/,
  );

  t.match(
    await refusal(t, { source: goRoot() }),
    /^Virtual time needs a patch .*Go 1\.30: undefined: g\.$/,
  );
});

test(
  'a Go is trusted only if the seed, and nothing else, decides a run',
  skipUnlessNewGo,
  async (t) => {
    const source = goRoot();
    t.equal(await refusal(t, { source, check: 'echo $RAFT_SEED' }), 'none');
    for (const check of [
      'echo $$',
      'echo same',
      'echo $RAFT_SEED$CHECK_PRINTS',
      'echo $RAFT_SEED; exit 2',
    ])
      t.match(
        await refusal(t, { source, check }),
        /the same seed does not always produce the same run\.$/,
        check,
      );
  },
);
