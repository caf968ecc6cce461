// An unfinished exercise runs because our rules stand in for those that reach a todo. These tests
// play half-written exercises as the stepper does, alone and below a later chapter.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { buildSubmissionOpening } from '../../../../apps/grader/student-runs.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { listPrerequisiteChapters } from '../../../../lib/exercise/earlier-exercises.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { DirectNode } from '../../../../lib/grader/in-process/direct-node.ts';
import { withStandIns } from '../../../../lib/grader/judge/stand-ins.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { replayActs } from '../../../../lib/stepper/replay.ts';
import { loadExercise } from '../../../bugs/edited.ts';
import { solveExercise } from '../../../chapters/solve-exercise.ts';
import { chapterNamed, shownRuns } from '../../../support.ts';
import { sampleUnlessNightly } from '../../../tiers.ts';

const voting = chapterNamed('03-voting');
const readBlank = (chapter) => readPackageFile(exerciseFile(chapter));
const blank = readBlank(voting);

const loadInSandbox = async (submitted) => Sandbox.load(await bundleSubmission(submitted));
const complete = (chapter, node, required?) =>
  withStandIns(chapter.node, { node, rules: undefined }, required).node;

/** Opens chapter 3 in the stepper. `otherFiles` maps module paths to their texts. */
async function openVoting(text, otherFiles = {}) {
  const alone = buildSubmittedFromText(voting, text);
  const files = new Map(alone.files);
  for (const [path, other] of Object.entries(otherFiles)) {
    files.set(path, { name: `${path}.ts`, text: other });
  }
  const exercises = new Map([[voting, { submitted: { ...alone, files }, notes: [] }]]);
  return buildSubmissionOpening(voting, { title: 'exercise.ts', exercises });
}

function electA(node) {
  const run = new Run(node, { nodes: ['A', 'B', 'C'] });
  run.timeout('A');
  run.settle();
  return run;
}

/** Lists the scenarios in which a node ends up differently than the chapter's own node. */
function listDifferingScenarios(chapter, node) {
  const differing = shownRuns(chapter).filter(({ trace: lesson }) => {
    const [actual, expected] = [node, chapter.node].map((each) =>
      JSON.stringify(replayActs(lesson, each).trace.steps),
    );
    return actual !== expected;
  });
  return differing.map(({ scenario }) => scenario.name);
}

/** The sandbox is slow, so the other chapters' nodes run outside it. */
const sandboxedChapters = sampleUnlessNightly(gradedChapters, 3);

async function loadFor(chapter, submitted) {
  if (sandboxedChapters.includes(chapter)) return loadInSandbox(submitted);
  return DirectNode.load(await bundleSubmission(submitted), (call) => call());
}

test('every blank exercise plays its scenarios as our node does', async (t) => {
  for (const chapter of gradedChapters) {
    const node = await loadFor(chapter, buildSubmittedFromText(chapter, readBlank(chapter)));

    t.deepEqual(listDifferingScenarios(chapter, complete(chapter, node)), [], chapter.name);
  }
});

/** Only count-vote is written. It marks the state, so that a test can see that it has run. */
const halfWritten = blank
  .replace("todo('count-vote')", 'reply.voteGranted')
  .replace('me.votesGranted = [', 'me.counted = true;\n$&');

const exportingInstead = (node) =>
  `${halfWritten.replace('export const voting', 'const voting')}\nexport default ${node};`;

test('a written rule runs among our stand-ins, however the node is exported', async (t) => {
  const texts = {
    'a list of rules': halfWritten,
    'only init and step': exportingInstead('{ init: voting.init, step: voting.step }'),
  };

  for (const [about, text] of Object.entries(texts)) {
    const { exercise } = await openVoting(text);
    const direct = complete(voting, await loadExercise(voting, text));

    for (const node of [exercise.student.node, direct]) {
      const { role, counted } = electA(node).stateOf('A');
      t.deepEqual({ role, counted }, { role: 'leader', counted: true }, about);
    }
  }
});

test("a `step` of the student's own wraps the steps that need a stand-in, too", async (t) => {
  const { exercise } = await openVoting(
    exportingInstead(`{ ...voting, step(state, event) {
      const result = voting.step(state, { ...event });
      return { ...result, state: { ...result.state, seen: [...(state.seen ?? []), event.type] } };
    } }`),
  );

  const { votedFor, seen } = electA(exercise.student.node).stateOf('B');

  t.deepEqual([votedFor, seen[0]], ['A', 'RequestVote']);
});

test('a todo in another file gets a stand-in, whose code is hidden', async (t) => {
  const text = `import { decide } from './decide.ts';\n${blank.replaceAll("todo('grant-vote')", 'decide()')}`;
  const { exercise } = await openVoting(text, {
    'chapters/03-voting/decide': `import { todo } from '../../lib/exercise/todo.ts';
      export const decide = () => todo('grant-vote');`,
  });

  t.equal(electA(exercise.student.node).stateOf('B').votedFor, 'A');
  t.ok(exercise.hidden.includes('grant-vote'));
});

test('a written rule that reaches an unwritten helper is replaced, and the run says so', async (t) => {
  const text = halfWritten.replace('=> reply.voteGranted', '$& && majority(me) > 0');
  const { exercise, record } = await openVoting(text);

  const { role, counted } = electA(exercise.student.node).stateOf('A');
  const { about } = record(voting.scenarios[0]).header;

  t.deepEqual({ role, counted }, { role: 'leader', counted: undefined });
  // "A rule that reaches a todo is replaced by ours, as a whole: grant-vote, … and count-vote."
  t.match(about, /replaced by ours[^.]*count-vote/);
});

test('what a rule has done before its todo is discarded, and it prints once', async (t) => {
  const text = blank.replace(
    "todo('adopt-newer-term');",
    "me.begun = true; console.log('here'); $&",
  );
  const { student } = (await openVoting(text)).exercise;
  const state = student.node.init('B', ['A', 'C']);
  const request = { type: 'RequestVote', from: 'A', to: 'B', term: 1 };

  const { currentTerm, begun } = student.node.step(state, request).state;

  t.deepEqual({ currentTerm, begun }, { currentTerm: 1, begun: undefined });
  t.deepEqual(student.printsIn(state, request), ['B: here']);
});

test('a todo still stops a required rule, a rule that we lack, and a later plain step', async (t) => {
  const node = await loadInSandbox(buildSubmittedFromText(voting, blank));
  const renamed = blank.replace("name: 'grant-vote'", "name: 'say-yes'");
  const withOwnRule = await loadInSandbox(buildSubmittedFromText(voting, renamed));
  const state = { ...node.init('B', ['A', 'C']), currentTerm: 1 };
  const request = { type: 'RequestVote', from: 'A', to: 'B', term: 1 };

  t.equal(complete(voting, node).step(state, request).state.votedFor, 'A');
  for (const each of [complete(voting, node, 'grant-vote'), complete(voting, withOwnRule), node]) {
    t.throws(() => each.step(state, request), /grant-vote is still to be written/);
  }
});

/** Loads a chapter's solved exercise on top of the texts of the earlier exercises. */
function loadOnEarlier(chapter, textOf) {
  const carried = listPrerequisiteChapters(chapter, gradedChapters).map((earlier) => {
    const { files } = buildSubmittedFromText(earlier, textOf(earlier));
    return { chapter: earlier.name, name: exerciseFile(earlier), text: textOf(earlier), files };
  });
  const solved = solveExercise(chapter, readBlank(chapter));
  return loadFor(chapter, { ...buildSubmittedFromText(chapter, solved), carried });
}

test('a solved chapter reaches no todo, even if all exercises below it are blank', async (t) => {
  for (const chapter of gradedChapters) {
    const node = await loadOnEarlier(chapter, readBlank);

    t.deepEqual(listDifferingScenarios(chapter, node), [], chapter.name);
  }
});

test('a later chapter gets the written rules and `init` of an unfinished exercise', async (t) => {
  const text = halfWritten.replace('votedFor: null,', '$& isMine: true,');
  const node = await loadOnEarlier(chapterNamed('04-replication'), (earlier) =>
    earlier === voting ? text : readBlank(earlier),
  );

  const { role, counted, isMine } = electA(node).stateOf('A');

  t.deepEqual({ role, counted, isMine }, { role: 'leader', counted: true, isMine: true });
});
