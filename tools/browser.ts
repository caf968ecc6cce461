// Starts the Chromium or Chrome of this machine.

import { existsSync } from 'node:fs';
import type { Browser } from 'playwright-core';

/** Where a browser may be. CHROMIUM can name another place. */
const places = [
  process.env.CHROMIUM ?? '',
  // It has no window to draw around each page, so it takes far less CPU time.
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];

export const hasBrowser = (): boolean => places.some(existsSync);

export async function startBrowser(): Promise<Browser> {
  const executablePath = places.find(existsSync);
  if (executablePath === undefined) {
    throw new Error('There is no Chromium here; set CHROMIUM to the path of one.');
  }
  // Loading this takes half a second, also in a process that lists all commands.
  const { chromium } = await import('playwright-core');
  return chromium.launch({ executablePath });
}
