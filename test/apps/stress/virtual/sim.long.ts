// Virtual time rests on a patched Go runtime, our package sim, and our replacement for sync. These
// tests check what they promise to a student's program. Each runs a "probe", a small function in
// probe/probe.go, and reads the events that it records. A probe that returns adds an end event.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../../lib/files/root.ts';
import { copyLab, virtualTimeImports } from '../../../../apps/stress/lab/copy.ts';
import { compileLab } from '../../../../apps/stress/lab/go.ts';
import {
  goRuntimeEnvironment,
  prepareVirtualToolchain,
} from '../../../../apps/stress/virtual/toolchain.ts';
import { test } from './new-go.ts';
import { buildProgramOnce } from '../labs.ts';

// The probes take the place of a student's Raft package.
const probeFolder = join(packageRoot, 'test/apps/stress/virtual/probe');
const lab = { raft: probeFolder, goMod: undefined, module: undefined, others: [] };

/** Builds a program that runs the probe that its first argument names. */
async function buildProbes(folder: string) {
  const { versions, flags } = await prepareVirtualToolchain(lab, folder);
  // Go 1.15 is the oldest language that a lab's go.mod asks for.
  const importPath = copyLab(lab, folder, 15, virtualTimeImports(''));
  writeFileSync(
    join(folder, 'main.go'),
    `package main
import ("os"; "lab/adapter/virtual/sim"; "${importPath}")
func main() { probe.Probes[os.Args[1]](); sim.End("done", "") }`,
  );
  return compileLab(lab, folder, versions, flags);
}

async function runProbe(probe: string, env = {}) {
  const program = await buildProgramOnce('probes', buildProbes);
  const { output, stdout, stderr, status } = spawnSync(program, [probe], {
    env: { ...goRuntimeEnvironment, RAFT_SEED: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: 60_000,
  });

  // The program writes its events to file descriptor 3.
  const lines = output[3]?.split('\n').filter(Boolean) ?? [];
  return { events: lines.map((line) => JSON.parse(line)), stdout, stderr, status };
}

test("with RAFT_PRINTS, a server's prints become events, and without it, they are dropped", async (t) => {
  const { events, stdout } = await runProbe('prints', { RAFT_PRINTS: '1' });
  const quiet = await runProbe('prints');

  const prints = events.slice(0, -1);
  t.deepEqual(
    prints.map(({ ms, node, text }) => [Math.round(ms), node, text]),
    [
      // n2 prints with package log, and with the built-in println in a new goroutine.
      [0, 'n2', 'log'],
      [0, 'n2', 'println 2'],
      // n1 finishes a line after a second's sleep, and sets a timer that prints an hour later.
      [1000, 'n1', 'in two parts'],
      [3_601_000, 'n1', 'from a "timer"'],
    ],
  );
  t.equal(stdout, 'of no server\n', 'a print outside of any server goes to stdout');

  const endEvent = events.at(-1);
  t.deepEqual([quiet.events, quiet.stderr], [[endEvent], ''], 'the quiet run has no prints');
});

test('a flood of prints is cut short, and later prints still show', async (t) => {
  // The probe prints 900 MB at once, and one more line a second later.
  const { events } = await runProbe('flood', { RAFT_PRINTS: '1' });

  const [notice, laterPrint] = events.slice(-3, -1);
  t.ok(JSON.stringify(events).length < 300_000, 'a server may print about 256 KiB per second');
  t.match(notice.text, /Too many prints/);
  t.equal(laterPrint.text, 'later');
});

test('a server does nothing while it is paused, or once it is stopped', async (t) => {
  // The server ticks once a second. It is paused from 2.5 s to 5 s, and stopped at 7.5 s. The
  // end event comes at 10 s.
  const { events } = await runProbe('lives');

  const times = events.map(({ ms }) => Math.round(ms));
  t.deepEqual(times, [0, 1000, 2000, 5000, 6000, 7000, 10_000]);
});

test('a recorded message has the fields that gob would send', async (t) => {
  const { events } = await runProbe('json');

  // The probe's struct also has an unexported field, which must be missing here.
  t.deepEqual(events[0].body, {
    id: 1,
    // This field comes from an embedded struct.
    Term: 3,
    // This one shadows a field of the embedded struct. Its tag `json:"-"` means nothing to gob.
    Hidden: 'a\n\\',
    // Of 30 zero bytes, the first 24 are shown, in base64.
    Data: `${'A'.repeat(32)}...`,
    // These were nil, a pointer to a struct, NaN, a float, and a uint8.
    Entries: [null, { Term: 1, Hidden: 2 }, null, 1.5, 7],
    Votes: { 2: true },
  });
});

test("some seeds stall a Lock, but only the outermost of a server's own locks", async (t) => {
  // A stall is a random delay of up to 150 ms before a Lock, to expose races. For each kind of
  // Lock, the probe records the longest time that it took, in milliseconds.
  const runs = [];
  for (let seed = 1; seed <= 40; seed++) {
    const { events } = await runProbe('stalls', { RAFT_SEED: `${seed}` });
    runs.push(events[0].Ms);
  }

  t.ok(
    runs.some(({ outer }) => outer > 100),
    'some seeds stall the outer Lock for long',
  );
  t.ok(
    runs.some(({ outer }) => outer < 1),
    'some seeds never stall it',
  );
  t.ok(
    runs.every(({ outer }) => outer > 0 && outer < 151),
    'it always takes some time, but at most the longest stall',
  );
  t.ok(
    runs.every(({ inner, off, global }) => inner < 1 && off < 1 && global === 0),
    'there is no stall inside another lock or with stalls off, and a global lock takes no time',
  );
});

test('virtual time passes while a goroutine polls without sleeping', async (t) => {
  // The probe has three busy loops, each of which waits for one more second to pass.
  const { events } = await runProbe('polls');

  t.equal(Math.round(events[0].ms), 3000);
});

test('a gigabyte of garbage is collected, including what killed servers held', async (t) => {
  const { events } = await runProbe('garbage');

  t.ok(events[0].megabytes < 100, 'the program has taken less than 100 MiB from the system');
});

test('a channel stays intact after killed servers have waited on it', async (t) => {
  // 100 servers are killed while they wait to receive. After much garbage is collected, the probe
  // counts the sends that find a receiver. The channel's queue must still have all of them.
  const { events } = await runProbe('waiters');

  t.equal(events[0]?.count, 100);
});

test("a panic and log.Fatal name the student's own line", async (t) => {
  const file = join(probeFolder, 'probe.go');
  const lines = readFileSync(file, 'utf8').split('\n');
  const messageByProbe = { fatal: 'last words', panic: 'out of luck' };

  for (const [probe, message] of Object.entries(messageByProbe)) {
    const lineNumber = lines.findIndex((line) => line.includes(message)) + 1;

    const { stderr } = await runProbe(probe);

    t.ok(stderr.includes(message), `${probe} prints its message`);
    t.ok(stderr.includes(`${file}:${lineNumber}`), `${probe} prints its line`);
  }
});

test('an event that is recorded just before os.Exit is not lost', async (t) => {
  // The probe records the event "before", and then calls log.Fatal, which exits with status 1.
  const { events, status } = await runProbe('fatal');

  const eventTypes = events.map(({ type }) => type);
  t.deepEqual([eventTypes, status], [['before'], 1]);
});
