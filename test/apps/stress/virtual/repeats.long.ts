// A seed gives the same run of our scenario, whatever the lab prints and whatever else the machine does.

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import test from 'tape';
import { allFaults } from '../../../../apps/stress/faults.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import { goRuntimeEnvironment } from '../../../../apps/stress/virtual/toolchain.ts';
import { buildFolder, testLabFolder, scratchFolder } from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';

/** Another lab can be tried, too. */
const labFolder = process.env.REPEAT_LAB ?? testLabFolder;
const seconds = process.env.REPEAT_SECONDS ?? '20';

/** A debug log such as students write, with a lock, a map, the time, and much garbage. */
const debugLog = `
import ("log"; "sync"; "time")
var tracing sync.Mutex
func traceLock() {
	tracing.Lock()
	defer tracing.Unlock()
	log.Println(time.Now(), map[int]string{1: "a", 2: "b"}, len(make([]byte, 10000+time.Now().Second())))
}`;

function addPrints(raft: string) {
  for (const name of readdirSync(raft).filter((each) => each.endsWith('.go'))) {
    const code = readFileSync(join(raft, name), 'utf8');
    writeFileSync(join(raft, name), code.replace(/^\s*rf\.mu\.Lock\(\)$/gm, 'traceLock()\n$&'));
  }
  writeFileSync(join(raft, 'trace_lock.go'), `package raft\n${debugLog}`);
}

/**
 * A hash of all events but prints and assignments, which only a kept run has, and which take up lines. So a message goes by its place
 * among the others. The lines of the lab are left out, too.
 */
async function run(program: string, env = {}) {
  const child = spawn(program, {
    env: {
      ...goRuntimeEnvironment,
      RAFT_SEED: '7',
      RAFT_SECONDS: seconds,
      RAFT_NODES: '5',
      RAFT_FAULTS: allFaults.join(','),
      ...env,
    },
    stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
  });
  const lines = (await text(child.stdio[3])).trimEnd().split('\n');
  const places = new Map();
  let prints = 0;
  const hash = createHash('sha256');
  for (const [i, line] of lines.entries()) {
    const { code: _code, changed: _changed, sent, ...event } = JSON.parse(line);
    if (event.type === 'stderr') prints++;
    if (event.type === 'stderr' || event.type === 'assign') continue;
    places.set(i + 2, places.size);
    hash.update(JSON.stringify([event, places.get(sent)]));
  }
  return { hash: hash.digest('hex'), events: places.size, prints };
}

test('ten runs of one seed give the same messages', skipUnlessNewGo, async (t) => {
  const plain = await buildLabScenario(findLab(labFolder), buildFolder(t));
  const copy = scratchFolder(t);
  cpSync(labFolder, copy, { recursive: true });
  addPrints(findLab(copy).raft);
  const printing = await buildLabScenario(findLab(copy), buildFolder(t));

  const first = await run(plain);
  t.ok(first.events > 1000);
  t.notEqual((await run(plain, { RAFT_SEED: '8' })).hash, first.hash);

  // All at once, and where there are many cores, more of them: the machine is busy.
  const kept = { RAFT_PRINTS: '1', RAFT_FLUSH: '1' };
  const runs = await Promise.all(
    Array.from({ length: Math.max(10, availableParallelism() + 2) }, (_, i) =>
      run(i % 3 === 0 ? plain : printing, i % 2 === 0 ? kept : {}),
    ),
  );
  t.ok(runs.some(({ prints }) => prints > 1000));
  t.deepEqual([...new Set(runs.map(({ hash }) => hash))], [first.hash]);
});
