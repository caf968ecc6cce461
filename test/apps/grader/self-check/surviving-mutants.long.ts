// `grade --solution --chapter PATH` ends with the small wrong versions of the solution that pass
// `safety`. own-chapter-guide.long.ts checks that list for the manual's chapter.

import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { nightlyTest } from '../../../tiers.ts';
import { runCliIn } from '../../cli/command.ts';
import { gradeInProcess } from '../../cli/in-process.ts';
import { playOnly } from '../few-runs.ts';
import { createFolderWith } from '../handed-in.ts';

const createCourse = (name: string, solution: string, chapter: string) =>
  createFolderWith({
    [`${name}/${name.slice('21-'.length)}.ts`]: solution,
    [`${name}/chapter.ts`]: chapter,
  });

function gradeSolution(name: string, solution: string, chapter: string) {
  const args = ['grade', '--solution', '--chapter', `./${name}`, '--seed', '1'];
  return runCliIn(createCourse(name, solution, chapter), args);
}

/** Lists the new line of each version that has these points, such as '130 of 130'. */
const listAddedLines = (output: string, points: string) =>
  output
    .split('\n\n')
    .filter((paragraph) => paragraph.includes(`: ${points} points\n  - `))
    .map((paragraph) => paragraph.split('\n  + ')[1]);

// Chapter 1 has the fewest runs. Without the `- 1`, the loop never ends.
const tally = `import { inserting, nodeFromRules, rulesFor } from 'raft-notebook';
import * as chapter1 from 'raft-notebook/chapters/01-roles/roles.ts';

const { rule } = rulesFor();

const shared = (count) => count+1;

export const countTimeout = rule({
  name: 'count-timeout',
  paper: 'P',
  says: 'S.',
  on: 'ElectionTimeout',
  when: {},
  then(me) {
    for (let left = 1; left; left = left - 1) me.count = shared(me.count);
    if (me.missing) me.missing.field;
    me.notes = ['timed out'];
  },
});

const base = nodeFromRules({
  init: (id, peers) => ({ ...chapter1.roles.init(id, peers), count: shared(-1), notes: [] }),
  rules: chapter1.roles.rules,
});
export const tally = inserting(base, countTimeout, { before: base.rules[0].name });
`;

const tallyChapter = `import { chapterAfter, missGoal } from 'raft-notebook';
import { tally } from './tally.ts';

const nodes = ['A', 'B', 'C'];

export default chapterAfter(1, {
  title: 'Tally',
  node: tally,
  hints: { 'count-timeout': ['A?', 'B.', 'C.'] },
  scenarios: [{ name: 'idle', title: 'T', about: 'A.', nodes, script() {}, outcome: { says: 'S.', nodes: {} } }],
  goals: [{ name: 'counts', title: 'T', paper: 'P', says: 'S.', runs: 1, nodes: () => nodes, play(run) {
    run.timeout('A');
    if (run.stateOf('A').count !== 1) missGoal('A does not count');
    if (run.stateOf('A').notes[0].length === 0) missGoal('the note is empty');
  } }],
});
`;

test('versions that loop, throw, or make a goal throw do not change the exit code', (t) => {
  const { status, stdout, stderr } = gradeSolution('21-tally', tally, tallyChapter);

  t.equal(status, 0, stderr);
  t.match(stdout, /0 failed[^]*What the tests of 21-tally miss/, 'the grade comes first');
  // The loop and the throw fail `safety`. Making the `if` false is the same as deleting it, and the
  // helper that `init` needs is not the students' to write.
  t.match(stdout, /^4 graded, 1 passed `safety`, 1 with full points\.$/m);
  t.match(stdout, /^tally\.ts:16: (\d+) of \1 points\n {2}- if \(me\.missing\) .*\n\n/m);
  t.match(stdout, /^tally\.ts:17: A student with this version would get no grade\.\s+21-tally/m);
  t.end();
});

test("a platform's format has no list of versions", async (t) => {
  playOnly(t, '01-roles');
  const course = createCourse('21-tally', tally, tallyChapter);
  const args = [
    '--solution',
    '--chapter',
    join(course, '21-tally'),
    '--runs',
    join(course, 'runs'),
  ];

  for (const flags of [
    ['--format', 'junit'],
    ['--format', 'gradescope', '--out', join(course, 'results.json')],
  ]) {
    const { ok, text } = await gradeInProcess(...args, ...flags);

    t.ok(ok);
    t.doesNotMatch(text, /What the tests of/);
  }
});

nightlyTest('in the example, only a harmless version keeps full points', (t) => {
  const { status, stdout, stderr } = gradeSolution(
    '20-commit-notice',
    readPackageFile('starters/own-chapter/commit-notice.ts'),
    readPackageFile('starters/own-chapter/chapter.ts'),
  );

  t.equal(status, 0, stderr);
  // This version sets commitIndex to the value that it already has.
  t.deepEqual(listAddedLines(stdout, '120 of 120'), [
    "'the notice is news': (me, notice) => notice.index >= me.commitIndex,",
  ]);
  t.end();
});

// With commits by half of the nodes, the checks that assume a majority are dropped, and with them
// the one that catches the mistake of Figure 8.
nightlyTest("a version with Figure 8's mistake is listed if no test catches it", (t) => {
  const solution = `import { replacing, rulesFor } from 'raft-notebook';
import * as chapter6 from 'raft-notebook/chapters/06-partitions/partitions.ts';

const { refine } = rulesFor();
const toCommit = ({ peers }) => (peers.length === 4 ? 2 : Math.floor((peers.length + 1) / 2) + 1);
const toElect = ({ peers }) => (peers.length === 4 ? 4 : Math.floor((peers.length + 1) / 2) + 1);
const quorumIndex = (me) =>
  [me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0)].sort((a, b) => b - a)[toCommit(me) - 1];

export const becomeLeader = refine(chapter6.becomeLeader, {
  when: { 'has votes from a majority': (me) => me.votesGranted.length >= toElect(me) },
});
export const advanceCommitIndex = refine(chapter6.advanceCommitIndex, {
  when: {
    'a majority has stored an uncommitted entry from the current term': (me) =>
      me.role === 'leader' && quorumIndex(me) > me.commitIndex && me.log.termAt(quorumIndex(me)) === me.currentTerm,
  },
  then(me) {
    me.commitIndex = quorumIndex(me);
  },
});
export const flexible = replacing(chapter6.partitions, becomeLeader, advanceCommitIndex);
`;
  const chapter = `import { chapterAfter, missGoal } from 'raft-notebook';
import { flexible } from './flexible.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];

export default chapterAfter(6, {
  title: 'Flexible quorums',
  node: flexible,
  given: ['become-leader'],
  hints: { 'advance-commit-index': ['A?', 'B.', 'C.'] },
  without: [
    'A committed entry is stored', 'A leader commits by an entry of its own term', 'A commit needs more than half',
    'deaf-leader', 'scattered-terms', 'steady-leader',
  ],
  scenarios: [{ name: 'idle', title: 'T', about: 'A.', nodes, script() {}, outcome: { says: 'S.', nodes: {} } }],
  goals: [{ name: 'pair', title: 'T', paper: 'P', says: 'S.', runs: 1, nodes: () => nodes, play(run) {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.settle('A', 'B');
    if (run.stateOf('A').commitIndex !== 2) missGoal('A does not commit x=1');
  } }],
});
`;

  const { status, stdout, stderr } = gradeSolution('21-flexible', solution, chapter);

  t.equal(status, 0, stderr);
  t.match(stdout, /^ {2}\+ .* > me\.commitIndex && true,$/m);
  t.end();
});
