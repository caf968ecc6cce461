// The sharded lab of MIT 6.5840 runs several Raft groups at once, each with a group ID (gid). The
// judge, which checks Raft's rules on the messages of a run, must watch each group separately.
// The Go tests that run here are in groups/shardkv and ../services/shardkv.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { buildCourseTests } from '../../../../apps/stress/virtual/course-tests.ts';
import { runCourseTest } from '../../../../apps/stress/virtual/test-run.ts';
import { buildFolder, runStress, scratchFolder, readGzipped } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

/**
 * Compiles the tests of the sharded service. Returns a function that runs one of them by its name,
 * with extra variables in the environment.
 */
async function buildShardedTests(t: Test, src: string) {
  const { program } = await buildCourseTests(findLab(join(src, 'shardkv')), buildFolder(t), '.');

  return async (name: string, env: Record<string, string> = {}) => {
    const recording = join(scratchFolder(t), 'recording.jsonl.gz');
    const job = { program, title: 'lab', test: name, servers: 0, seed: 2 };

    // The run copies our environment as it starts.
    Object.assign(process.env, env);
    const running = runCourseTest(job, undefined, recording);
    for (const variable of Object.keys(env)) delete process.env[variable];

    const { judge } = await running;
    const reportJson = JSON.stringify(summarizeStressRun(judge, () => ''));
    return { judge, recording, eventsJson: readGzipped(recording), reportJson };
  };
}

// The three runs are in one test because they share a slow build.
test('prints, panics, and broken rules are reported by Raft group', skipUnlessNewGo, async (t) => {
  const src = labWithServices(t);
  cpSync(join(packageRoot, 'test/apps/stress/virtual/groups'), src, { recursive: true });
  const runGoTest = await buildShardedTests(t, src);

  // A correct lab. This Go test replaces all servers of gid 101 with ones that have empty disks.
  const renewed = await runGoTest('TestGidAgain', { PRINTS: '1' });

  // For each group: its name, what the judge found wrong, and whether it saw plenty of messages.
  t.deepEqual(
    renewed.judge.groups.map(({ header, finding, messages }) => [
      header.group,
      finding,
      messages > 100,
    ]),
    [
      ['gid 100', undefined, true],
      ['gid 101', undefined, true],
      ['gid 101 (no. 2)', undefined, true],
    ],
    'a gid with fresh persisters is a new group, but a restart makes no new group',
  );
  // "TestGidAgain passed … Your Raft might have a bug even if no broken rule is found, because …
  // The judge can't see applyCh, the commands, or the contents of snapshots."
  t.match(
    renewed.reportJson,
    /TestGidAgain passed.*might have a bug even if no broken rule is found.*can't see applyCh/,
  );
  t.match(
    renewed.eventsJson,
    /"group":"gid 101 \(no. 2\)","node":"n3","text":"the service takes a snapshot/,
    'a print is recorded with its group',
  );
  t.notOk(
    renewed.eventsJson.includes('"type":"Append"'),
    "a client's call to the service is not recorded as a message",
  );
  t.ok(
    renewed.eventsJson.includes('"Command":"kvraft.Op"'),
    'of a command, only the type is recorded',
  );

  // This Go test gives server 2 of the second group a nil map.
  const panicked = await runGoTest('TestPanicInSecondGroup');

  // "Broken: The lab crashed" … ["n3, server 2 in gid 101","it happened here\n …"]
  t.match(panicked.reportJson, /The lab crashed.*"n3, server 2 in gid 101","it happened here/);
  t.equal(panicked.judge.header.group, 'gid 101');

  // With this bug, a server loses its log when it restarts.
  const forgetful = await runGoTest('TestTwoGroups5A', { BUG: 'forgets-log' });
  const replay = await runStress(t, [forgetful.recording]);

  const heading = `Broken in ${forgetful.judge.header.group}: ${stressChecks.entriesAreKept.wrong}`;
  t.ok(forgetful.reportJson.includes(heading), heading);
  t.ok(replay.says.includes(heading), '`stress` finds the same in the recording');
  t.equal(replay.code, 1);
});

test(
  "if the course's network was changed, its test still runs, but no group is judged",
  skipUnlessNewGo,
  async (t) => {
    // To learn who talks to whom, we hook into the line `rn.connections[endname] = servername`.
    // After this rename, that line is not found.
    const src = labWithServices(t);
    const network = join(src, 'labrpc/labrpc.go');
    writeFileSync(network, readFileSync(network, 'utf8').replaceAll('servername', 'to'));
    const runGoTest = await buildShardedTests(t, src);

    const { reportJson, judge } = await runGoTest('TestTwoGroups5A');

    // "TestTwoGroups5A passed … None of the 13 message rules could be checked … The judge did not
    // see any server start."
    t.match(
      reportJson,
      /TestTwoGroups5A passed.*None of the 13 message rules.*The judge did not see any server start/,
    );
    t.equal(judge.messages, 0);
  },
);
