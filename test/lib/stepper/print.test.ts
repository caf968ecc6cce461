// A printed run reads as a story.

import test from 'tape';
import { printMoment, printRun } from '../../../lib/stepper/print.ts';
import { momentOfStep, sceneOf } from '../../../lib/stepper/scene.ts';
import { plainText, widthOf } from '../../../lib/terminal/text.ts';
import { chapterOf, variantMyths } from '../../../myths/myths.ts';
import { scriptedTrace } from '../../../myths/runs.ts';
import { chapterNamed, shownRuns, traceOf } from '../../support.ts';
import { sceneNamed } from './scenes.ts';

const flat = (text: string) => text.replace(/\s+/g, ' ').trim();
const countIn = (text: string, part: string) => flat(text).split(flat(part)).length - 1;

test('a printed run has the problem and a drawing, then every step, then the outcome and the lesson, in 80 columns', (t) => {
  for (const { chapter, trace } of ['01-roles', '03-voting', '07-prevote'].flatMap((name) =>
    shownRuns(chapterNamed(name)),
  )) {
    const { about, outcome, turningPoints, scenario, story } = trace.header;
    const text = printRun(sceneOf(chapter, trace));
    const [opening] = text.split(/^Step 1,/m);
    t.ok(countIn(opening, about) === 1 && /^ {4}A +\w/m.test(opening), scenario);
    t.same(
      text.split('\n').filter((line) => widthOf(line) > 80 || line !== plainText(line)),
      [],
    );
    t.same(
      text.match(/(?<=^Step )\d+(?=, \d+ ms: )/gm).map(Number),
      trace.steps.map(({ step }) => step),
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
});

test('the printed run of a myth ends with what is true', (t) => {
  const myth = variantMyths.find((each) => 'script' in each);
  const text = printRun(sceneOf(chapterOf(myth), scriptedTrace(myth)));
  t.ok(flat(text).endsWith(`${myth.truth} (${myth.paper})`));
  t.end();
});

test('a routine step has one line, and its fields and rules are printed with --step', (t) => {
  const scene = sceneNamed('07-prevote', 'returns-in-peace');
  const text = printRun(scene);
  t.match(text, /^Step 5,.*\nStep 6,.*\nStep 7,.*“ok”\.\nStep 8,/m);
  const step = printMoment(scene, scene.moments[momentOfStep(scene.moments, 6)]);
  for (const detail of ['nextIndex {}', 'prevLogIndex 1', '✓ acknowledge: Tell', 'did not apply'])
    t.same([flat(text).includes(detail), flat(step).includes(detail)], [false, true], detail);
  t.equal(countIn(text, scene.trace.steps[8].note), 0, 'a turning point replaces its note');
  t.equal(countIn(text, '◁╌ in flight'), 1, 'a mark is explained once');
  t.match(text, /^\? .*\n( .*\n)*Step 21,/m, 'a question comes before its step');
  t.end();
});

test('a run without an author says each note and outcome once, at its step', (t) => {
  const trace = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.settle();
  });
  const steps = trace.steps.map((each) => ({ ...each, note: `This is note ${each.step}.` }));
  for (const each of [trace, { ...trace, steps }]) {
    const text = printRun(sceneOf(chapterNamed('03-voting'), each));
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
  t.match(flat(printRun(sceneNamed('05-conflict-backoff', 'figure-7'))), /so L goes back to entry/);
  t.match(printRun(sceneNamed('08-persistence', 'between-two-writes')), /^Prevented +writes/m);
  t.end();
});

test('a finding of a test is said once, without a recap of the steps before it', (t) => {
  const trace = traceOf('03-voting', (run) => {
    run.timeout('A');
    run.crash('C');
    run.deliver('RequestVote', 'A', 'B');
  });
  const findings = [{ step: 3, title: 'It goes wrong', says: 'B should have refused.' }];
  const scene = sceneOf(chapterNamed('03-voting'), {
    ...trace,
    header: { ...trace.header, findings },
  });
  const text = printRun(scene);
  t.match(text, /votes for\s+A\.\n★ It goes wrong\n {2}B should have refused\.\n/);
  t.equal(countIn(text, 'C crashes'), 1);
  t.end();
});

test("only a chapter's first run opens with the chapter's problem", (t) => {
  const chapter = chapterNamed('01-roles');
  const counts = shownRuns(chapter).map(({ trace }) =>
    countIn(printRun(sceneOf(chapter, trace)), `The problem: ${chapter.problem}`),
  );
  t.same(counts, [1, 0, 0, 0]);
  t.end();
});
