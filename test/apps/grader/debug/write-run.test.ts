// `writeRunTrace` saves the trace (the record of a run) in which a node failed a test, and draws it
// as an SVG diagram for the student's result. The diagram must explain the steps that matter.

import { readdirSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record } from '../../../../apps/api/traces.ts';
import { maxKeptRunsPerTest } from '../../../../apps/grader/debug/keep-run.ts';
import { formatNodeArguments } from '../../../../apps/grader/debug/node-arguments.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { needsPosixShell, needsPython3 } from '../../../capabilities.ts';

/** The part of a diagram that draws one step. */
const svgOfStep = (picture, step) => picture.split(`data-step="${step}"`)[1].split('</g>')[0];

longTest('a step that changes nothing is explained only if it is the one to blame', (t) => {
  const chapter = chapterNamed('03-voting');
  const { trace } = recordScenario(chapter, getScenarioByName(chapter, 'split-vote'));
  const output = { folder: createEmptyFolder(t) };
  // In this step, a candidate refuses another's request, and is not the first to do so.
  const refusalStep = 7;
  const explainsRefusal = ({ picture }) => svgOfStep(picture, refusalStep).includes('refuses');

  const withoutBlame = writeRunTrace(trace, output);
  const blamingRefusal = writeRunTrace(trace, output, refusalStep);

  t.deepEqual([explainsRefusal(withoutBlame), explainsRefusal(blamingRefusal)], [false, true]);
  t.end();
});

/** Saves a run of the test `safety` in which this node times out. Returns the command's file. */
function saveTimeout(folder, id, title = 'A timeout') {
  const { node } = chapterNamed('01-roles');
  const options = { nodes: [id], chapter: '01-roles', title };
  const { header, steps } = record(node, options, (run) => run.timeout(id));
  const trace = { header: { ...header, scenario: 'safety' }, steps };

  const { command } = writeRunTrace(trace, { folder, nodeArguments: 'raft.py' }, 1, '');
  return join(folder, /safety[.\w]*\.jsonl/.exec(command)[0]);
}

test('a command that takes a run over has the same events after a later check', (t) => {
  const folder = createEmptyFolder(t);
  const read = (file) => readFileSync(file, 'utf8');

  const first = saveTimeout(folder, 'A');
  const textOfFirst = read(first);
  const second = saveTimeout(folder, 'B');

  t.equal(read(first), textOfFirst);
  t.equal(read(join(folder, 'safety.trace.jsonl')), read(second), 'the plain name has the latest');
  t.equal(saveTimeout(folder, 'A', 'Other words'), first, 'the same events add no file');
  t.end();
});

longTest('only the latest runs of a test are kept', (t) => {
  const folder = createEmptyFolder(t);

  const files = Array.from({ length: maxKeptRunsPerTest + 2 }, (_, second) => {
    const file = saveTimeout(folder, `N${second}`);
    utimesSync(file, second, second);
    return file;
  });

  const left = readdirSync(folder).map((name) => join(folder, name));
  const expected = [...files.slice(2), join(folder, 'safety.trace.jsonl')];
  t.deepEqual(left.toSorted(), expected.toSorted());
  t.end();
});

test(
  "a program's commands are quoted, and its folder cannot pass for a flag",
  needsPosixShell,
  (t) => {
    const words = formatNodeArguments('-mine', { build: 'cc -o raft raft.c', exec: './raft' });

    t.equal(words, "./-mine --build 'cc -o raft raft.c' --exec ./raft");
    t.end();
  },
);

test('a run in which one step floods the network is saved, but gets no diagram', (t) => {
  const { node } = chapterNamed('01-roles');
  const output = { folder: createEmptyFolder(t) };
  // The node that times out sends one heartbeat to B, and repeats each of its effects.
  const writeRunWithCopies = (copies) => {
    const repeating = {
      init: node.init,
      step(before, event) {
        const { state, effects } = node.step(before, event);
        return { state, effects: effects.flatMap((effect) => Array(copies).fill(effect)) };
      },
    };
    const trace = record(repeating, { nodes: ['A', 'B'] }, (run) => run.timeout('A'));
    return writeRunTrace(trace, output);
  };

  const ordinary = writeRunWithCopies(3);
  const flood = writeRunWithCopies(101);

  t.match(ordinary.picture, /<svg/);
  t.equal(flood.picture, undefined);
  t.ok(flood.command && flood.trace, 'the stepper can still show the run');
  t.end();
});

test(
  'the diagram of a node that votes twice has both votes, each with its label',
  needsPython3,
  (t) => {
    // The correct node remembers whom it has voted for. This one doesn't.
    const forgetVote = ['self.votedFor = msg["from"]', 'pass'];
    const node = new ProcessNode(pythonWith('test/cases/capstone/correct.py', [forgetVote]));
    t.teardown(() => node.stop());
    const properties = assignmentNamed('capstone-elect')
      .rubric.checks.map(({ property }) => property)
      .filter(({ name }) => name === 'A vote counts for one candidate');
    // C votes for B in step 2, and for A in step 4.
    const trace = record(node, { nodes: ['A', 'B', 'C'], properties }, (run) => {
      for (const candidate of ['B', 'A']) {
        run.timeout(candidate);
        run.deliver('RequestVote', candidate, 'C');
      }
    });
    const blamedStep = 2;

    const { picture } = writeRunTrace(trace, { folder: createEmptyFolder(t) }, blamedStep);

    t.equal(picture.match(/>my vote</g)?.length, 2, 'both replies are labeled "my vote"');
    const textWithoutTags = picture.replace(/(<[^>]*>|\s)+/g, ' ');
    // The text of step 3, "A's election timer runs out. …", is in between.
    t.match(textWithoutTags, /Step 2: C votes for B in term 1.*Step 4: C votes for A in term 1/);
    t.end();
  },
);
