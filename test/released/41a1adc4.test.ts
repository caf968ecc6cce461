// What people wrote against commit 41a1adc4, or stored with it, still works. That commit has made the files in the folder of its name.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Run } from '../../apps/api/index.ts';
import { parser } from '../../apps/website/html/markdown.ts';
import { chapters } from '../../chapters/chapters.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import { gapsOf } from '../../lib/exercise/gaps.ts';
import { textOf } from '../../lib/root.ts';
import { attempt } from '../../lib/scenario/attempt.ts';
import { exerciseFile, lessonFile } from '../../lib/scenario/files.ts';
import { traceText } from '../../lib/trace/format.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { correctionIn, isDamaged, placeIn } from '../../apps/website/browser/address.ts';
import { play } from '../../apps/website/browser/live-run.ts';
import { runIn } from '../../apps/website/browser/opened.ts';
import { open, setupOf } from '../../apps/website/browser/playground/address.ts';
import { withRules } from '../apps/cli/solutions.ts';
import { graded } from '../apps/cli/warm-grader.ts';
import { emptyFolder } from '../apps/database/folders.ts';
import { chapterNamed } from '../support.ts';
import { chapterNames, solvedExercises, stored, storedJson, takesSameSteps } from './41a1adc4.ts';
import { differenceFrom, happenedIn } from './steps.ts';

const links = storedJson('links/links.json');
const hashOf = (link: string) => links[link].address.split('#')[1];

function hasStepsOf(t: test.Test, trace: Trace, file: string): void {
  const [now, then] = [traceText(trace), stored(file)].map(happenedIn);
  const at = then.findIndex((step, place) => !sameContent(step, now[place]));
  if (at >= 0) t.deepEqual(now[at], then[at], `${file} first differs at step ${at + 1}`);
  else t.equal(now.length, then.length, file);
}

test('the solved exercise of each chapter takes the same steps in two runs with faults', async (t) => {
  const solved = solvedExercises(t);
  t.equal(chapterNames.length, 13);
  for (const chapter of chapterNames) takesSameSteps(t, chapter, await solved(chapter), 2);
});

test('a blank exercise has the gaps that it had', (t) => {
  const gaps = storedJson('gaps.json');
  for (const chapter of chapterNames) {
    const text = stored(`blank/chapters/${chapter}/exercise.ts.gz`);
    const names = gapsOf(chapterNamed(chapter), text).map(({ rule }) => rule.name);
    t.deepEqual(names.toSorted(), gaps[chapter].toSorted(), chapter);
  }
  t.end();
});

test('an exercise in which only the rules are written that now come finished keeps its points', async (t) => {
  const chapter = chapterNamed('04-replication');
  const [blank, solved] = ['blank', 'solved'].map((kind) =>
    stored(`${kind}/chapters/${chapter.name}/exercise.ts.gz`),
  );
  const imports = "import { replyTo, sendEntries, stopLeading } from './state.ts';\n";
  const file = join(emptyFolder(t), 'exercise.ts');
  const pointsOf = async (text: string) => {
    writeFileSync(file, text);
    const report = await graded(file, '--chapter', '4', '--seed', '1', '--skip-types');
    return /^\S+ of \d+ points/m.exec(report.text)?.[0];
  };
  const finished = chapter.finished.map(({ name }) => name);
  // This is what that commit gives.
  t.equal(await pointsOf(imports + withRules(blank, finished, solved)), '7.71 of 45 points');
  t.equal(
    await pointsOf(textOf(exerciseFile(chapter))),
    '0 of 45 points',
    'unlike a blank one of today',
  );
});

test('a trace with a lost disk opens in the notebook with all of its steps', (t) => {
  const file = 'lost-disk.trace.jsonl.gz';
  hasStepsOf(t, play(runIn(stored(file), file, chapters)).trace, file);
  t.end();
});

test("a link to a figure with a reader's own moves leads to the same run", (t) => {
  // The release wrote `rules=3` into the first two, and no revision into links to chapter 14.
  for (const [link, name, step] of [
    ['conflict-repaired', '05-conflict-backoff', 31],
    ['handed-over', '11-membership', 37],
    ['slow-leader', '14-operations', 42],
  ] as const) {
    const chapter = chapterNamed(name);
    const place = placeIn(hashOf(link), chapter);
    t.deepEqual([place.step, isDamaged(hashOf(link), chapter)], [step, false], link);
    hasStepsOf(t, play(place.live).trace, `links/${link}.trace.jsonl.gz`);
    t.doesNotMatch(correctionIn(place) ?? '', /may differ/);
  }
  t.end();
});

test('a link to the playground with a cut and a wiped disk leads to the same run', (t) => {
  const then = storedJson('links/playground.json.gz');
  const { shared, warning } = open(hashOf('playground'));
  t.equal(warning, undefined);
  const { acts } = shared.simulation.run;
  const at = then.acts.findIndex((act, place) => !sameContent(act, acts[place]));
  if (at >= 0) t.deepEqual(acts[at], then.acts[at], `the link first differs at act ${at + 1}`);
  else t.equal(acts.length, then.acts.length);
  const again = new Run(setupOf(shared.options).node, { nodes: then.nodes });
  t.equal(differenceFrom(then, again), undefined);
  t.end();
});

test('the moves in a link to a challenge win it with the same steps', (t) => {
  const chapter = chapterNamed('14-operations');
  const challenge = chapter.challenges.find(({ name }) => name === 'lost-disk-write');
  const moves = new URLSearchParams(hashOf('lost-disk-write')).get('moves').split(',');
  const { trace, wonAt } = attempt(chapter, challenge, moves);
  hasStepsOf(t, trace, 'links/lost-disk-write.trace.jsonl.gz');
  t.notEqual(wonAt, undefined);
  t.end();
});

test('a link to any heading of a lesson still lands, in one place that is not folded away', (t) => {
  const released = Object.entries<string[]>(storedJson('lesson-anchors.json'));
  t.equal(released.length, 15);
  for (const [lesson, anchors] of released) {
    // The website leaves out what is for terminals.
    const text = textOf(lessonFile(lesson)).replace(/<!-- terminal -->.*?\/terminal -->/gs, '');
    const ids = [];
    let folds = 0;
    for (const [tag, id] of parser()
      .render(text)
      .matchAll(/<\/?details\b|<(?:a|h\d) id="([^"]+)"/g)) {
      if (id === undefined) folds += tag === '<details' ? 1 : -1;
      else if (folds === 0) ids.push(id);
    }
    const lost = anchors.filter((anchor) => ids.filter((id) => id === anchor).length !== 1);
    t.deepEqual(lost, [], lesson);
  }
  t.end();
});
