// Finds and starts an installed Chromium or Chrome, for the browser tests and the benchmarks.

import { existsSync } from 'node:fs';
import type { Browser, LaunchOptions } from 'playwright-core';

/** The first path that exists is used, so the variable CHROMIUM overrides the other paths. */
const browserPaths = [
  process.env.CHROMIUM ?? '',
  // The headless shell draws no window around each page, so it takes far less CPU time.
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];

export const hasBrowser = (): boolean => browserPaths.some(existsSync);

export async function startBrowser(options: LaunchOptions = {}): Promise<Browser> {
  const executablePath = browserPaths.find(existsSync);
  if (executablePath === undefined) {
    throw new Error(
      'Chromium was not found. Set the environment variable `CHROMIUM` to the path of its executable.',
    );
  }

  // Playwright takes half a second to load, which importers that start no browser should not pay.
  const { chromium } = await import('playwright-core');
  return chromium.launch({ ...options, executablePath });
}
