// What a lecturer does with a figure (an interactive run) or a challenge (a puzzle in which the
// reader makes the network's moves): pressing Next, presenting in full screen, and downloading the
// picture. A "turning point" is a step with a caption, and has a mark on the figure's slider.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { chapters } from '../../../../../chapters/chapters.ts';
import { renderSceneSvg } from '../../../../../lib/presentation/picture/svg-file.ts';
import { buildSceneAtStep } from '../../../../../lib/presentation/picture/recorded.ts';
import { findChallengeFlaw } from '../../../../../lib/chapter/challenge.ts';
import { challengePage } from '../../../../../lib/chapter/files.ts';
import { listChallengeHints } from '../../../../../lib/chapter/game/hints.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import {
  goToStep,
  findAccessibilityProblems,
  clickMove,
  waitForFigures,
  describeNodesIn,
  listOutOfSight,
  pressButton,
  chooseFromShareMenu,
  stay,
  readShownStep,
  visit,
} from '../in-browser.ts';

/**
 * Whether a run suits these tests: it shows logs, and its first two turning points are at least
 * three steps apart. It has one question, which is asked later, at a step that is no turning point.
 */
function isSuitable({ points, trace, setting }) {
  const [first, second] = points.map(({ step }) => step);
  const stepsWithQuestion = trace.steps.filter(({ question }) => question);
  if (!setting.features.logs || stepsWithQuestion.length !== 1) return false;

  const answeredAt = stepsWithQuestion[0].step;
  const isAskedAtTurningPoint = points.some(({ step }) => step === answeredAt - 1);
  return second > first + 2 && answeredAt > second && !isAskedAtTurningPoint;
}

/** Most tests open the page of this run. */
const { address, scenario, played } = Iterator.from(chapters)
  .flatMap((chapter) =>
    chapter.scenarios.map((scenario) => ({
      address: `traces/${chapter.name}/${scenario.name}.html`,
      scenario,
      played: playLiveRun(createLiveRun(chapter, scenario)),
    })),
  )
  .find((run) => isSuitable(run.played));

const { steps } = played.trace;
const lastStep = steps.length;
const turningPoints = played.points.map(({ step }) => step);
// A question is asked one step before the step that has it. Steps are counted from 1, so that is
// the index of the step that has it.
const questionStep = steps.findIndex(({ question }) => question);
const answerStep = questionStep + 1;
/** The steps at which Next stops, in order. */
const stops = [...new Set([...turningPoints, questionStep, answerStep, lastStep])].sort(
  (a, b) => a - b,
);

const waitForFullScreen = (page: Page) =>
  page.waitForFunction('Boolean(document.fullscreenElement)');
const waitForEndOfFullScreen = (page: Page) => page.waitForFunction('!document.fullscreenElement');

/** A part of the caption at this stop. Any caption will do at an end that is no turning point. */
function expectedCaptionAt(stop: number) {
  const { asks, answer } = steps[questionStep].question;
  if (stop === questionStep) return asks;
  if (stop === answerStep) return answer;
  return played.points.find(({ step }) => step === stop)?.title ?? '';
}

function expectedButtonAt(stop: number) {
  if (stop === questionStep) return 'Reveal';
  return stop === lastStep ? 'Again' : 'Next';
}

visit(
  'a mark on the slider leads to its turning point, and hides its title until that is reached',
  address,
  async (t, live) => {
    const marks = await live.locator('.slider button').all();
    t.equal(marks.length, turningPoints.length);
    const unvisitedLabel = await marks.at(-1).getAttribute('aria-label');
    t.equal(unvisitedLabel, `Turning point at step ${turningPoints.at(-1)}`);

    for (const [position, mark] of marks.entries()) {
      const { step, title } = played.points[position];

      await mark.click();

      t.deepEqual(
        [await readShownStep(live), await mark.getAttribute('aria-current')],
        [step, 'step'],
        "the mark's step is shown, and the mark is the current one",
      );
      const label = await mark.getAttribute('aria-label');
      t.ok(label.endsWith(title), title);
    }
  },
);

// This inherits the page of the run.
stay('Next stops at each turning point and at a question', async (t, live, page) => {
  const mainButton = live.locator('.main');
  await live.locator('.slider button').first().click();

  for (const stop of stops) {
    const caption = await live.locator('.story').innerText();
    t.equal(await readShownStep(live), stop);
    t.ok(caption.includes(expectedCaptionAt(stop)), expectedCaptionAt(stop));
    t.equal(await mainButton.innerText(), expectedButtonAt(stop));
    t.equal(await page.evaluate('document.getAnimations().length'), 0, 'nothing moves');

    await mainButton.click();
  }

  t.equal(await readShownStep(live), turningPoints[0], 'Again goes back to the start');
});

/**
 * Presses the keys in turn, `count` times in all, each time with the focus on another control.
 * Returns the step that is shown after each press.
 */
async function pressKeysInTurn(live, keys: string[], count: number) {
  const controls = ['.tools button', '.slider input', '.play', '.target.node'];
  const shownSteps = [];
  for (let press = 0; press < count; press++) {
    // Each round starts one control later, so that a key doesn't always meet the same one.
    const round = Math.floor(press / controls.length);
    const control = controls[(press + round) % controls.length];
    await live.locator(control).first().focus();
    await live.page().keyboard.press(keys[press % keys.length]);
    shownSteps.push(await readShownStep(live));
  }
  return shownSteps;
}

// This inherits the page of the run, at its first turning point.
stay(
  'Present fills the screen, and follows the keys whatever has the focus',
  async (t, live, page) => {
    const navigationBar = page.locator('.top');
    const [start] = turningPoints;
    await page.setViewportSize({ width: 1920, height: 1080 });

    await pressButton(live, 'Present');
    await waitForFullScreen(page);
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, width: 1920, height: 1080 });
    t.notOk(await navigationBar.isVisible());

    // The picture grows, so that a log entry such as `x=1` can be read from afar.
    await page.waitForFunction(`document.querySelector('.cluster').offsetWidth > 1900`);
    const entries = live.locator('.logs text', { hasText: /=|no-op/ });
    const { height } = await entries.first().boundingBox();
    t.ok(height >= 20, `an entry's text is ${height} pixels high`);
    t.deepEqual(await findAccessibilityProblems(page), []);

    // Forward keys go from stop to stop. There is one press too many.
    const forwardKeys = ['Space', 'PageDown', 'ArrowRight', 'ArrowDown'];
    const forward = await pressKeysInTurn(live, forwardKeys, stops.length);
    t.deepEqual(forward, [...stops.slice(1), lastStep], 'it stays at the end');

    // Backward keys stop only at turning points. Again, there is one press too many.
    const backwardKeys = ['PageUp', 'ArrowLeft', 'ArrowUp'];
    const earlierPoints = turningPoints.filter((step) => step < lastStep).toReversed();
    const backward = await pressKeysInTurn(live, backwardKeys, earlierPoints.length + 1);
    t.deepEqual(backward, [...earlierPoints, start], 'it stays at the start');

    const shiftKeys = ['Shift+ArrowRight', 'Shift+ArrowDown', 'Shift+ArrowLeft'];
    const withShift = await pressKeysInTurn(live, shiftKeys, shiftKeys.length);
    t.deepEqual(withShift, [start + 1, start + 2, start + 1], 'Shift takes single steps');

    await page.keyboard.press('Escape');
    await waitForEndOfFullScreen(page);
    t.ok(await navigationBar.isVisible());
    await page.keyboard.press('PageDown');
    t.equal(await readShownStep(live), start + 1, 'the keys belong to the page again');
  },
);

// This inherits the page of the run, which is no longer being presented.
stay('when the browser leaves full screen, the presentation ends', async (t, live, page) => {
  await pressButton(live, 'Present');
  await waitForFullScreen(page);

  await page.evaluate('document.exitFullscreen()');

  await page.locator('.top').waitFor();
  t.equal(await page.locator('.full-size').count(), 0);
});

visit(
  'Next animates the steps up to a turning point, and a second press skips the animation',
  { address, moves: true, hasOwnPage: true },
  async (t, live, page) => {
    const [first, second] = turningPoints;
    // The clock runs until it is paused, so the pause must be safely in the future.
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);

    await pressButton(live, 'Next');
    t.equal(await readShownStep(live), first + 1, 'only one step is taken at once');
    await page.clock.runFor(10_000);
    t.equal(await readShownStep(live), second, 'the others follow in time');

    await goToStep(live, first);
    await pressButton(live, 'Next');
    await pressButton(live, 'Next');
    t.equal(await readShownStep(live), second, 'two presses get there while the clock stands');
  },
);

visit(
  'after a reader has crashed the leader, Next leads to the next election',
  // The run `fresh-3` is a cluster of three nodes that has just started.
  'traces/03-voting/clean-election.html#run=fresh-3&step=0',
  async (t, live) => {
    const readLeader = () => live.locator('.target.leader').getAttribute('data-target');
    await pressButton(live, 'Next');
    const firstLeader = await readLeader();

    await clickMove(live, `crash ${firstLeader}`);
    await pressButton(live, 'Next');

    t.notEqual(await readLeader(), firstLeader);
  },
);

visit(
  'if full screen is refused, Present fills the window, and Escape closes a menu before it exits',
  'chapters/02-terms/index.html',
  async (t, _, page) => {
    await page.evaluate(
      `void (Element.prototype.requestFullscreen = () => Promise.reject(new TypeError()))`,
    );
    await waitForFigures(page);
    const live = page.locator('.live.figure').last();

    await pressButton(live, 'Present');
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, ...page.viewportSize() });

    // A click on a node opens its menu.
    await live.locator('.target.node').first().click();
    await page.keyboard.press('Escape');
    const menus = await live.locator('.menu').count();
    const presentations = await page.locator('.full-size').count();
    t.deepEqual([menus, presentations], [0, 1], 'the menu closes, and the presentation stays');

    await page.keyboard.press('Escape');
    t.deepEqual(await listOutOfSight(live), [], 'the reader is back at the figure');
  },
);

const votingChapter = chapters[2];
/** A challenge against nodes with a flaw in their rules. */
const challenge = votingChapter.challenges.find(findChallengeFlaw);

visit(
  'in a presented challenge, the keys walk through the solution, and the mouse plays',
  { address: challengePage(challenge.name), hasOwnPage: true },
  async (t, live, page) => {
    const { solution, lesson, goals } = challenge;
    const [firstHint] = listChallengeHints(votingChapter, challenge, []);
    async function assertShows(words: string) {
      const text = await live.innerText();
      t.ok(text.includes(words), words);
    }

    await pressButton(live, 'Present');
    await pressButton(live, 'Hint');
    await assertShows(firstHint);
    t.deepEqual(await findAccessibilityProblems(page), []);

    // The mouse makes the first move, and the two keys take turns showing the others.
    await clickMove(live, solution[0]);
    for (let move = 2; move <= solution.length; move++) {
      await page.keyboard.press(move % 2 === 1 ? 'Space' : 'PageDown');
      await assertShows(`Move ${move} of ${solution.length}`);
    }
    await assertShows(lesson);
    t.equal(await page.evaluate('localStorage.won'), undefined, 'watching is not saved as a win');

    // The reader takes the last move back, and makes it with the mouse.
    await page.keyboard.press('PageUp');
    await assertShows(goals.at(-1).says);
    await clickMove(live, solution.at(-1));
    await assertShows('You won at par');

    // The win doesn't end the presentation.
    await waitForFullScreen(page);
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, ...page.viewportSize() });
  },
);

/** Chooses this item from the Share menu, and returns the file that the browser gets. */
async function download(page: Page, menuItem: string) {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    chooseFromShareMenu(page, menuItem),
  ]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

async function downloadSvg(page: Page) {
  const { name, bytes } = await download(page, 'Download this');
  return { name, text: bytes.toString('utf8') };
}

visit(
  'the picture that is shown can be downloaded as SVG and as PNG',
  { address: `${address}#step-${turningPoints[1]}`, moves: true },
  async (t, live, page, notebook) => {
    const step = turningPoints[1];
    const scene = buildSceneAtStep(played.setting, played.moments, played.points, step);
    const expectedSvg = renderSceneSvg(scene, scenario.title);
    // The first `width="…"` is that of the <svg> element.
    const svgWidth = Number(/ width="(\d+)"/.exec(expectedSvg)[1]);

    const svg = await downloadSvg(page);
    t.deepEqual(svg, { name: `${scenario.name}.step-${step}.svg`, text: expectedSvg });

    // A PNG file has its signature in bytes 1 to 3, and its width from byte 16 on.
    const png = await download(page, 'Download for slides');
    t.equal(png.name, `${scenario.name}.step-${step}.png`);
    t.equal(png.bytes.toString('latin1', 1, 4), 'PNG');
    t.equal(png.bytes.readUInt32BE(16), 3 * svgWidth, 'it has three times the resolution');
    t.ok(png.bytes.length > 30_000, 'it is not blank');

    await pressButton(live, 'Share');
    t.deepEqual(await findAccessibilityProblems(page), [], 'the page, with the menu open');

    // On other kinds of page, the SVG's description has the nodes as they are after a move.
    const otherPages = [
      { path: challengePage(challenge.name), move: 'timeout A' },
      { path: 'playground.html', move: 'expire A' },
    ];
    for (const { path, move } of otherPages) {
      await page.goto(notebook.address + path);
      await clickMove(page, move);

      const { text } = await downloadSvg(page);

      const description = await page.evaluate((source) => {
        const picture = new DOMParser().parseFromString(source, 'image/svg+xml');
        return picture.querySelector('desc').textContent;
      }, text);
      for (const node of await describeNodesIn(page)) t.ok(description.includes(node), node);
    }
  },
);
