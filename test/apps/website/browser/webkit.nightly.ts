// The website works in WebKit, Safari's engine: a lesson with its figures (interactive runs), and
// the workshop (the editor for the exercises). Playwright can't drive Debian's WebKit, so this file
// speaks the WebDriver protocol itself.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import { serveSiteFolder } from '../../../../apps/cli/notebook.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { builtSite } from '../built.ts';

const skip =
  !process.env.NO_SKIPS &&
  !existsSync('/usr/bin/WebKitWebDriver') &&
  'install webkit2gtk-driver, xvfb, and xauth to run this';

/** Polls for about five minutes. */
async function waitUntil(what: string, holds: () => Promise<unknown>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    if (tries === 1000) throw new Error(`Gave up waiting for ${what}`);
    await sleep(300);
  }
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

/** Starts WebKit on a virtual screen, until the test ends. */
async function startWebKit(t: test.Test) {
  const port = await findFreePort();
  const driver = spawn('xvfb-run', ['-a', 'WebKitWebDriver', `--port=${port}`], {
    env: { ...process.env, NO_AT_BRIDGE: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
    detached: true,
    stdio: 'ignore',
  });
  // A negative ID stands for the whole process group.
  t.teardown(() => void process.kill(-driver.pid));

  const address = `http://127.0.0.1:${port}`;
  const post = async (path: string, body: object) => {
    const response = await fetch(address + path, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };

  await waitUntil('WebKitWebDriver', () => fetch(`${address}/status`).catch(() => false));
  const { sessionId } = await post('/session', {
    capabilities: { alwaysMatch: { timeouts: { script: 300_000 } } },
  });

  const goto = (url: string) => post(`/session/${sessionId}/url`, { url });
  /** Evaluates an expression in the page, where `args` are its `arguments`. */
  const evaluate = (code: string, ...args: string[]) =>
    post(`/session/${sessionId}/execute/sync`, { script: `return ${code}`, args });
  const waitFor = (selector: string) =>
    waitUntil(selector, () => evaluate('!!document.querySelector(arguments[0])', selector));
  /** Waits for an element, and evaluates an expression in which it is called `found`. */
  const evaluateOn = async (selector: string, code: string) => {
    await waitFor(selector);
    return evaluate(`((found) => ${code})(document.querySelector(arguments[0]))`, selector);
  };
  return { goto, evaluate, waitFor, evaluateOn };
}

test(
  'in WebKit, a link scrolls to its section, a figure takes clicks, and the workshop grades',
  { skip },
  async (t) => {
    const site = await serveSiteFolder(await builtSite());
    const { goto, evaluate, waitFor, evaluateOn } = await startWebKit(t);
    t.teardown(() => site.stop());

    // The linked section is still at the top once figures have replaced all still pictures.
    await goto(`${site.address}chapters/05-conflict-backoff/index.html#what-is-still-broken`);
    await waitFor('main:not(:has(p:not(.print-only) img[src*=".step-"])) .picture');
    for (let frame = 0; frame < 8; frame++) await evaluate('new Promise(requestAnimationFrame)');
    const topPx = await evaluateOn(':target', 'found.getBoundingClientRect().top');
    t.ok(topPx > -2 && topPx < 70, `the section is at ${topPx} px`);

    const userSelect = await evaluateOn('.stage', 'getComputedStyle(found).webkitUserSelect');
    t.equal(userSelect, 'none', 'a drag in a figure selects no text');

    // The reader crashes B from its menu.
    await evaluateOn('.node[data-target=B]', 'found.click()');
    await evaluateOn('[data-move="crash B"]', 'found.click()');
    t.equal(await evaluateOn('.node[data-target=B]', 'found.dataset.role'), 'down');

    // The workshop opens with our solution as the student's saved work.
    const solution = readPackageFile('chapters/01-roles/roles.ts');
    await evaluate('localStorage.setItem(...arguments)', 'exercise:01-roles', solution);
    await goto(`${site.address}chapters/01-roles/exercise.ts.html#L1`);
    const finalVerdict = await evaluateOn('aside[data-final=true]', 'found.textContent');
    t.match(finalVerdict, /Solved/);
  },
);
