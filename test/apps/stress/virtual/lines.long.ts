// When `stress` finds a broken rule in a lab (a student's Raft in Go), its proof must name the
// lines of Go that are to blame. These tests use our test lab, in which the environment variable
// BUG switches one bug on.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatTerminalSummary } from '../../../../apps/cli/common/log-files.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { stillActed } from '../../../phrases.ts';
import { isNightly } from '../../../tiers.ts';
import { scratchFolder, stressLab, testLabFolder } from '../command.ts';
import { runScenario, sharedLab } from '../labs.ts';
import { test } from './new-go.ts';

const raft = join(testLabFolder, 'src/raft');

/** Returns a place such as `raft.go:12`: the first line with this code, or a line below it. */
function findLine(file: string, code: string, { below = 0 } = {}) {
  const lines = readFileSync(join(raft, file), 'utf8').split('\n');
  const lineNumber = lines.findIndex((line) => line.includes(code)) + 1;
  return `${file}:${lineNumber + below}`;
}

// What a report says about an AppendEntries request, and about a reply that accepts it. A handler
// that "ran to its end" is cited at its closing brace.
const callLine = findLine('replication.go', '.Call(');
const goLine = findLine('replication.go', 'go rf.sendEntries');
const closingBrace = findLine('replication.go', 'reply.Success = true', { below: 1 });
const entriesSent = `sent at ${callLine} in sendEntries, from ${goLine} in replicate`;
const entriesAccepted = `AppendEntries ran to its end at ${closingBrace}`;

/** Matches a caveat such as "This result assumes that the service keeps only snapshots …". */
const assumption = /assumes/;

/**
 * Tries seeds until the bug leads to a proof that contains `phrase`, and returns the proof's text.
 * With Go 1.26, `witnessSeed` is the first such seed, so only the nightly tier tries earlier ones.
 * As in `stress`, a seed runs first without a recording, and only a failing one runs again with it.
 * This also asserts that both runs fail alike, and that only the recorded run collects lines.
 */
async function findProof(t, { bug, phrase, witnessSeed = 1 }) {
  const recording = join(scratchFolder(t), 'recording.jsonl.gz');

  for (let seed = isNightly ? 1 : witnessSeed; seed <= 200; seed++) {
    const plan = { seed, nodes: 3 };
    const unrecorded = (await runScenario(plan, { BUG: bug })).finding;
    if (!unrecorded) continue;

    const judge = await runScenario(plan, { BUG: bug }, recording);
    // The first section is the proof. Any link to a lesson in it reads "a lesson".
    const summary = summarizeStressRun(judge, () => 'a lesson').slice(0, 1);
    const proof = formatTerminalSummary({ summary }, 1000).replace(/\s+/g, ' ');
    if (!proof.includes(phrase)) continue;

    t.deepEqual(
      [judge.finding.rule, judge.finding.ms],
      [unrecorded.rule, unrecorded.ms],
      'both runs break the same rule at the same time',
    );
    t.notOk(
      unrecorded.exhibits.some(([message]) => message.code),
      'without a recording, the cited messages have no lines of code',
    );
    return proof;
  }
  throw new Error(`no proof of ${bug} says: ${phrase}`);
}

function assertIncludes(t, text: string, phrases: string[]) {
  for (const phrase of phrases) t.ok(text.includes(phrase), `${phrase} is in: ${text}`);
}

test('the proof of a lost entry names the lines that sent, answered, and cut the log', async (t) => {
  const refusal = findLine('replication.go', 'ConflictIndex = rf.last', { below: 1 });
  const cut = findLine('raft.go', 'rf.log = rf.log[:');
  const callerOfCut = findLine('replication.go', 'truncateAfter(prev)');

  const proof = await findProof(t, {
    bug: 'truncates-on-late-append',
    witnessSeed: 2,
    phrase: "refuses although the request's term is current",
  });

  assertIncludes(t, proof, [
    entriesSent,
    entriesAccepted,
    `left by the return at ${refusal}`,
    'cuts rf.log from length',
    `at ${cut} in truncateAfter, from ${callerOfCut} in AppendEntries`,
  ]);
  t.doesNotMatch(proof, /snapshot|changed/, 'it blames no snapshot and no changed request');
  t.doesNotMatch(proof, assumption);
});

test('the proof of a second vote names the line that cleared the first', async (t) => {
  const proof = await findProof(t, { bug: 'clears-vote', phrase: 'voted twice' });

  assertIncludes(t, proof, [
    `changes its vote at ${findLine('election.go', 'rf.votedFor = -1')} in RequestVote`,
    // This is the caller of the wrapper, which tells more than the wrapper's own line.
    `sent at ${findLine('election.go', 'rf.sendRequestVote(')} in startElection`,
  ]);
});

test("a request that shares the log's memory is blamed on that slice, not on a stale leader", async (t) => {
  const proof = await findProof(t, { bug: 'alias', phrase: 'Only a leader sends entries' });

  assertIncludes(t, proof, [
    'Broken: A request changed after it was made',
    'had changed from term',
    `Copy the entries at ${findLine('replication.go', 'entries = rf.log[')}`,
  ]);
  t.doesNotMatch(proof, /a lesson/, 'the bug is about Go, so it links to no lesson on Raft');
  // The wrong diagnosis would be "… still acted as the leader of term …".
  t.doesNotMatch(proof, stillActed);
});

test("a wrong term for a snapshot's last entry is traced to the call of Snapshot", async (t) => {
  const endOfSnapshot = findLine('snapshot.go', 'rf.compact(index', { below: 2 });

  const proof = await findProof(t, { bug: 'edge', phrase: 'has called Snapshot' });

  assertIncludes(t, proof, [`Snapshot ran to its end at ${endOfSnapshot}`]);
  // "Entry 6 is the last entry in a snapshot on n3. … its service has called Snapshot(6), …
  // term 5 is wrong for entry 6"
  t.match(
    proof,
    /Entry (\d+) is the last entry in a snapshot.*called Snapshot\(\1\).*is wrong for entry \1/,
  );
});

test("a wrong term for an installed snapshot's last entry is traced to InstallSnapshot", async (t) => {
  const endOfHandler = findLine('snapshot.go', 'rf.commit(args.Last', { below: 2 });

  const proof = await findProof(t, {
    bug: 'installed-edge',
    witnessSeed: 33,
    phrase: "reported that entry's term as",
  });

  assertIncludes(t, proof, [
    'this snapshot ends with entry',
    `InstallSnapshot ran to its end at ${endOfHandler}`,
  ]);
});

test('a log that is not applied again after a restart is reported with an assumption', async (t) => {
  // With this bug, lastApplied survives a restart. That would be fine for some services.
  const proof = await findProof(t, { bug: 'keepapplied', phrase: 'After a restart' });

  assertIncludes(t, proof, ["replays Raft's log by itself"]);
  t.match(proof, assumption);
});

test('entries that are applied out of order are reported without an assumption', async (t) => {
  // With this bug, each entry is sent to applyCh by a goroutine of its own.
  const proof = await findProof(t, {
    bug: 'asyncapply',
    phrase: 'Send each entry on applyCh exactly once',
  });

  t.doesNotMatch(proof, assumption);
});

test("with the course's tests, both the terminal and the page name the lines", async (t) => {
  const lab = await sharedLab('raft', 'raft');
  const flags = '--tests Restarts --seed 1';

  const { says, cwd } = await stressLab(t, lab, flags, { BUG: 'truncates-on-late-append' });

  const page = readFileSync(join(cwd, 'out/moment.html'), 'utf8');
  const phrases = [entriesSent, entriesAccepted, 'cuts rf.log'];
  assertIncludes(t, says, phrases);
  assertIncludes(t, page, phrases);
});
