// `stress` can judge a recording of an earlier run again. These tests check where it then writes
// its files: moment.html, a diagram of the failure, and a draft of the file for `--names`, which
// tells `stress` what a program's unfamiliar message names mean.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { votesTwice } from '../../stress/report/moments.ts';
import { runWarmStress, scratchFolder } from '../../stress/command.ts';
import { sharedLab } from '../../stress/labs.ts';

test('the diagram goes beside the recording or into --out, and the verdict does not need it', async (t) => {
  const cwd = scratchFolder(t);
  writeFileSync(join(cwd, 'run.jsonl'), votesTwice(1).lines.join('\n'));
  const stress = (...flags: string[]) => runWarmStress(t, ['run.jsonl', ...flags], cwd);
  const exists = (path: string) => existsSync(join(cwd, path));

  const withOut = stress('--out', 'out');

  // "diagram out/moment.html notebook npx raft-notebook notebook run.jsonl"
  t.match(withOut.says, /diagram out.moment\.html notebook .*notebook run\.jsonl/);
  t.ok(exists('out/moment.html') && !exists('moment.html'), 'the diagram is only in --out');

  stress();

  t.ok(exists('moment.html'), 'without --out, the diagram is beside the recording');

  // This folder can't be created, because run.jsonl is a file.
  const withBadOut = stress('--out', 'run.jsonl/out');

  // "Broken: A node voted twice in one term … diagram not written: ENOTDIR: not a directory, …"
  t.match(withBadOut.says, /Broken: A node voted twice in one term.*diagram not written/);
  t.equal(withBadOut.code, 1);
});

test("a new run does not replace a user's file that has the name of its recording", async (t) => {
  const cwd = scratchFolder(t);
  writeFileSync(join(cwd, 'recording.jsonl.gz'), 'mine\n');

  const { code, says } = runWarmStress(t, ['--exec', 'true', '--out', '.'], cwd);

  t.equal(code, 2);
  t.match(says, /will not be overwritten/);
  t.equal(readFileSync(join(cwd, 'recording.jsonl.gz'), 'utf8'), 'mine\n');
});

test("a run of a service does not delete a user's porcupine.html", async (t) => {
  const cwd = scratchFolder(t);
  writeFileSync(join(cwd, 'porcupine.html'), 'mine');
  const kvraft = await sharedLab('services', 'kvraft');

  const { code, says } = runWarmStress(t, [kvraft, '--seed', '1', '--out', '.'], cwd);

  t.equal(code, 2);
  t.match(says, /porcupine\.html already exists/);
  t.equal(readFileSync(join(cwd, 'porcupine.html'), 'utf8'), 'mine');
});

test("the draft for --names does not replace a user's file, and is accepted unedited", async (t) => {
  const cwd = scratchFolder(t);
  const recording = join(packageRoot, 'test/apps/stress/recordings/odd-names.jsonl.gz');
  const stress = (...flags: string[]) => runWarmStress(t, [recording, '--out', '.', ...flags], cwd);
  writeFileSync(join(cwd, 'names-draft.json'), 'mine');

  const withoutNames = stress();

  // "A draft … Then run: npx raft-notebook stress …/odd-names.jsonl.gz --names names-draft-2.json"
  t.match(
    withoutNames.says,
    /A draft of the file for `--names` is in names-draft-2\.json.*--names names-draft-2\.json/,
  );
  t.equal(readFileSync(join(cwd, 'names-draft.json'), 'utf8'), 'mine');

  const withDraft = stress('--names', 'names-draft-2.json');

  t.equal(withDraft.code, 2);
  // The draft's guesses are ignored until the user confirms them, so `stress` still says
  // "None of the 13 message rules could be checked", and points to the same draft.
  t.match(
    withDraft.says,
    /None of the \d+ message rules.*A draft of the file for `--names` is in names-draft-2\.json/,
  );
});
