// `formatRunAsText` prints a recorded run as a story, which says each thing only once. The texts
// about a step can overlap: the narrator's generated sentence, an author's note, a quiz question
// with its answer, and a turning point (★), which says why the step matters.

import test from 'tape';
import { formatStopAsText, formatRunAsText } from '../../../lib/stepper/print.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { stripStyles, displayWidthOf } from '../../../lib/terminal/text.ts';
import { chapterOf, variantMyths } from '../../../chapters/myths/myths.ts';
import { scriptedTrace } from '../../../chapters/myths/runs.ts';
import { chapterNamed, shownRuns, traceOf } from '../../support.ts';
import { sceneNamed } from './scenes.ts';
import { longTest } from '../../tiers.ts';

const unwrap = (text: string) => text.replace(/\s+/g, ' ').trim();

/** Counts how often a phrase occurs, wherever the lines are wrapped. */
const countIn = (text: string, phrase: string) => unwrap(text).split(unwrap(phrase)).length - 1;

/** Lists the numbers of all steps that a printed run covers, in order. */
function listPrintedSteps(text: string): number[] {
  // "Step 8, 220 ms: " or "Steps 11 to 15, until 330 ms: "
  const headings = [...text.matchAll(/^Steps? (\d+)(?: to (\d+))?, (?:until )?\d+ ms: /gm)];
  return headings.flatMap(([, first, last = first]) =>
    Array.from({ length: last - first + 1 }, (_, offset) => Number(first) + offset),
  );
}

const printVotingRun = (trace) => formatRunAsText(buildLoadedRun(chapterNamed('03-voting'), trace));

const withHeader = (trace, fields) => ({ ...trace, header: { ...trace.header, ...fields } });

longTest("a printed scenario has all parts of the author's story, in 80 plain columns", (t) => {
  const chapters = ['01-roles', '03-voting', '07-prevote'].map((name) => chapterNamed(name));

  for (const { chapter, trace } of chapters.flatMap(shownRuns)) {
    const { about, outcome, turningPoints, scenario, story } = trace.header;

    const text = formatRunAsText(buildLoadedRun(chapter, trace));

    // Before step 1 come the description and a drawing, with a row such as "    A  follower".
    const [opening] = text.split(/^Steps? 1\b/m);
    t.ok(countIn(opening, about) === 1 && /^ {4}A +\w/m.test(opening), scenario);

    const wideOrStyledLines = text
      .split('\n')
      .filter((line) => displayWidthOf(line) > 80 || line !== stripStyles(line));
    t.same(wideOrStyledLines, []);

    const allSteps = trace.steps.map(({ step }) => step);
    t.same(listPrintedSteps(text), allSteps);

    // Each question is a line that starts with "? ", and is answered before the next one.
    const quizMarks = text.match(/^\? |Answer: /gm) ?? [];
    const questions = trace.steps.filter(({ question }) => question);
    t.same(
      quizMarks,
      questions.flatMap(() => ['? ', 'Answer: ']),
    );

    const missingOrRepeatedPoints = turningPoints.filter(({ says }) => countIn(text, says) !== 1);
    t.same(missingOrRepeatedPoints, []);

    // The last two paragraphs are the outcome and the lesson.
    const [ending, lesson] = text.split('\n\n').slice(-2).map(unwrap);
    t.ok(ending.startsWith(`Outcome ${outcome.says}`), scenario);
    t.equal(lesson, `What this run teaches ${story.teaches}`);
  }
  t.end();
});

longTest('the printed run of a myth (a misconception about Raft) ends with what is true', (t) => {
  const myth = variantMyths.find((each) => 'script' in each);

  const text = formatRunAsText(buildLoadedRun(chapterOf(myth), scriptedTrace(myth)));

  t.ok(unwrap(text).endsWith(`${myth.truth} (${myth.paper})`));
  t.end();
});

longTest('a printed run is brief, and leaves the fields and rules of a step to --step', (t) => {
  const loaded = sceneNamed('07-prevote', 'returns-in-peace');

  const wholeRun = formatRunAsText(loaded);
  const onlyStep6 = formatStopAsText(loaded, loaded.stops[findStopOfStep(loaded.stops, 6)]);

  // A routine step has one line:
  //   Step 23, 320 ms: C receives PreVoteReply from A: “would not”.
  //   Step 24, 320 ms: C receives PreVoteReply from B: “would not”.
  //   Step 25, 320 ms: A's heartbeat timer runs out.
  t.match(wholeRun, /^Step 23,.*“would not”\.\nStep 24,.*\nStep 25,/m);

  // A field of a node, a field of a message, a rule that fired, and a rule that didn't.
  for (const detail of ['nextIndex {}', 'prevLogIndex 1', '✓ acknowledge: Tell', 'did not apply']) {
    t.same(
      [unwrap(wholeRun).includes(detail), unwrap(onlyStep6).includes(detail)],
      [false, true],
      `only --step prints "${detail}"`,
    );
  }

  const { note: noteOfStep9 } = loaded.trace.steps[8];
  t.equal(countIn(wholeRun, noteOfStep9), 0, "step 9's turning point replaces its note");
  t.equal(countIn(wholeRun, '◁╌ in flight'), 1, 'a mark in the drawings is explained once');

  // ? The network heals, and C asks for pre-votes again. Its log is as long as those
  //   of A and B. Which of them says yes?
  // Step 21, 310 ms: A receives PreVote from C.
  t.match(wholeRun, /^\? .*\n( .*\n)*Step 21,/m, 'a question comes before its step');
  t.end();
});

test("a step's note is not printed in addition to the narrator's sentence", (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');
  // "B has voted for itself, so it says no to A."
  const { note: noteOfStep5 } = loaded.trace.steps[4];

  const text = formatRunAsText(loaded);

  t.equal(countIn(text, 'B refuses to vote for A'), 1);
  t.equal(countIn(text, noteOfStep5), 0);
  t.end();
});

test('an answer that a later turning point gives is printed there, and only there', (t) => {
  const { trace } = sceneNamed('03-voting', 'one-vote-a-term');
  const { answer: answerOfStep4 } = trace.steps[3].question;
  const turningPoints = [{ step: 8, title: 'C has decided', says: answerOfStep4 }];

  const text = printVotingRun(withHeader(trace, { turningPoints }));

  t.match(text, /^★ Answer: C has decided$/m);
  t.equal(countIn(text, answerOfStep4), 1);
  t.end();
});

test("only a run with an author's story condenses its setup and its repeated rounds", (t) => {
  // The setup (`prologue`) elects A. Three equal rounds of heartbeats follow.
  const trace = traceOf('03-voting', (run) => {
    run.prologue(() => {
      run.timeout('A');
      run.settle();
    });
    for (let round = 0; round < 3; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
    run.turningPoint('A stays leader', 'Nobody has timed out.');
  });
  const story = { stake: 'A leader must last.', teaches: 'Heartbeats keep it.' };

  const withStory = printVotingRun(withHeader(trace, { story }));
  const withoutStory = printVotingRun(withHeader(trace, { story: undefined }));

  // "Steps 1 to 7, until 180 ms: A leads term 1."
  t.match(withStory, /^Steps 1 to \d+, until \d+ ms: A leads term 1\.$/m);
  // "Steps 11 to 15, until 330 ms: More steps like 8 to 10."
  t.match(withStory, /^Steps \d+ to \d+, until \d+ ms: More steps like \d+ to \d+\.$/m);
  t.same(listPrintedSteps(withStory), listPrintedSteps(withoutStory));
  t.doesNotMatch(withoutStory, /^Steps /m);
  t.end();
});

test('a printed run says so if its script skips heartbeats, and only then', (t) => {
  const findRemarks = (scenario: string) =>
    formatRunAsText(sceneNamed('01-roles', scenario)).match(/.*skips some.*/g);

  t.same(findRemarks('first-to-time-out'), [
    "(This run skips some heartbeats, such as A's at 250 ms.)",
  ]);
  t.equal(findRemarks('leader-crashes'), null);
  t.end();
});

test("a run without an author's story prints every note, and tells of the election once", (t) => {
  const withoutNotes = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.settle();
  });
  const withNotes = {
    ...withoutNotes,
    steps: withoutNotes.steps.map((step) => ({ ...step, note: `This is note ${step.step}.` })),
  };

  for (const trace of [withoutNotes, withNotes]) {
    const text = printVotingRun(trace);

    t.equal(countIn(text, '2 of 3 votes'), 1);
    t.match(text, /★ A leads term 1/);

    const printedNotes = text.match(/This is note \d+\./g) ?? [];
    const allNotes = trace.steps.flatMap(({ note }) => note ?? []);
    t.same(printedNotes, allNotes);
  }
  t.end();
});

test('a printed run says what a leader does about a rejection', (t) => {
  const text = formatRunAsText(sceneNamed('05-conflict-backoff', 'figure-7'));

  t.match(unwrap(text), /The reply is a rejection, so L goes back to entry/);
  t.end();
});

test('a printed run says what a crash in the middle of a step has prevented', (t) => {
  const text = formatRunAsText(sceneNamed('08-persistence', 'between-two-writes'));

  // "Prevented  writes to disk: log from 1 [t2 no-op]; sends AppendEntriesReply to A"
  t.match(text, /^Prevented +writes/m);
  t.end();
});

test("a test's finding is printed at its step, without a recap of the steps before", (t) => {
  const trace = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.crash('C');
    run.deliver('RequestVote', 'A', 'B');
  });
  const findings = [{ step: 3, title: 'It goes wrong', says: 'B should have refused.' }];

  const text = printVotingRun(withHeader(trace, { findings }));

  // It follows the narration of step 3, which ends in "B moves to term 1 and votes for\n  A."
  t.match(text, /votes for\s+A\.\n★ It goes wrong\n {2}B should have refused\.\n/);
  t.equal(countIn(text, 'C crashes'), 1);
  t.end();
});

test("only a chapter's first run opens with the chapter's problem", (t) => {
  const chapter = chapterNamed('01-roles');

  const texts = shownRuns(chapter).map(({ trace }) =>
    formatRunAsText(buildLoadedRun(chapter, trace)),
  );

  const mentionsByRun = texts.map((text) => countIn(text, `The problem: ${chapter.problem}`));
  t.same(mentionsByRun, [1, 0, 0, 0]);
  t.end();
});
