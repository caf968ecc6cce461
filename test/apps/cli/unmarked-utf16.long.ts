// We don't decode UTF-16 without a byte order mark. Such a file may hold correct work, so each
// command must refuse it and name the cause, instead of misreading it or giving it 0 points.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './command.ts';
import { solutionText } from './solutions.ts';

const skip =
  !process.env.NO_SKIPS &&
  spawnSync('sh', ['-c', 'command -v python3 && command -v go']).status !== 0;

const unmarked = (text: string) => Buffer.from(text, 'utf16le');
const unpack = (file: string) => gunzipSync(readFileSync(join(packageRoot, file))).toString();
const cause = 'seems to be in UTF-16 without a byte order mark';

const exercise = '01-roles/exercise.ts';
const solution = solutionText(chapterNamed('01-roles'));
const importsHelper = `import './helper.ts';\n${solution}`;
const helper = 'export const helps = true;\n';
const python = readPackageFile('starters/capstone/raft.py');
const go = readPackageFile('starters/capstone/raft.go');

/** Runs a command among these files, of which exactly one is a Buffer: the file to refuse. */
function assertRefused(t, files, command: string) {
  const folder = createFolderWith(files);
  const [culprit] = Object.entries(files).find(([, content]) => Buffer.isBuffer(content));

  const { status, stderr } = runCliIn(folder, command.split(' '));

  t.equal(status, 2, `${culprit}: ${command}`);
  t.ok(stderr.includes(cause) && stderr.includes(culprit.split('/').at(-1)), stderr);
  t.equal(stderr.trim().split('\n').length, 1, 'there is one message');
  t.notOk(existsSync(join(folder, 'result.json')), 'no result is written');
}

/** Like `assertRefused`, and then asks for a platform's result, which must tell the student why. */
function assertRefusedOrNotFinal(t, files, command: string) {
  assertRefused(t, files, command);
  const folder = createFolderWith(files);

  const { status } = runCliIn(
    folder,
    `${command} --format gradescope --out result.json`.split(' '),
  );

  const { score, output } = JSON.parse(readFileSync(join(folder, 'result.json'), 'utf8'));
  t.deepEqual([status, score], [1, 0]);
  t.ok(output.startsWith('Not final: ') && output.includes(cause), output);
}

/** Grades a class, and returns the lines of its summary by submission. */
function gradeClass(files, flags: string) {
  const folder = createFolderWith(files);
  runCliIn(folder, `grade --all class --out results ${flags}`.split(' '));

  const lines = readFileSync(join(folder, 'results/summary.csv'), 'utf8').trim().split('\n');
  return Object.fromEntries(lines.slice(1).map((line) => [line.split('"')[1], line]));
}

/** The second cell has the points, so an ungraded row begins like `"ada","",`. */
const ungradedRow = new RegExp(`^"\\w+",(""|),.*${cause}`);

test('an exercise or its helper in UTF-16 without a mark gets no final result', (t) => {
  const withHelper = { [exercise]: importsHelper, '01-roles/helper.ts': unmarked(helper) };

  assertRefusedOrNotFinal(t, { [exercise]: unmarked(solution) }, `grade ${exercise}`);
  assertRefusedOrNotFinal(t, withHelper, `grade ${exercise}`);
  assertRefused(t, { [exercise]: unmarked(solution) }, `watch 1 ${exercise} --once`);
  t.end();
});

test('a capstone in UTF-16 without a mark gets no final result, in any language', { skip }, (t) => {
  const command = 'grade capstone . --allow-unsandboxed';

  assertRefusedOrNotFinal(t, { 'raft.ts': unmarked(solution) }, command);
  assertRefusedOrNotFinal(t, { 'raft.py': unmarked(python) }, command);
  assertRefusedOrNotFinal(
    t,
    { 'raft.py': `import a.log\n${python}`, 'a/log.py': unmarked('term = 1') },
    command,
  );
  assertRefusedOrNotFinal(t, { 'raft.go': unmarked(go) }, command);
  t.end();
});

test("a course's file in UTF-16 without a mark is refused", (t) => {
  const files = {
    'course.json': '{ "seed": 7 }',
    'points.json': '{ "01-roles": { "safety": 2 } }',
  };

  for (const [name, text] of Object.entries(files)) {
    const command = `grade ${exercise} --course course --out result.json`;
    assertRefused(t, { [exercise]: solution, [`course/${name}`]: unmarked(text) }, command);
  }
  t.end();
});

test('a trace, a log, or a recording in UTF-16 without a mark is refused', (t) => {
  const trace = readPackageFile('traces/01-roles/two-leaders.trace.jsonl');
  const log = unpack('docs/etcd-logs/two-leaders.ndjson.gz');
  const recording = unpack('test/apps/stress/recordings/votes-twice.jsonl.gz');

  assertRefused(t, { 'a.trace.jsonl': unmarked(trace) }, 'test a.trace.jsonl');
  assertRefused(t, { 'a.log': unmarked(log) }, 'check-log a.log');
  assertRefused(t, { 'a.log.gz': gzipSync(unmarked(log)) }, 'check-log a.log.gz');
  assertRefused(t, { 'a.jsonl': unmarked(recording) }, 'stress a.jsonl');
  t.end();
});

test('in a class, work in UTF-16 without a mark is left ungraded, and the rest is graded', (t) => {
  const rows = gradeClass(
    {
      'class/ada.ts': unmarked(solution),
      'class/bo/exercise.ts': importsHelper,
      'class/bo/helper.ts': unmarked(helper),
      // The blank copy must not be graded in place of the work.
      'class/cy/exercise.ts': readPackageFile(`chapters/${exercise}`),
      'class/cy/exercise (1).ts': unmarked(solution).swap16(),
      'class/di/exercise.ts': readPackageFile(`chapters/${exercise}`),
      'class/di/draft.ts': unmarked(solution),
      'class/zoe.ts': solution,
    },
    '--chapter 1',
  );

  for (const name of ['ada', 'bo', 'cy', 'di']) t.match(rows[name], ungradedRow, name);
  t.match(rows.zoe, /^"zoe","?[1-9]/);
  t.end();
});

test(
  'in a class, a Python or Go capstone in UTF-16 without a mark is left ungraded',
  { skip },
  (t) => {
    const rows = gradeClass(
      {
        'class/ada/raft.py': unmarked(python),
        'class/bo/raft.go': unmarked(go),
        'class/cy/mine.py': unmarked(python),
        'class/di/raft.py': `import log\n${python}`,
        'class/di/log.py': unmarked('term = 1'),
      },
      '--chapter capstone --allow-unsandboxed',
    );

    for (const name of ['ada', 'bo', 'cy', 'di']) t.match(rows[name], ungradedRow, name);
    t.end();
  },
);
