// The sharded lab of MIT 6.5840 runs several Raft groups at once, each with a group ID (gid). The
// judge, which checks Raft's rules on the messages of a run, must watch each group separately.
// The Go tests that run here are in ../services/shardkv.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { raftNotClearedNote } from '../../../../apps/stress/report/groups.ts';
import { readGzipped, runWarmStress } from '../command.ts';
import { buildGoTestsOnce, buildShardedTestsOnce, copyLab } from '../labs.ts';
import { test } from './new-go.ts';
import { noServerStarted, regex } from '../../../phrases.ts';

test('each Raft group of a correct lab is judged and recorded by itself', async (t) => {
  const goTests = await buildShardedTestsOnce();

  // This Go test replaces all servers of gid 101 with ones that have empty disks.
  const renewed = await goTests.run(t, 'TestGidAgain', { seed: 2, env: { PRINTS: '1' } });

  const eventsJson = readGzipped(renewed.recording);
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
  t.match(renewed.report, regex`TestGidAgain passed.*${raftNotClearedNote}`);
  t.match(
    eventsJson,
    /"group":"gid 101 \(no. 2\)","node":"n3","text":"the service takes a snapshot/,
    'a print is recorded with its group',
  );
  t.notOk(
    eventsJson.includes('"type":"Append"'),
    "a client's call to the service is not recorded as a message",
  );
  t.ok(eventsJson.includes('"Command":"kvraft.Op"'), 'of a command, only the type is recorded');
});

test('a panic is reported with its server and its group', async (t) => {
  const goTests = await buildShardedTestsOnce();

  // This Go test gives server 2 of the second group a nil map.
  const { judge, report } = await goTests.run(t, 'TestPanicInSecondGroup', { seed: 2 });

  // "Broken: The lab crashed … n3, server 2 in gid 101 it happened here …"
  t.match(report, /The lab crashed.* n3, server 2 in gid 101 it happened here/);
  t.equal(judge.header.group, 'gid 101');
});

test('a broken rule is reported with its group, also from the recording', async (t) => {
  const goTests = await buildShardedTestsOnce();
  // With this bug, a server loses its log when it restarts.
  const env = { BUG: 'forgets-log' };

  const { judge, recording, report } = await goTests.run(t, 'TestTwoGroups5A', { seed: 2, env });
  const replay = runWarmStress(t, [recording]);

  const heading = `Broken in ${judge.header.group}: ${stressChecks.entriesAreKept.wrong}`;
  t.ok(report.includes(heading), heading);
  t.ok(replay.says.includes(heading), '`stress` finds the same in the recording');
  t.equal(replay.code, 1);
});

test("if the course's network was changed, its test still runs, but no group is judged", async (t) => {
  // To learn who talks to whom, we hook into the line `rn.connections[endname] = servername`.
  // After this rename, that line is not found.
  const src = copyLab(t, 'services');
  const network = join(src, 'labrpc/labrpc.go');
  writeFileSync(network, readFileSync(network, 'utf8').replaceAll('servername', 'to'));
  const goTests = await buildGoTestsOnce('changed-network', join(src, 'shardkv'));

  const { report, judge } = await goTests.run(t, 'TestTwoGroups5A', { seed: 2 });

  // "TestTwoGroups5A passed … None of the 13 message rules could be checked … The judge did not
  // see any server start."
  t.match(report, regex`TestTwoGroups5A passed.*None of the 13 message rules.*${noServerStarted}`);
  t.equal(judge.messages, 0);
});
