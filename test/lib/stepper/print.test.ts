// A printed run reads as a story.

import test from 'tape';
import { formatStopAsText, formatRunAsText } from '../../../lib/stepper/print.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { stripStyles, displayWidthOf } from '../../../lib/terminal/text.ts';
import { chapterOf, variantMyths } from '../../../myths/myths.ts';
import { scriptedTrace } from '../../../myths/runs.ts';
import { chapterNamed, shownRuns, traceOf } from '../../support.ts';
import { sceneNamed } from './scenes.ts';
import { longTest } from '../../tiers.ts';

const flat = (text: string) => text.replace(/\s+/g, ' ').trim();
const countIn = (text: string, part: string) => flat(text).split(flat(part)).length - 1;

const stepsIn = (text: string) =>
  [...text.matchAll(/^Steps? (\d+)(?: to (\d+))?, (?:until )?\d+ ms: /gm)].flatMap(
    ([, first, last = first]) =>
      Array.from({ length: last - first + 1 }, (_, place) => Number(first) + place),
  );

longTest(
  'a printed run opens with a drawing, then accounts for every step and answers every question, and ends with the outcome and the lesson, in 80 columns',
  (t) => {
    for (const { chapter, trace } of ['01-roles', '03-voting', '07-prevote'].flatMap((name) =>
      shownRuns(chapterNamed(name)),
    )) {
      const { about, outcome, turningPoints, scenario, story } = trace.header;
      const text = formatRunAsText(buildLoadedRun(chapter, trace));
      const [opening] = text.split(/^Steps? 1\b/m);
      t.ok(countIn(opening, about) === 1 && /^ {4}A +\w/m.test(opening), scenario);
      t.same(
        text.split('\n').filter((line) => displayWidthOf(line) > 80 || line !== stripStyles(line)),
        [],
      );
      t.same(
        stepsIn(text),
        trace.steps.map(({ step }) => step),
      );
      t.same(
        text.match(/^\? |Answer: /gm) ?? [],
        trace.steps.flatMap(({ question }) => (question ? ['? ', 'Answer: '] : [])),
      );
      t.same(
        turningPoints.filter(({ says }) => countIn(text, says) !== 1),
        [],
      );
      const [ending, lesson] = text.split('\n\n').slice(-2).map(flat);
      t.ok(ending.startsWith(`Outcome ${outcome.says}`), scenario);
      t.equal(lesson, `What this run teaches ${story.teaches}`);
    }
    t.end();
  },
);

longTest('the printed run of a myth ends with what is true', (t) => {
  const myth = variantMyths.find((each) => 'script' in each);
  const text = formatRunAsText(buildLoadedRun(chapterOf(myth), scriptedTrace(myth)));
  t.ok(flat(text).endsWith(`${myth.truth} (${myth.paper})`));
  t.end();
});

longTest('a routine step has one line, and its fields and rules are printed with --step', (t) => {
  const loaded = sceneNamed('07-prevote', 'returns-in-peace');
  const text = formatRunAsText(loaded);
  t.match(text, /^Step 23,.*“would not”\.\nStep 24,.*\nStep 25,/m);
  const step = formatStopAsText(loaded, loaded.stops[findStopOfStep(loaded.stops, 6)]);
  for (const detail of ['nextIndex {}', 'prevLogIndex 1', '✓ acknowledge: Tell', 'did not apply'])
    t.same([flat(text).includes(detail), flat(step).includes(detail)], [false, true], detail);
  t.equal(countIn(text, loaded.trace.steps[8].note), 0, 'a turning point replaces its note');
  t.equal(countIn(text, '◁╌ in flight'), 1, 'a mark is explained once');
  t.match(text, /^\? .*\n( .*\n)*Step 21,/m, 'a question comes before its step');
  t.end();
});

test('what the narrator has said of a step, a note does not say again', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');
  const text = formatRunAsText(loaded);
  t.equal(countIn(text, 'B refuses to vote for A'), 1);
  t.equal(countIn(text, loaded.trace.steps[4].note), 0);
  t.end();
});

test('an answer that a later turning point gives is printed there, and only there', (t) => {
  const { chapter, trace } = sceneNamed('03-voting', 'one-vote-a-term');
  const { answer } = trace.steps[3].question;
  const turningPoints = [{ step: 8, title: 'C has decided', says: answer }];
  const text = formatRunAsText(
    buildLoadedRun(chapter, { ...trace, header: { ...trace.header, turningPoints } }),
  );
  t.match(text, /^★ Answer: C has decided$/m);
  t.equal(countIn(text, answer), 1);
  t.end();
});

test("the setup of an author's run shares a line, and so do rounds that repeat, but any other run has every step", (t) => {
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
  const printWith = (story) =>
    formatRunAsText(
      buildLoadedRun(chapterNamed('03-voting'), { ...trace, header: { ...trace.header, story } }),
    );
  const told = printWith({ stake: 'A leader must last.', teaches: 'Heartbeats keep it.' });
  t.match(told, /^Steps 1 to \d+, until \d+ ms: A leads term 1\.$/m);
  t.match(told, /^Steps \d+ to \d+, until \d+ ms: More steps like \d+ to \d+\.$/m);
  t.same(stepsIn(told), stepsIn(printWith(undefined)));
  t.doesNotMatch(printWith(undefined), /^Steps /m);
  t.end();
});

test('a printed run says so if its script skips heartbeats, and only then', (t) => {
  const skips = (name: string) =>
    formatRunAsText(sceneNamed('01-roles', name)).match(/.*skips some.*/g);
  t.same(skips('first-to-time-out'), ["(This run skips some heartbeats, such as A's at 250 ms.)"]);
  t.equal(skips('leader-crashes'), null);
  t.end();
});

test('a run without an author says each note and outcome once, at its step', (t) => {
  const trace = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.settle();
  });
  const steps = trace.steps.map((each) => ({ ...each, note: `This is note ${each.step}.` }));
  for (const each of [trace, { ...trace, steps }]) {
    const text = formatRunAsText(buildLoadedRun(chapterNamed('03-voting'), each));
    t.equal(countIn(text, '2 of 3 votes'), 1);
    t.match(text, /★ A leads term 1/);
    t.same(
      text.match(/This is note \d+\./g) ?? [],
      each.steps.flatMap(({ note }) => note ?? []),
    );
  }
  t.end();
});

test('a printed run says what comes of a rejection, and what a crash has prevented', (t) => {
  t.match(
    flat(formatRunAsText(sceneNamed('05-conflict-backoff', 'figure-7'))),
    /so L goes back to entry/,
  );
  t.match(
    formatRunAsText(sceneNamed('08-persistence', 'between-two-writes')),
    /^Prevented +writes/m,
  );
  t.end();
});

test('a finding of a test is said once, without a recap of the steps before it', (t) => {
  const trace = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.crash('C');
    run.deliver('RequestVote', 'A', 'B');
  });
  const findings = [{ step: 3, title: 'It goes wrong', says: 'B should have refused.' }];
  const loaded = buildLoadedRun(chapterNamed('03-voting'), {
    ...trace,
    header: { ...trace.header, findings },
  });
  const text = formatRunAsText(loaded);
  t.match(text, /votes for\s+A\.\n★ It goes wrong\n {2}B should have refused\.\n/);
  t.equal(countIn(text, 'C crashes'), 1);
  t.end();
});

test("only a chapter's first run opens with the chapter's problem", (t) => {
  const chapter = chapterNamed('01-roles');
  const counts = shownRuns(chapter).map(({ trace }) =>
    countIn(formatRunAsText(buildLoadedRun(chapter, trace)), `The problem: ${chapter.problem}`),
  );
  t.same(counts, [1, 0, 0, 0]);
  t.end();
});
