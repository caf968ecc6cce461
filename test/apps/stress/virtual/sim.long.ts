// What the patched runtime, package sim, and our sync promise to the programs that run in virtual time.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { copyLab, virtualTimeImports } from '../../../../apps/stress/lab/copy.ts';
import { compileLab } from '../../../../apps/stress/lab/go.ts';
import {
  goRuntimeEnvironment,
  prepareVirtualToolchain,
} from '../../../../apps/stress/virtual/toolchain.ts';
import { skipUnlessNewGo } from './new-go.ts';
import { sharedFolder } from '../command.ts';

const raft = join(packageRoot, 'test/apps/stress/virtual/probe');
const lab = { raft, goMod: undefined, module: undefined, others: [] };
const folder = sharedFolder('a probe-');

async function build() {
  const { versions, flags } = await prepareVirtualToolchain(lab, folder);
  // The oldest language that a lab's go.mod asks for.
  const probe = copyLab(lab, folder, 15, virtualTimeImports(''));
  writeFileSync(
    join(folder, 'main.go'),
    `package main
import ("os"; "lab/adapter/virtual/sim"; "${probe}")
func main() { probe.Probes[os.Args[1]](); sim.End("done", "") }`,
  );
  return compileLab(lab, folder, versions, flags);
}

let program: Promise<string> | undefined;

async function run(probe: string, env = {}) {
  program ??= build();
  const { output, stdout, stderr, status } = spawnSync(await program, [probe], {
    env: { ...goRuntimeEnvironment, RAFT_SEED: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: 60_000,
  });
  const lines = output[3]?.split('\n').filter(Boolean) ?? [];
  return { events: lines.map((line) => JSON.parse(line)), stdout, stderr, status };
}

test(
  'a print becomes an event of its server, with the virtual time',
  skipUnlessNewGo,
  async (t) => {
    const { events, stdout } = await run('prints', { RAFT_PRINTS: '1' });
    t.deepEqual(
      events.slice(0, -1).map(({ ms, node, text }) => [Math.round(ms), node, text]),
      [
        [0, 'n2', 'log'],
        [0, 'n2', 'println 2'],
        [1000, 'n1', 'in two parts'],
        [3_601_000, 'n1', 'from a "timer"'],
      ],
    );
    t.equal(stdout, 'of no server\n');
    const quiet = await run('prints');
    t.deepEqual([quiet.events, quiet.stderr], [events.slice(-1), ''], 'unless nobody asks for it');
  },
);

test('a flood of prints is cut short, and later prints still show', skipUnlessNewGo, async (t) => {
  const { events } = await run('flood', { RAFT_PRINTS: '1' });
  t.ok(JSON.stringify(events).length < 300_000);
  t.match(events.at(-3).text, /Too many prints/);
  t.equal(events.at(-2).text, 'later');
});

test(
  'a server does nothing while it is paused, or once it is stopped',
  skipUnlessNewGo,
  async (t) => {
    const { events } = await run('lives');
    t.deepEqual(
      events.map(({ ms }) => Math.round(ms)),
      [0, 1000, 2000, 5000, 6000, 7000, 10_000],
    );
  },
);

test('a message shows the fields that gob would send', skipUnlessNewGo, async (t) => {
  t.deepEqual((await run('json')).events[0].body, {
    id: 1,
    Term: 3,
    Hidden: 'a\n\\',
    Data: `${'A'.repeat(32)}...`,
    Entries: [null, { Term: 1, Hidden: 2 }, null, 1.5, 7],
    Votes: { 2: true },
  });
});

test("some seeds stall a Lock, but only a server's own and first", skipUnlessNewGo, async (t) => {
  const runs = [];
  for (let seed = 1; seed <= 40; seed++)
    runs.push((await run('stalls', { RAFT_SEED: `${seed}` })).events[0].Ms);
  t.ok(runs.some(({ outer }) => outer > 100));
  t.ok(runs.some(({ outer }) => outer < 1));
  t.ok(runs.every(({ outer }) => outer > 0 && outer < 151));
  t.ok(runs.every(({ inner, off, global }) => inner < 1 && off < 1 && global === 0));
});

test('time passes while a goroutine polls', skipUnlessNewGo, async (t) => {
  t.equal(Math.round((await run('polls')).events[0].ms), 3000);
});

test(
  'a gigabyte of garbage is collected, also that of killed servers',
  skipUnlessNewGo,
  async (t) => {
    t.ok((await run('garbage')).events[0].megabytes < 100);
  },
);

test('a channel stays whole after killed servers have waited on it', skipUnlessNewGo, async (t) => {
  t.equal((await run('waiters')).events[0]?.count, 100);
});

test("a panic and log.Fatal name the student's own line", skipUnlessNewGo, async (t) => {
  const file = join(raft, 'probe.go');
  const lines = readFileSync(file, 'utf8').split('\n');
  for (const [probe, words] of [
    ['fatal', 'last words'],
    ['panic', 'out of luck'],
  ] as const) {
    const { stderr } = await run(probe);
    t.ok(stderr.includes(words), words);
    t.ok(stderr.includes(`${file}:${lines.findIndex((line) => line.includes(words)) + 1}`));
  }
});

test('os.Exit loses no event', skipUnlessNewGo, async (t) => {
  const { events, status } = await run('fatal');
  t.deepEqual([events.map(({ type }) => type), status], [['before'], 1]);
});
