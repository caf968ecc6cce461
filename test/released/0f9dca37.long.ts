// What people wrote against commit 0f9dca37, or stored with it, still works. That commit has made the files in the folder of its name.

import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { parseRunAddress } from '../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { parseMythRun } from '../../apps/website/browser/run/myth.ts';
import { parseLiveRun } from '../../apps/website/browser/run/open-trace.ts';
import { mythTraceFile } from '../../apps/website/markdown/myth-pages.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { chapters } from '../../chapters/chapters.ts';
import { buildPassingResult } from '../../lib/grader/report/results.ts';
import { listGradedTests } from '../../lib/grader/score/score.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { variantMyths } from '../../myths/myths.ts';
import { gradeBriefly } from '../apps/cli/short-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { verdictOf, visit } from '../apps/website/browser/in-browser.ts';
import { chapterNamed } from '../support.ts';
import { filesOf, runCli } from './files.ts';
import { digestOf, happenedIn } from './steps.ts';

const { hasStepsOf, stored, storedJson } = filesOf('0f9dca37');

const scenarioActs = storedJson('scenario-acts.json.gz');
const digestOfActs = (steps) =>
  digestOf(
    steps.map(({ act }) => act),
    8,
  );

// A link has only the name of a scenario and the number of a step.
test('an old link to any scenario of a chapter leads to the same acts', (t) => {
  for (const [chapterName, digests] of Object.entries(scenarioActs.chapters)) {
    const chapter = chapterNamed(chapterName);
    for (const [name, digest] of Object.entries(digests)) {
      const { live } = parseRunAddress(`run=${name}&rules=4`, chapter);
      t.equal(digestOfActs(playLiveRun(live).trace.steps), digest, `${chapterName}/${name}`);
    }
  }
  t.end();
});

test('an old link to the run of any myth leads to the same acts', (t) => {
  for (const [name, digest] of Object.entries(scenarioActs.myths)) {
    const myth = variantMyths.find((each) => each.name === name);
    const { chapter } = parseMythRun(readPackageFile(mythTraceFile(myth)), myth);
    const { live } = parseRunAddress(`run=${name}&rules=4`, chapter);
    t.equal(digestOfActs(playLiveRun(live).trace.steps), digest, name);
  }
  t.end();
});

test('every graded test keeps its id and its name', (t) => {
  for (const [against, tests] of Object.entries(storedJson('graded-tests.json.gz'))) {
    const assignment = assignmentNamed(against);
    const now = listGradedTests(assignment).map((each) => buildPassingResult(assignment, each));
    for (const { id, name } of tests) t.equal(now.find((each) => each.id === id)?.name, name, id);
  }
  t.end();
});

test('a course grades the capstone with its points and its own test', async (t) => {
  const course = copyReleasedFolder(t, '0f9dca37/course');
  const file = join(packageRoot, 'test/plain/figure-2.ts');
  const { text } = await gradeBriefly(
    file,
    '--chapter',
    'capstone',
    '--course',
    course,
    '--skip-types',
  );
  t.match(text, /✓ .*A command survives a power failure/);
});

for (const name of ['default-chapter', 'other-rules', 'lease', 'violation']) {
  test(`the trace "${name}" of record() opens with all of its steps`, (t) => {
    const file = `recorded/${name}.trace.jsonl.gz`;
    hasStepsOf(t, playLiveRun(parseLiveRun(stored(file), file, chapters)).trace, file);
    const path = join(copyReleasedFolder(t, '0f9dca37/recorded'), `${name}.trace.jsonl`);
    const { stdout, stderr } = runCli('run', path, '--print');
    t.equal(stderr, '');
    t.match(stdout, new RegExp(`^Step ${happenedIn(stored(file)).length}\\b`, 'm'));
    t.end();
  });
}

visit(
  'challenges that were won with timeouts stay won, and a solved exercise stays solved',
  'index.html',
  async (t, _live, page, { address }) => {
    const saved = storedJson('local-storage.json.gz');
    await page.evaluate((items) => void Object.assign(localStorage, items), saved);
    await page.reload();
    const onward = await page.getByRole('link', { name: /Continue/ }).getAttribute('href');
    t.ok(onward.endsWith(JSON.parse(saved.continue).page), onward);
    await page.goto(`${address}challenges/index.html`);
    for (const [name, moves] of Object.entries(JSON.parse(saved.won)))
      await page.locator(`[data-challenge="${name}"]`).getByText(`won in ${moves}`).waitFor();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${address}chapters/01-roles/exercise.ts.html`);
    const verdict = verdictOf(page);
    await verdict.getByText('Solved').waitFor({ timeout: 300_000 });
  },
);
