// Measures how smoothly the playground runs and rewinds. CPU time is that of the page's main thread, which other programs hardly change.

import type { Page } from 'playwright-core';

/** Returns a function that tells the milliseconds of CPU time since it was last called. */
export async function cpuClockOf(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  let lastMs = 0;
  return async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    const beforeMs = lastMs;
    lastMs = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
    return lastMs - beforeMs;
  };
}

const slider = `document.querySelector('input[type=range]')`;

/** Lets seven nodes run at top speed until they have taken this many steps, and goes on at the usual speed. */
export async function runFor(page: Page, steps: number): Promise<void> {
  await page.getByLabel('Nodes', { exact: true }).selectOption('7');
  await page.getByLabel('Speed').selectOption('20');
  await page.waitForFunction(`${slider}.max >= ${steps}`, null, { timeout: 300_000 });
  await page.getByLabel('Speed').selectOption('1');
}

/** How many frames there are in two seconds. */
export const countFrames = (page: Page): Promise<number> =>
  page.evaluate(`new Promise((resolve) => {
    let [count, start] = [0, performance.now()];
    requestAnimationFrame(function tick(now) {
      if (now < start + 2000) return count++, requestAnimationFrame(tick);
      resolve(count);
    });
  })`);

/** Drags the slider from this step back to the start, with a position in each frame. Returns the number of positions. */
export const dragBack = (page: Page, step: number): Promise<number> =>
  page.evaluate(`(async () => {
    const positions = 20;
    for (let place = positions; place > 0; place--) {
      ${slider}.value = Math.round((${step} * place) / positions);
      ${slider}.dispatchEvent(new Event('input', { bubbles: true }));
      await new Promise(requestAnimationFrame);
    }
    return positions;
  })()`);
