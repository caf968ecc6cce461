// Controls the checker of the workshop (the editor for the exercises) from a test in a browser.
// Most of a check's time goes into simulated runs, which only some tests are about. The checker
// skips the runs that its request lists as passed, so a test can have all of them listed, and
// leave out the smoke test. The checker still compiles the code, plays the attacks, and plays the
// few runs that inspect the node.

import type { Page } from 'playwright-core';
import { isNightly } from '../../../../tiers.ts';
import { replaceEditorText } from '../in-browser.ts';

/**
 * The `script` of a visit that uses this file. Checks play few runs, until `enterCode` asks for
 * all. The nightly tests always play all.
 */
export const controlChecker = `{
  window.checker = { playsAllRuns: false, fullGradings: [], hold: undefined };
  const places = Array.from({ length: 1000 }, (_, place) => place);
  const { postMessage } = Worker.prototype;

  Worker.prototype.postMessage = async function ({ id, asks }) {
    const skipsRuns = !checker.playsAllRuns && ${!isNightly};
    if (skipsRuns && (asks.prepare || asks.plays === 'smoke test')) {
      // An inconclusive smoke test has no answer.
      this.dispatchEvent(new MessageEvent('message', { data: { id, answer: undefined } }));
      return;
    }
    if (skipsRuns && asks.plays === 'all') {
      const skipped = { assignment: asks.chapter, places, shareUsed: 0 };
      asks = { ...asks, passed: [...(asks.passed ?? []), skipped] };
    }
    if (asks.plays === 'all') {
      checker.fullGradings.push(asks.chapter);
      await checker.hold;
    }
    postMessage.call(this, { id, asks });
  };
}`;

/** Replaces all that is in the editor, and starts its check without the pause after typing. */
export async function enterCode(page: Page, text: string, plays: 'few runs' | 'all runs') {
  await page.evaluate(`checker.playsAllRuns = ${plays === 'all runs'}`);
  await replaceEditorText(page, text);
  await page.keyboard.press('Control+s');
}

/** Makes each check wait before its full grading, until the returned function is called. */
export async function holdFullGradings(page: Page): Promise<() => Promise<void>> {
  await page.evaluate('void (checker.hold = new Promise((go) => (checker.release = go)))');
  return () => page.evaluate('checker.release()');
}

/** The names of the chapters and milestones for which the page has asked for a full grading. */
export const listFullGradings = (page: Page) => page.evaluate<string[]>('checker.fullGradings');
