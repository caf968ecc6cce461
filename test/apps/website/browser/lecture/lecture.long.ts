// A figure or a challenge in a lecture: turning points, Present, and the picture as a file.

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

/** A run with logs, a long way between its first two turning points, and one question, which is between two later ones. */
const { address, scenario, played } = chapters
  .flatMap((chapter) =>
    chapter.scenarios.map((scenario) => ({
      address: `traces/${chapter.name}/${scenario.name}.html`,
      scenario,
      played: playLiveRun(createLiveRun(chapter, scenario)),
    })),
  )
  .find(({ played: { points, trace, setting } }) => {
    const [asked, ...others] = trace.steps.filter(({ question }) => question);
    const [first, second] = points.map(({ step }) => step);
    const isBetween = asked?.step > second && points.every(({ step }) => step !== asked.step - 1);
    return setting.features.logs && second > first + 2 && isBetween && others.length === 0;
  });
const { steps } = played.trace;
const points = played.points.map(({ step }) => step);
const asked = steps.findIndex(({ question }) => question);
/** Where Next stops: at each turning point, at the question, at its answer, and at the end. */
const stops = [...new Set([...points, asked, asked + 1, steps.length])].sort((a, b) => a - b);

const isFullScreen = (page: Page, is = true) =>
  page.waitForFunction(`Boolean(document.fullscreenElement) === ${is}`);

visit('Next stops at each turning point and at a question', address, async (t, live, page) => {
  const [main, story] = [live.locator('.main'), live.locator('.story')];
  for (const stop of stops) {
    t.equal(await readShownStep(live), stop);
    const point = played.points.find(({ step }) => step === stop);
    const { asks, answer } = steps[asked].question;
    const says = stop === asked ? asks : stop === asked + 1 ? answer : (point?.title ?? '');
    t.ok((await story.innerText()).includes(says), says);
    t.equal(
      await main.innerText(),
      stop === asked ? 'Reveal' : stop === steps.length ? 'Again' : 'Next',
    );
    t.equal(await page.evaluate('document.getAnimations().length'), 0, 'nothing moves');
    await main.click();
  }
  t.equal(await readShownStep(live), points[0]);
});

visit(
  'Next shows the steps on its way, unless it is pressed again',
  { address, moves: true, hasOwnPage: true },
  async (t, live, page) => {
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 60_000);
    await pressButton(live, 'Next');
    t.equal(await readShownStep(live), points[0] + 1);
    await page.clock.runFor(10_000);
    t.equal(await readShownStep(live), points[1]);
    await goToStep(live, points[0]);
    await pressButton(live, 'Next');
    await pressButton(live, 'Next');
    t.equal(await readShownStep(live), points[1]);
  },
);

visit('each mark leads to its turning point, and gives nothing away', address, async (t, live) => {
  const marks = await live.locator('.slider button').all();
  t.equal(marks.length, points.length);
  t.equal(await marks.at(-1).getAttribute('aria-label'), `Turning point at step ${points.at(-1)}`);
  for (const [place, mark] of marks.entries()) {
    await mark.click();
    t.deepEqual(
      [await readShownStep(live), await mark.getAttribute('aria-current')],
      [points[place], 'step'],
    );
    t.ok((await mark.getAttribute('aria-label')).endsWith(played.points[place].title));
  }
});

visit(
  'after a reader has crashed the leader, Next leads to the next election',
  'chapters/03-voting/index.html#run=fresh-3&step=0',
  async (t, live) => {
    const leader = () => live.locator('.target.leader').getAttribute('data-target');
    await pressButton(live, 'Next');
    const first = await leader();
    await clickMove(live, `crash ${first}`);
    await pressButton(live, 'Next');
    t.notEqual(await leader(), first);
  },
);

visit(
  'Present fills the screen, and follows the keys whatever has the focus',
  address,
  async (t, live, page) => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await pressButton(live, 'Present');
    await isFullScreen(page);
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, width: 1920, height: 1080 });
    t.notOk(await page.locator('.top').isVisible());
    await page.waitForFunction(`document.querySelector('.cluster').offsetWidth > 1900`);
    const entry = await live
      .locator('.logs text', { hasText: /=|no-op/ })
      .first()
      .boundingBox();
    t.ok(entry.height >= 20, `an entry's text is ${entry.height} pixels high`);
    t.deepEqual(await findAccessibilityProblems(page), []);

    const focused = ['.tools button', '.slider input', '.play', '.target.node'];
    const seen = async (keys: string[], presses: number) => {
      const found = [];
      for (let count = 0; count < presses; count++) {
        await live
          .locator(focused[(count + (count >> 2)) % focused.length])
          .first()
          .focus();
        await page.keyboard.press(keys[count % keys.length]);
        found.push(await readShownStep(live));
      }
      return found;
    };
    const onward = await seen(['Space', 'PageDown', 'ArrowRight', 'ArrowDown'], stops.length);
    t.deepEqual(onward, [...stops.slice(1), steps.length], 'it stays at the end');
    const earlier = points.filter((step) => step < steps.length).toReversed();
    const back = await seen(['PageUp', 'ArrowLeft', 'ArrowUp'], earlier.length + 1);
    t.deepEqual(back, [...earlier, points[0]]);
    const single = await seen(['Shift+ArrowRight', 'Shift+ArrowDown', 'Shift+ArrowLeft'], 3);
    t.deepEqual(
      single,
      [1, 2, 1].map((by) => points[0] + by),
    );

    await page.keyboard.press('Escape');
    await isFullScreen(page, false);
    t.ok(await page.locator('.top').isVisible());
    await page.keyboard.press('PageDown');
    t.equal(await readShownStep(live), points[0] + 1, 'the keys belong to the page again');
  },
);

stay('when the browser leaves full screen, the presentation ends', async (t, live, page) => {
  await pressButton(live, 'Present');
  await isFullScreen(page);
  await page.evaluate('document.exitFullscreen()');
  await page.locator('.top').waitFor();
  t.equal(await page.locator('.full-size').count(), 0);
});

visit(
  'without full screen, Present fills the window, and Escape closes a menu first',
  'chapters/04-replication/index.html',
  async (t, _, page) => {
    await page.evaluate(
      `void (Element.prototype.requestFullscreen = () => Promise.reject(new TypeError()))`,
    );
    await waitForFigures(page);
    const live = page.locator('.live.figure').last();
    await pressButton(live, 'Present');
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, ...page.viewportSize() });
    await live.locator('.target.node').first().click();
    await page.keyboard.press('Escape');
    t.deepEqual(
      [await live.locator('.menu').count(), await page.locator('.full-size').count()],
      [0, 1],
    );
    await page.keyboard.press('Escape');
    t.deepEqual(await listOutOfSight(live), [], 'the reader is back at the figure');
  },
);

const challenge = chapters[2].challenges.find(findChallengeFlaw);

visit(
  'in a presented challenge, the keys walk through the solution, and the mouse plays',
  { address: challengePage(challenge.name), hasOwnPage: true },
  async (t, live, page) => {
    const { solution, lesson, goals } = challenge;
    const says = async (words: string) => t.ok((await live.innerText()).includes(words), words);
    await pressButton(live, 'Present');
    await pressButton(live, 'Hint');
    await says(listChallengeHints(chapters[2], challenge, [])[0]);
    t.deepEqual(await findAccessibilityProblems(page), []);
    await clickMove(live, solution[0]);
    for (let move = 2; move <= solution.length; move++) {
      await page.keyboard.press(move % 2 ? 'Space' : 'PageDown');
      await says(`Move ${move} of ${solution.length}`);
    }
    await says(lesson);
    t.equal(await page.evaluate('localStorage.won'), undefined, 'that is no win');
    await page.keyboard.press('PageUp');
    await says(goals.at(-1).says);
    await clickMove(live, solution.at(-1));
    await says('You won at par');
    await isFullScreen(page);
    t.deepEqual(await live.boundingBox(), { x: 0, y: 0, ...page.viewportSize() });
  },
);

async function downloaded(page: Page, what = 'Download this', encoding: BufferEncoding = 'utf8') {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    chooseFromShareMenu(page, what),
  ]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), encoding) };
}

visit(
  'the moment that is shown can be downloaded as SVG and as PNG',
  { address: `${address}#step-${points[1]}`, moves: true },
  async (t, live, page, notebook) => {
    const scene = buildSceneAtStep(played.setting, played.moments, played.points, points[1]);
    t.deepEqual(await downloaded(page), {
      name: `${scenario.name}.step-${points[1]}.svg`,
      text: renderSceneSvg(scene, scenario.title),
    });
    const png = await downloaded(page, 'Download for slides', 'base64');
    t.equal(png.name, `${scenario.name}.step-${points[1]}.png`);
    const bytes = Buffer.from(png.text, 'base64');
    t.equal(bytes.toString('latin1', 1, 4), 'PNG');
    const [, width] = / width="(\d+)"/.exec(renderSceneSvg(scene, scenario.title));
    t.equal(bytes.readUInt32BE(16), 3 * Number(width));
    t.ok(bytes.length > 30_000, 'it is not blank');
    await pressButton(live, 'Share');
    t.deepEqual(await findAccessibilityProblems(page, "'.live'"), []);
    for (const other of [challengePage(challenge.name), 'playground.html']) {
      await page.goto(notebook.address + other);
      await clickMove(page, other === 'playground.html' ? 'expire A' : 'timeout A');
      const { text } = await downloaded(page);
      const described = await page.evaluate(
        (svg) =>
          new DOMParser().parseFromString(svg, 'image/svg+xml').querySelector('desc').textContent,
        text,
      );
      for (const node of await describeNodesIn(page)) t.ok(described.includes(node), node);
    }
  },
);
