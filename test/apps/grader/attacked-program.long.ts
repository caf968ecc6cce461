// The attacks of an instructor's own chapter bind a program, which is graded as a process.

import { join } from 'node:path';
import test from 'tape';
import { buildSubmittedFromText } from '../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../apps/grader/jobs/judge-job.ts';
import { loadOwnChapter } from '../../../apps/own-chapter/load.ts';
import { needsPython3 } from '../../capabilities.ts';
import { pythonWith } from '../../plain/python.ts';
import { bypassPythonWrapper } from './environment.ts';
import { playOnly } from './few-runs.ts';
import { createFolderWith } from './handed-in.ts';

/** Chapter 1 with a field `timeouts`, which no check reads. Only the attacks test it. */
const writeExercise = (step: number) => `
import { nodeFromRules, rulesFor } from 'raft-notebook';
import { roles } from 'raft-notebook/chapters/01-roles/roles.ts';

const { rule } = rulesFor();

export const countTimeout = rule({
  name: 'count-timeout', paper: 'a test', says: 'Count the timeouts.', on: 'ElectionTimeout',
  then(me) {
    me.timeouts += ${step};
  },
});

export const counting = nodeFromRules({
  init: (id, peers) => ({ ...roles.init(id, peers), timeouts: 0 }),
  rules: [countTimeout, ...roles.rules],
});
`;

/** The same node in Python. */
const writeProgram = (step: number) =>
  pythonWith('starters/python/node.py', [
    ['"role": "follower"', '$&, "timeouts": 0'],
    ['effects = []', `$&\n    if event["type"] == "ElectionTimeout": me["timeouts"] += ${step}`],
  ]);

const definition = `
import { beaten, chapterAfter } from 'raft-notebook';
import { counting } from './counting.ts';

const nodes = ['A', 'B', 'C'];
const expectCount = (count) => (run) => {
  run.timeout('A');
  if (run.stateOf('A').timeouts !== count) beaten({ network: 'A times out.', node: 'Your A miscounts.', risk: '' });
};
const attack = { rule: 'count-timeout', nodes, targets: ['A'] };

export default chapterAfter(1, {
  title: 'Counting',
  node: counting,
  hints: { 'count-timeout': ['What?', 'Count.', 'Add 1.'] },
  scenarios: [{
    name: 'one', title: 'One', about: 'A times out.', nodes,
    script(run) { run.timeout('A'); },
    outcome: { says: 'A has counted.', nodes: { A: { timeouts: 1 } } },
  }],
  attacks: [
    { ...attack, name: 'a first timeout', play: expectCount(1) },
    { ...attack, name: 'a later timeout', start: { A: { timeouts: 5 } }, play: expectCount(6) },
  ],
});
`;

test('a program loses all attacks but those from a prepared state', needsPython3, async (t) => {
  playOnly(t, '01-roles');
  bypassPythonWrapper(t);
  const course = createFolderWith({
    '21-counting/chapter.ts': definition,
    '21-counting/counting.ts': writeExercise(1),
  });
  const chapter = loadOwnChapter(join(course, '21-counting'));
  async function listFailedTests(submitted) {
    const job = { kind: 'runs', chapter: chapter.name, chapterFolder: chapter.folder, seed: 1 };
    const { results } = await judgeJob({ ...job, submitted, waived: [] });
    return results.filter(({ status }) => status !== 'passed').map(({ id }) => id);
  }
  const first = '21-counting/survives-a-first-timeout';
  const later = '21-counting/survives-a-later-timeout';

  const faultyExercise = buildSubmittedFromText(chapter, writeExercise(2));
  t.deepEqual(await listFailedTests(faultyExercise), [first, later]);
  t.deepEqual(await listFailedTests(writeProgram(2)), [first]);
  t.deepEqual(await listFailedTests(writeProgram(1)), []);
});
