// The website works in Safari's engine. Playwright can't drive Debian's WebKit, so this speaks WebDriver.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'tape';
import { serveSiteFolder } from '../../../../apps/cli/notebook.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { builtSite } from '../built.ts';

const skip =
  !process.env.NO_SKIPS &&
  !existsSync('/usr/bin/WebKitWebDriver') &&
  'install webkit2gtk-driver, xvfb, and xauth to run this';

async function eventually(what: string, holds: () => Promise<unknown>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    if (tries === 1000) throw new Error(`Gave up waiting for ${what}`);
    await sleep(300);
  }
}

async function startWebKit(t: test.Test) {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  const driver = spawn('xvfb-run', ['-a', 'WebKitWebDriver', `--port=${port}`], {
    env: { ...process.env, NO_AT_BRIDGE: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1' },
    detached: true,
    stdio: 'ignore',
  });
  t.teardown(() => void process.kill(-driver.pid));
  const address = `http://127.0.0.1:${port}`;
  const post = async (path: string, body: object) => {
    const response = await fetch(address + path, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await eventually('WebKitWebDriver', () => fetch(`${address}/status`).catch(() => false));
  const { sessionId } = await post('/session', {
    capabilities: { alwaysMatch: { timeouts: { script: 300_000 } } },
  });
  const run = (code: string, ...args: string[]) =>
    post(`/session/${sessionId}/execute/sync`, { script: `return ${code}`, args });
  /** Waits for an element, and evaluates code in which it is `found`. */
  const at = async (selector: string, code = 'true') => {
    await eventually(selector, () => run('!!document.querySelector(arguments[0])', selector));
    return run(`((found) => ${code})(document.querySelector(arguments[0]))`, selector);
  };
  return { run, at, goto: (url: string) => post(`/session/${sessionId}/url`, { url }) };
}

test('in WebKit, a link lands, a figure runs, and chapter 1 is solved', { skip }, async (t) => {
  const site = await serveSiteFolder(await builtSite());
  const { run, at, goto } = await startWebKit(t);
  t.teardown(() => site.stop());

  await goto(`${site.address}chapters/05-conflict-backoff/index.html#what-is-still-broken`);
  await at('main:not(:has(p:not(.print-only) img[src*=".step-"])) .picture');
  for (let frame = 0; frame < 8; frame++) await run('new Promise(requestAnimationFrame)');
  const topPx = await at(':target', 'found.getBoundingClientRect().top');
  t.ok(topPx > -2 && topPx < 70, `the section is at ${topPx} px`);
  t.equal(
    await at('.stage', 'getComputedStyle(found).webkitUserSelect'),
    'none',
    'a drag selects nothing',
  );
  await at('.node[data-target=B]', 'found.click()');
  await at('[data-move="crash B"]', 'found.click()');
  t.equal(await at('.node[data-target=B]', 'found.dataset.role'), 'down');

  await run(
    'localStorage.setItem(...arguments)',
    'exercise:01-roles',
    readPackageFile('chapters/01-roles/roles.ts'),
  );
  await goto(`${site.address}chapters/01-roles/exercise.ts.html#L1`);
  t.match(await at('aside[data-final=true]', 'found.textContent'), /Solved/);
});
