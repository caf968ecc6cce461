// In the tests of a later lab, the judge watches each Raft group, and tells them apart.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { buildCourseTests } from '../../../../apps/stress/virtual/course-tests.ts';
import { runCourseTest } from '../../../../apps/stress/virtual/test-run.ts';
import { buildFolder, runStress, scratchFolder, readGzipped } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

/** Builds once. The function that it returns runs one test, with these variables in the environment. */
async function built(t: Test, src: string) {
  const { program } = await buildCourseTests(findLab(join(src, 'shardkv')), buildFolder(t), '.');
  return async (name: string, env: Record<string, string> = {}) => {
    const recording = join(scratchFolder(t), 'recording.jsonl.gz');
    const job = { program, title: 'lab', test: name, servers: 0, seed: 2 };
    Object.assign(process.env, env);
    const running = runCourseTest(job, undefined, recording);
    for (const variable of Object.keys(env)) delete process.env[variable];
    const { judge } = await running;
    const events = readGzipped(recording);
    return { judge, recording, events, says: JSON.stringify(summarizeStressRun(judge, () => '')) };
  };
}

test('each group has a judge, and its own prints and panics', skipUnlessNewGo, async (t) => {
  const src = labWithServices(t);
  cpSync(join(packageRoot, 'test/apps/stress/virtual/groups'), src, { recursive: true });
  const run = await built(t, src);

  const { judge, events, says } = await run('TestGidAgain', { PRINTS: '1' });
  t.deepEqual(
    judge.groups.map(({ header, finding, messages }) => [header.group, finding, messages > 100]),
    ['gid 100', 'gid 101', 'gid 101 (no. 2)'].map((name) => [name, undefined, true]),
    'a gid with fresh persisters is a new group, but a restart is none',
  );
  t.match(
    says,
    /TestGidAgain passed.*might have a bug even if no broken rule is found.*can't see applyCh/,
  );
  t.match(events, /"group":"gid 101 \(no. 2\)","node":"n3","text":"the service takes a snapshot/);
  t.notOk(events.includes('"type":"Append"'), 'no call of a service is a message');
  t.ok(events.includes('"Command":"kvraft.Op"'), 'a command is only its type');

  const panic = await run('TestPanicInSecondGroup');
  t.match(panic.says, /The lab crashed.*"n3, server 2 in gid 101","it happened here/);
  t.equal(panic.judge.header.group, 'gid 101');

  const forgets = await run('TestTwoGroups5A', { BUG: 'forgets-log' });
  const heading = `Broken in ${forgets.judge.header.group}: ${stressChecks.entriesAreKept.wrong}`;
  t.ok(forgets.says.includes(heading), heading);
  const again = await runStress(t, [forgets.recording]);
  t.ok(again.says.includes(heading), 'the recording gives the same proof');
  t.equal(again.code, 1);
});

test(
  'with a tester that we only half understand, no group is judged',
  skipUnlessNewGo,
  async (t) => {
    const src = labWithServices(t);
    const network = join(src, 'labrpc/labrpc.go');
    writeFileSync(network, readFileSync(network, 'utf8').replaceAll('servername', 'to'));
    const { says, judge } = await (await built(t, src))('TestTwoGroups5A');
    t.match(
      says,
      /TestTwoGroups5A passed.*None of the 13 message rules.*The judge did not see any server start/,
    );
    t.equal(judge.messages, 0);
  },
);
