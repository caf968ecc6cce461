// A proof leads to the faulty line of a lab. The bugs that our test lab lacks are planted in a copy of it.

import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatTerminalSummary } from '../../../../apps/cli/common/log-files.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { allFaults } from '../../../../apps/stress/faults.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { describeLabLines } from '../../../../apps/stress/report/format.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { runLabScenario } from '../../../../apps/stress/virtual/scenario-run.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import {
  replaceInFile,
  testLabFolder,
  recordingOf,
  sharedFolder,
  stressLab,
  readGzipped,
} from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';
import { stillActed } from '../../../phrases.ts';

const folder = sharedFolder('lines-');
const raft = join(folder, 'lab/src/raft');
cpSync(testLabFolder, join(folder, 'lab'), { recursive: true });
cpSync(join(packageRoot, 'test/apps/stress/tester'), join(folder, 'lab/src'), { recursive: true });

const plant = (file: string, at: string, becomes: string) =>
  replaceInFile(join(raft, file), at, becomes);

plant(
  'replication.go',
  '\t// This bug only shows',
  'if bug == "alias" { entries = rf.log[prev+1-rf.base:] }\n$&',
);
plant('replication.go', 'var reply AppendEntriesReply', '$&; if bug == "alias" { rf.GetState() }');
plant(
  'snapshot.go',
  '\trf.log, rf.base, rf.snapshot =',
  'if bug == "edge" { log[0].Term = rf.currentTerm }\n$&',
);
plant(
  'snapshot.go',
  '\t\trf.commit(args.Last',
  'if bug == "installed-edge" { rf.log[0].Term = args.Term }\n$&',
);
plant(
  'election.go',
  '\tlastTerm :=',
  'if bug == "clears-vote" && rf.role == follower {\nrf.votedFor = -1\n}\n$&',
);
// The wrapper of the course's skeleton.
plant('election.go', 'rf.peers[peer].Call("Raft.RequestVote", ', 'rf.sendRequestVote(peer, ');
plant(
  'election.go',
  'func (rf *Raft) becomeLeader',
  'func (rf *Raft) sendRequestVote(peer int, args *RequestVoteArgs, reply *RequestVoteReply) bool {\nreturn rf.peers[peer].Call("Raft.RequestVote", args, reply)\n}\n$&',
);

/** `raft.go:12`, for the first line with this code, or for one that many lines below. */
function lineOf(file: string, code: string, below = 0) {
  const lines = readFileSync(join(raft, file), 'utf8').split('\n');
  return `${file}:${lines.findIndex((line) => line.includes(code)) + 1 + below}`;
}

const sentEntries = `sent at ${lineOf('replication.go', '.Call(')} in sendEntries, from ${lineOf('replication.go', 'go rf.sendEntries')} in replicate`;
const acknowledged = `AppendEntries ran to its end at ${lineOf('replication.go', 'reply.Success = true', 1)}`;

let program: Promise<string> | undefined;

/** The first proof that has these words. A search must find the same one, without any lines. */
async function proofOf(t, bug: string, words: string) {
  mkdirSync(join(folder, 'build'), { recursive: true });
  program ??= buildLabScenario(findLab(raft), join(folder, 'build'));
  const scenario = { program: await program, title: 'lab' };
  process.env.BUG = bug;
  t.teardown(() => delete process.env.BUG);
  for (let seed = 1; seed <= 200; seed++) {
    const job = { scenario, plan: { seed, seconds: 15, nodes: 3, faults: allFaults } };
    const { finding } = (await runLabScenario(job)).judge;
    if (!finding) continue;
    const { judge } = await runLabScenario(job, undefined, join(folder, 'recording.jsonl.gz'));
    const summary = summarizeStressRun(judge, () => 'a lesson').slice(0, 1);
    const says = formatTerminalSummary({ summary }, 1000).replace(/\s+/g, ' ');
    if (!says.includes(words)) continue;
    t.deepEqual([judge.finding.rule, judge.finding.ms], [finding.rule, finding.ms]);
    t.notOk(finding.exhibits.some(([sent]) => sent.code));
    return says;
  }
  throw new Error(`no proof of ${bug} says: ${words}`);
}

const assumption = /assumes/;

function includes(t, says: string, ...parts: string[]) {
  for (const part of parts) t.ok(says.includes(part), `${part} is in: ${says}`);
}

test('a lost entry leads to the senders, the returns, and the cut', skipUnlessNewGo, async (t) => {
  const says = await proofOf(
    t,
    'truncates-on-late-append',
    "refuses although the request's term is current",
  );
  const refused = `left by the return at ${lineOf('replication.go', 'ConflictIndex = rf.last', 1)}`;
  const cut = `at ${lineOf('raft.go', 'rf.log = rf.log[:')} in truncateAfter, from ${lineOf('replication.go', 'truncateAfter(prev)')} in AppendEntries`;
  includes(t, says, sentEntries, acknowledged, refused, 'cuts rf.log from length', cut);
  for (const words of [/snapshot|changed/, assumption]) t.doesNotMatch(says, words);
});

test('a second vote leads to the line that cleared the first', skipUnlessNewGo, async (t) => {
  const says = await proofOf(t, 'clears-vote', 'voted twice');
  const cleared = `changes its vote at ${lineOf('election.go', 'rf.votedFor = -1')} in RequestVote`;
  const asked = `sent at ${lineOf('election.go', 'rf.sendRequestVote(')} in startElection`;
  includes(t, says, cleared, asked);
});

test('a request that changed leads to its slice, and not to terms', skipUnlessNewGo, async (t) => {
  const says = await proofOf(t, 'alias', 'Only a leader sends entries');
  const remedy = `Copy the entries at ${lineOf('replication.go', 'entries = rf.log[')}`;
  includes(t, says, 'Broken: A request changed after it was made', 'had changed from term', remedy);
  for (const words of [/a lesson/, stillActed]) t.doesNotMatch(says, words);
});

test(
  'a wrong term at the edge of a snapshot leads to that snapshot',
  skipUnlessNewGo,
  async (t) => {
    const taken = await proofOf(t, 'edge', 'has called Snapshot');
    includes(
      t,
      taken,
      `Snapshot ran to its end at ${lineOf('snapshot.go', 'rf.compact(index', 2)}`,
    );
    t.match(
      taken,
      /Entry (\d+) is the last entry in a snapshot.*called Snapshot\(\1\).*is wrong for entry \1/,
    );
    const installed = await proofOf(t, 'installed-edge', "reported that entry's term as");
    const end = lineOf('snapshot.go', 'rf.commit(args.Last', 2);
    includes(
      t,
      installed,
      'this snapshot ends with entry',
      `InstallSnapshot ran to its end at ${end}`,
    );
  },
);

test(
  'a log that is not applied again is reported with an assumption',
  skipUnlessNewGo,
  async (t) => {
    const says = await proofOf(t, 'keepapplied', 'After a restart');
    includes(t, says, "replays Raft's log by itself");
    t.match(says, assumption);
    t.doesNotMatch(
      await proofOf(t, 'asyncapply', 'Send each entry on applyCh exactly once'),
      assumption,
    );
  },
);

test("the course's tests and the page have the lines, too", skipUnlessNewGo, async (t) => {
  const flags = '--tests Restarts --seed 1 --runs 10';
  const { says, cwd } = await stressLab(t, raft, flags, { BUG: 'truncates-on-late-append' });
  const page = readFileSync(join(cwd, 'out/moment.html'), 'utf8');
  for (const text of [says, page]) includes(t, text, sentEntries, acknowledged, 'cuts rf.log');
});

test('in real time, messages and snapshots have their lines', skipUnlessNewGo, async (t) => {
  const run = await stressLab(t, raft, '--real-time --faults none --nodes 3 --seconds 3');
  const events = readGzipped(recordingOf(run));
  const places = events.split('\n').map((line) => describeLabLines(JSON.parse(line || '{}').code));
  const sent = `sent at ${lineOf('replication.go', '.Call(')} in sendEntries`;
  includes(t, [...new Set(places)].join(), sent, acknowledged, 'Snapshot ran to its end');
});
