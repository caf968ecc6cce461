// What commit b404fce8 wrote for a student or a teacher still works. That commit has made the files in the folder of its name.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { storedJson } = filesOf('b404fce8');

// Bob handed in the first on time, and the second late.
const solved = filesOf('0f9dca37').stored('solved/chapters/01-roles/exercise.ts.gz');
const faulty = solved.replace("me.role = 'follower';", '');

function continued(t: test.Test, results: string, ...args: string[]) {
  const out = copyReleasedFolder(t, `b404fce8/${results}`);
  const flags = ['--all', '--continue', '--chapter', '1', '--out', out];
  const { status, stdout, stderr } = runCli('grade', ...args, ...flags);
  t.ok([0, 1].includes(status), stderr);
  const [row] = JSON.parse(readFileSync(join(out, '.rows.json'), 'utf8'));
  return { stdout, row };
}

for (const [name, what, shown] of [
  ['stepper-move', 'a run that the stepper saved after a move', /^Step 3\b.*B crashes/m],
  ['challenge', 'a challenge that the stepper saved', /^Step 3\b/m],
  ['api-notes', 'a trace with notes from the API', /A loses power.*Two are enough/s],
  ['arrived', 'a trace with `arrived` in a turning point', /^Step 16\b/m],
] as const) {
  test(`${what} replays and opens`, (t) => {
    const trace = join(copyReleasedFolder(t, 'b404fce8/traces'), `${name}.trace.jsonl`);
    const { status, stdout, stderr } = runCli('test', trace);
    t.equal(status, 0, stderr);
    t.match(stdout, /steps replayed/);
    t.match(runCli('run', trace, '--print').stdout, shown);
    t.end();
  });
}

test("the grader's failing run opens, and replays against the faulty node", (t) => {
  const runs = copyReleasedFolder(t, 'b404fce8/class/runs/bob_LATE_4002_90004_exercise-1');
  const trace = join(runs, '01-roles/leader-crashes.trace.jsonl');
  const node = join(createFolderWith({ 'exercise.ts': faulty }), 'exercise.ts');
  t.equal(runCli('test', trace, node).status, 0);
  t.equal(runCli('test', trace).status, 1, 'but not against ours');
  t.match(runCli('run', trace, '--print').stdout, /^Step 57\b/m);
  t.end();
});

test("a class's results with work that was set aside can be continued", (t) => {
  const onTime = createFolderWith({ 'bob_4002_90002_exercise.ts': solved });
  const late = createFolderWith({ 'bob_LATE_4002_90004_exercise-1.ts': faulty });
  const { stdout, row } = continued(t, 'class', onTime, late, '--skip-types');
  t.match(stdout, /Another version of this student's work earns more.* earns 20/);
  t.equal(row.seed, storedJson('class/.rows.json.gz')[0].seed);
  t.end();
});

test('work that its own program has changed still counts as the same work', (t) => {
  const download = createFolderWith({
    'ada/node.sh': 'echo again > log.txt\n',
    'ada/log.txt': 'again\n',
  });
  const { row } = continued(t, 'exec-class', download, '--exec', 'sh node.sh');
  t.equal(row.contentHash, storedJson('exec-class/.rows.json.gz')[0].contentHash);
  t.end();
});
