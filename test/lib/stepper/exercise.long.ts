// With --exercise, the stepper explains and continues a run by the student's own rules.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  readMergedSolution,
  generateExerciseSource,
} from '../../../apps/grader/exercises/exercises.ts';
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

async function scenesOf(t, chapter, text: string) {
  const file = join(createEmptyFolder(t), 'mine.ts');
  writeFileSync(file, text);
  const { record, exercise } = await loadOpeningFromFile(chapter, file);
  return chapter.scenarios.map((each) =>
    hideExerciseSpoilers(buildLoadedRun(chapter, record(each)), exercise),
  );
}

const voting = chapterNamed('03-voting');
const votingWith = (t, ours: string, own: string) =>
  scenesOf(t, voting, readMergedSolution(voting).replace(ours, own));

test("moves run the student's node, and w shows its code and results", async (t) => {
  const [loaded] = await votingWith(t, 'me.votedFor === null || ', '');
  let interactive = (makeRunInteractive(loaded).turnAt(0) as PlayerTurn).make('expire B');
  interactive = (interactive.turnAt(1) as PlayerTurn).make('talk B C');
  t.equal(interactive.loaded.momentsByStep.at(-1).world.states.B.role, 'candidate');
  const text = whyThroughout(interactive.loaded);
  t.match(text, /mine.ts:\d+ ✗ .*=> \d+ me.votedFor === request.from └ false: votedFor is none/);
  t.match(text, /chapters\/02-terms\/terms.ts:\d+/);
  t.doesNotMatch(text, /voting\.ts|not found/);
});

test('each step shows what it printed, also after moves, and before an error', async (t) => {
  const vote = 'me.votedFor = request.from';
  const log = "console.log('votes for', request.from, 'in', me.currentTerm)";
  const printsOn = (loaded) =>
    loaded.stops
      .flatMap((moment) => drawStepPage(loaded, moment, [], 80, 20).map(stripStyles))
      .filter((line) => line.includes('printed'));
  for (const next of [vote, 'me.votes.push(1)']) {
    const [loaded] = await votingWith(t, vote, `${log}; ${next}`);
    t.match(formatRunAsText(loaded), /Printed +\w: votes for \w in 1/);
    const interactive = (makeRunInteractive(loaded).turnAt(0) as PlayerTurn).make('expire B');
    const moved = (interactive.turnAt(1) as PlayerTurn).make('talk B C').loaded;
    t.deepEqual(printsOn(moved), ['  printed by C: votes for B in 1']);
  }
});

test('a rule that throws is shown with its error', async (t) => {
  const [loaded] = await votingWith(t, 'me.votedFor = request.from', 'me.votes.push(1)');
  t.match(whyThroughout(loaded), /grant-vote stopped with an error: .*me.votes.push\(1\)/);
});

test("an error names the exercise's file and line", async (t) => {
  const vote = 'me.votedFor = request.from';
  const line = readMergedSolution(voting).split(vote)[0].split('\n').length;
  const [{ trace }] = await votingWith(t, vote, "throw new Error('boom')");
  t.match(trace.header.outcome.says, new RegExp(`throws at step 3: boom \\(.*mine.ts:${line}\\)`));
});

test('a correct exercise differs in no run, even where the lesson plays a variant', async (t) => {
  const chapter = chapterNamed('05-conflict-backoff');
  const headers = (await scenesOf(t, chapter, generateExerciseSource(chapter))).map(
    ({ trace }) => trace.header,
  );
  t.same(
    headers.map(({ about }) => about),
    chapter.scenarios.map(({ about }) => about),
  );
  t.match(
    headers.find(({ scenario }) => scenario === 'figure-7-one-by-one').outcome.says,
    /46 of the 72/,
  );
});

test('rules that stand in for todos give nothing away, not even from a file', async (t) => {
  const chapter = chapterNamed('07-prevote');
  const scenes = await scenesOf(t, chapter, generateExerciseSource(chapter));
  const texts = scenes.map(whyThroughout);
  const secret =
    /does not hear from a leader|it has recently heard|!me\.hearsLeader|request\.nextTerm|not found/;
  t.notOk(secret.test(texts.join()));
  const refused = texts.findIndex((text) => /Our version runs for now.*yours to find/.test(text));
  const trace = join(createEmptyFolder(t), 'mine.trace.jsonl');
  writeTrace(scenes[refused].recorded, trace);
  let printed = '';
  await openStepper(
    chapter,
    { trace, print: true },
    { write: (text) => (printed += text.replace(/\s+/g, ' ')) },
  );
  t.same([printed.includes('yours to find'), secret.test(printed)], [true, false]);
});
