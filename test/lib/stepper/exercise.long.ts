// With `--exercise`, the terminal's stepper plays a chapter's scenarios (its scripted runs) with a
// student's node. It then explains each step by the student's own rules, and uses them for the
// reader's moves. `whyThroughout` returns the explanations (the key w) of all steps of a run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  readMergedSolution,
  generateExerciseSource,
} from '../../../apps/generate/exercises/exercises.ts';
import { loadOpeningFromFile } from '../../../apps/grader/student-runs.ts';
import { hideExerciseSpoilers } from '../../../lib/stepper/exercise.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import type { PlayerTurn } from '../../../lib/stepper/interactive-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { formatRunAsText } from '../../../lib/stepper/print.ts';
import { drawStepPage } from '../../../lib/stepper/step-page.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { writeTrace } from '../../../lib/trace/files.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { chapterNamed } from '../../support.ts';
import { whyThroughout } from './why.ts';

/** Plays scenarios with an exercise, which is saved as mine.ts. */
async function loadRunsWith(t, chapter, exerciseSource: string, scenarios = chapter.scenarios) {
  const file = join(createEmptyFolder(t), 'mine.ts');
  writeFileSync(file, exerciseSource);
  const { record, exercise } = await loadOpeningFromFile(chapter, file);
  return scenarios.map((scenario) =>
    hideExerciseSpoilers(buildLoadedRun(chapter, record(scenario)), exercise),
  );
}

const voting = chapterNamed('03-voting');

/** The statement with which the solution's rule grant-vote records a vote. */
const recordVote = 'me.votedFor = request.from';

/** This statement throws, because the state has no field `votes`. */
const throwingStatement = 'me.votes.push(1)';

/** Returns the first run of chapter 3, with a solution in which `from` is replaced by `to`. */
async function loadEditedVotingRun(t, from: string, to: string) {
  const exercise = readMergedSolution(voting).replace(from, to);
  const [firstRun] = await loadRunsWith(t, voting, exercise, voting.scenarios.slice(0, 1));
  return firstRun;
}

/** Takes over a run at its start: B times out, and then asks C for its vote. */
function letBAskC(loaded) {
  const afterTimeout = (makeRunInteractive(loaded).turnAt(0) as PlayerTurn).make('expire B');
  return (afterTimeout.turnAt(1) as PlayerTurn).make('talk B C').loaded;
}

test("moves run the student's node, and w shows its code and results", async (t) => {
  // Without this half of the condition, a node that has not voted yet refuses every candidate.
  const loaded = await loadEditedVotingRun(t, 'me.votedFor === null || ', '');

  const moved = letBAskC(loaded);

  t.equal(moved.momentsByStep.at(-1).world.states.B.role, 'candidate', 'B has not won');

  const why = whyThroughout(moved);
  // "mine.ts:86 ✗ 86 'has not voted for another candidate this term': (me, request) =>
  // 87 me.votedFor === request.from └ false: votedFor is none, RequestVote.from is B"
  t.match(why, /mine.ts:\d+ ✗ .*=> \d+ me.votedFor === request.from └ false: votedFor is none/);
  // Code that the exercise inherits is shown from its own file: "chapters/02-terms/terms.ts:64".
  t.match(why, /chapters\/02-terms\/terms.ts:\d+/);
  t.doesNotMatch(why, /voting\.ts|not found/, 'no code is from our solution, or missing');
});

test('a step shows what its rule printed, also after a move, and if the rule throws', async (t) => {
  const log = "console.log('votes for', request.from, 'in', me.currentTerm)";

  for (const nextStatement of [recordVote, throwingStatement]) {
    const loaded = await loadEditedVotingRun(t, recordVote, `${log}; ${nextStatement}`);

    // "Printed    C: votes for A in 1"
    t.match(formatRunAsText(loaded), /Printed +\w: votes for \w in 1/);

    const moved = letBAskC(loaded);

    const printedLines = moved.stops
      .flatMap((stop) => drawStepPage(moved, stop, [], 80, 20).map(stripStyles))
      .filter((line) => line.includes('printed'));
    t.deepEqual(printedLines, ['  printed by C: votes for B in 1']);
  }
});

test('if a rule throws, w shows the error and the code, and the outcome names the line', async (t) => {
  const line = readMergedSolution(voting).split(recordVote)[0].split('\n').length;

  const loaded = await loadEditedVotingRun(t, recordVote, "throw new Error('boom')");

  // "grant-vote stopped with an error: boom", and in the code below, "92 throw new Error('boom');"
  t.match(whyThroughout(loaded), /grant-vote stopped with an error: .*throw new Error\('boom'\)/);
  // "It fails at step 3: boom (mine.ts:92)."
  t.match(
    loaded.trace.header.outcome.says,
    RegExp(`fails at step 3: boom \\(.*mine.ts:${line}\\)`),
  );
});

test("a correct node is never said to differ, even in a variant's scenario", async (t) => {
  const chapter = chapterNamed('05-conflict-backoff');

  // In an untouched exercise, our own rules stand in for the missing ones.
  const runs = await loadRunsWith(t, chapter, generateExerciseSource(chapter));

  const headers = runs.map(({ trace }) => trace.header);
  t.ok(
    chapter.scenarios.every(({ about }, position) => headers[position].about.endsWith(about)),
    'each run keeps the description of its scenario',
  );

  // This scenario was recorded with a variant whose leader goes back by only one index after each
  // rejection. The exercise's leader skips whole terms, so it needs fewer steps.
  const oneByOne = headers.find(({ scenario }) => scenario === 'figure-7-one-by-one');
  t.match(oneByOne.outcome.says, /Your node took 46 of the 72 steps/);
});

test("an untouched exercise doesn't reveal the solution, nor does its saved run", async (t) => {
  const chapter = chapterNamed('07-prevote');
  // The name, the narration, and the code of a condition that the student has to find, and more
  // code of the solution. "not found" would mean that the stepper takes a hidden rule for one whose
  // source code is missing.
  const spoiler =
    /does not hear from a leader|it has recently heard|!me\.hearsLeader|request\.nextTerm|not found/;

  // Our own rules stand in for the missing ones.
  const runs = await loadRunsWith(t, chapter, generateExerciseSource(chapter));

  const explanations = runs.map(whyThroughout);
  t.notOk(spoiler.test(explanations.join()));

  // Save a run in which a hidden condition stops one of our rules, and print it from the file. The
  // stepper calls such a condition "a condition that is yours to find".
  const index = explanations.findIndex((why) =>
    /our version of the whole rule runs.*yours to find/.test(why),
  );
  const trace = join(createEmptyFolder(t), 'mine.trace.jsonl');
  writeTrace(runs[index].recorded, trace);
  let printed = '';
  const write = (text) => (printed += text.replace(/\s+/g, ' '));
  await openStepper(chapter, { trace, print: true }, { write });

  t.same(
    [printed.includes('yours to find'), spoiler.test(printed)],
    [true, false],
    'the printed run has the placeholder, and no spoiler',
  );
});
