// Opens the notebook in a real browser for a test.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';
import test from 'tape';
import { hasBrowser, startBrowser } from '../../tools/browser.ts';
import { serve } from '../../cli/notebook.ts';
import { buildSite } from '../../book/site/site.ts';

interface Notebook {
  readonly browser: Browser;
  /** Where the built website is. */
  readonly folder: string;
  readonly address: string;
}

type Act = (t: test.Test, live: Locator, page: Page, notebook: Notebook) => Promise<void>;

let started: Promise<Notebook & { readonly stop: () => Promise<void> }> | undefined;

async function start() {
  const folder = mkdtempSync(join(tmpdir(), 'raft-notebook-test-'));
  await buildSite(folder);
  const [server, browser] = await Promise.all([serve(folder), startBrowser()]);
  const stop = async () => {
    await Promise.all([browser.close(), server.stop()]);
    rmSync(folder, { recursive: true, force: true });
  };
  return { browser, folder, address: server.address, stop };
}

test.onFinish(() => void started?.then(({ stop }) => stop()));

/** Opens a page, does something there, and fails at any error in the console. */
export function visit(name: string, address: string, act: Act): void {
  if (!hasBrowser()) {
    test.skip(`${name}: set CHROMIUM to the path of a Chromium to run this`, () => {});
    return;
  }
  test(name, async (t) => {
    const notebook = await (started ??= start());
    const page = await notebook.browser.newPage({ viewport: { width: 1200, height: 900 } });
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.goto(notebook.address + address);
    await act(t, page.locator('.live').first(), page, notebook);
    t.deepEqual(errors, [], 'the console shows no error');
    await page.close();
  });
}

export const press = (live: Locator, name: string) => live.getByRole('button', { name }).click();

/** Goes to a step. */
export const at = async (live: Locator, step: number) =>
  live.getByRole('slider', { name: 'Step' }).fill(String(step));

export const roleOf = (live: Locator, node: string) =>
  live
    .locator('.node', { has: live.page().locator(`.name:text-is("${node}")`) })
    .locator('.role')
    .textContent();
