// Tests where `stress` puts the page and the draft of the names for a recording that it judges again.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { votesTwice } from '../../stress/report/moments.ts';
import { runStress, scratchFolder } from '../../stress/command.ts';

test('the page goes beside the recording or into --out, and the verdict does not depend on it', async (t) => {
  const cwd = scratchFolder(t);
  writeFileSync(join(cwd, 'run.jsonl'), votesTwice(1).lines.join('\n'));
  const stress = (...flags: string[]) => runStress(t, ['run.jsonl', ...flags], {}, cwd);
  const elsewhere = await stress('--out', 'out');
  t.match(elsewhere.says, /diagram out.moment\.html notebook .*notebook run\.jsonl/);
  t.ok(existsSync(join(cwd, 'out/moment.html')) && !existsSync(join(cwd, 'moment.html')));
  await stress();
  t.ok(existsSync(join(cwd, 'moment.html')));
  const { says, code } = await stress('--out', 'run.jsonl/out');
  t.match(says, /Broken: A node voted twice in one term.*diagram not written/);
  t.equal(code, 1);
});

test('a draft of the names can be used as it is, and never replaces a file', async (t) => {
  const cwd = scratchFolder(t);
  const recording = join(packageRoot, 'test/apps/stress/recordings/odd-names.jsonl.gz');
  const stress = (...flags: string[]) => runStress(t, [recording, '--out', '.', ...flags], {}, cwd);
  writeFileSync(join(cwd, 'names-draft.json'), 'mine');
  t.match(
    (await stress()).says,
    /A draft of the file for `--names` is in names-draft-2\.json.*--names names-draft-2\.json/,
  );
  t.equal(readFileSync(join(cwd, 'names-draft.json'), 'utf8'), 'mine');
  const again = await stress('--names', 'names-draft-2.json');
  t.equal(again.code, 0);
  t.match(
    again.says,
    /None of the \d+ message rules.*A draft of the file for `--names` is in names-draft-2\.json/,
  );
});
