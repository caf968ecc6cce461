// In virtual time, the seed alone decides a run of our scenario (a script of clients and faults).
// It must not matter what the lab (a Raft in Go) prints, or how busy the machine is.

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { allFaults } from '../../../../apps/stress/faults.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import { goRuntimeEnvironment } from '../../../../apps/stress/virtual/toolchain.ts';
import { isNightly } from '../../../tiers.ts';
import { buildFolder, testLabFolder, scratchFolder } from '../command.ts';
import { buildScenarioOnce } from '../labs.ts';
import { test } from './new-go.ts';

// Set these variables to try another lab, or longer runs.
const labFolder = process.env.REPEAT_LAB ?? testLabFolder;
const seconds = process.env.REPEAT_SECONDS ?? (isNightly ? '20' : '8');

/** A debug log such as students write, with a lock, a map, the time, and much garbage. */
const debugLog = `
import ("log"; "sync"; "time")
var tracing sync.Mutex
func traceLock() {
	tracing.Lock()
	defer tracing.Unlock()
	log.Println(time.Now(), map[int]string{1: "a", 2: "b"}, len(make([]byte, 10000+time.Now().Second())))
}`;

/** Makes the Go package in this folder print before each line `rf.mu.Lock()`. */
function addPrints(raft: string) {
  for (const name of readdirSync(raft).filter((each) => each.endsWith('.go'))) {
    const code = readFileSync(join(raft, name), 'utf8');
    writeFileSync(join(raft, name), code.replace(/^\s*rf\.mu\.Lock\(\)$/gm, 'traceLock()\n$&'));
  }
  writeFileSync(join(raft, 'trace_lock.go'), `package raft\n${debugLog}`);
}

/**
 * Hashes a run's events, without the details that only a recorded run has: prints (`stderr`),
 * assignments (`assign`), and the fields `code` and `changed`, which point into the lab's source.
 */
function hashEvents(lines: string[]) {
  const hash = createHash('sha256');
  let printCount = 0;

  // An event names its message by `sent`, a line of the recording. Skipped events shift those
  // lines, so we hash the number among the remaining events instead.
  const eventNumberByLine = new Map();
  for (const [index, line] of lines.entries()) {
    const { code: _code, changed: _changed, sent, ...event } = JSON.parse(line);
    if (event.type === 'stderr') printCount++;
    if (event.type === 'stderr' || event.type === 'assign') continue;

    // Line 1 of a recording is its header, so the first event is on line 2.
    eventNumberByLine.set(index + 2, eventNumberByLine.size);
    hash.update(JSON.stringify([event, eventNumberByLine.get(sent)]));
  }
  return { hash: hash.digest('hex'), eventCount: eventNumberByLine.size, printCount };
}

/** Runs a built scenario, by default with seed 7, and hashes its events. */
async function runAndHash(program: string, env = {}) {
  const child = spawn(program, {
    env: {
      ...goRuntimeEnvironment,
      RAFT_SEED: '7',
      RAFT_SECONDS: seconds,
      RAFT_NODES: '5',
      RAFT_FAULTS: allFaults.join(','),
      ...env,
    },
    // The program writes its events to file descriptor 3.
    stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
  });
  const events = await text(child.stdio[3]);
  return hashEvents(events.trimEnd().split('\n'));
}

test('simultaneous runs of one seed have the same events, with and without prints', async (t) => {
  const quietProgram =
    labFolder === testLabFolder
      ? await buildScenarioOnce()
      : await buildLabScenario(findLab(labFolder), buildFolder(t));
  const copy = scratchFolder(t);
  cpSync(labFolder, copy, { recursive: true });
  addPrints(findLab(copy).raft);
  const printingProgram = await buildLabScenario(findLab(copy), buildFolder(t));

  const reference = await runAndHash(quietProgram);
  const otherSeed = await runAndHash(quietProgram, { RAFT_SEED: '8' });

  t.ok(reference.eventCount > 1000, 'the run is long enough to mean something');
  t.notEqual(otherSeed.hash, reference.hash, 'another seed gives another run');

  // There are more runs than cores, to keep the machine busy. They cover all four combinations
  // of a quiet or printing lab with a recorded or unrecorded run.
  const runCount = Math.max(isNightly ? 10 : 4, availableParallelism() + 2);
  const recordedRunEnv = { RAFT_PRINTS: '1', RAFT_FLUSH: '1' };
  const runs = await Promise.all(
    Array.from({ length: runCount }, (_, index) => {
      const program = index % 3 === 0 ? quietProgram : printingProgram;
      return runAndHash(program, index % 2 === 0 ? recordedRunEnv : {});
    }),
  );

  t.ok(
    runs.some(({ printCount }) => printCount > 1000),
    'the added prints really happen',
  );
  const distinctHashes = [...new Set(runs.map(({ hash }) => hash))];
  t.deepEqual(distinctHashes, [reference.hash]);
});
