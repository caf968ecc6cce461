// Every npm script does its job, and no generated file is out of date. SCRIPTS=site,zoo tries only some.

import { cpSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { root } from '../../lib/root.ts';
import { tries } from './scripts.ts';

const copy = mkdtempSync(join(tmpdir(), 'raft-scripts-'));
test.onFinish(() => rmSync(copy, { recursive: true, force: true }));

/** What is large, or what scripts have left behind. Other tests may be writing there. */
const leftOut = /^(\.git|node_modules|dist|site(\.part)?|graded|found|data|raft-stress)$/;

for (const name of readdirSync(root).filter((each) => !leftOut.test(each)))
  cpSync(join(root, name), join(copy, name), { recursive: true });
symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');

for (const script of process.env.SCRIPTS?.split(',') ?? Object.keys(tries))
  test(`npm run ${script} does its job`, { timeout: 600_000 }, (t) => tries[script](t, copy));
