// Each chapter's raft.ts is the same Raft as its rules. `npm run lint` checks its types.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { command as init } from '../../apps/cli/init/init.ts';
import { listFilesRecursively } from '../../apps/website/markdown/files.ts';
import {
  raftDiffFile,
  hasSingleFileRaft,
  singleFileRaftPath,
  protocolFile,
} from '../../apps/website/markdown/links.ts';
import { chapters } from '../../chapters/chapters.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { findReplayMismatch } from '../../lib/chapter/replay.ts';
import { Run } from '../../lib/cluster/run.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { parseAndRunCommand as runCommand } from '../../lib/terminal/flags.ts';
import { gradeInProcess, gradeInSandbox } from '../apps/cli/in-process.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { withFrozenInputs, ownRuns } from '../support.ts';
import { isNightly } from '../tiers.ts';

const faults = {
  drop: 0.1,
  duplicate: 0.1,
  partitionEveryMs: 500,
  crashEveryMs: 700,
  crashWithin: 0.005,
  restartEveryMs: 300,
  requestEveryMs: 60,
};

/** The first line of code that a reader should see after following the link of a rule. */
const firstLineOf = {
  'adopt-newer-term': /function adoptNewerTerm/,
  'start-election': /function (onElectionTimeout|startElection)/,
  'restart-election-timer': /heardFrom = \[\]/,
  'request-votes': /act.broadcast/,
  'refuse-stale-candidate': /request.term < me.currentTerm.* reply\(false/,
  'grant-vote': /me.votedFor !== null/,
  'count-vote': /function onRequestVoteReply/,
  'become-leader': /function (hasWon|becomeLeader)/,
  'append-command': /function onClientRequest/,
  'send-heartbeats': /function onHeartbeatTimeout/,
  'refuse-stale-leader': /request.term < me.currentTerm\) (\{|return replyToLeader)/,
  'follow-leader': /me.role = 'follower'/,
  'check-consistency': /request.prevLogTerm/,
  'refuse-conflict': /if \(firstConflict/,
  'truncate-conflict': /conflict = firstConflict/,
  'append-entries': /<= me.log.lastIndex/,
  'learn-commit-index': /request.leaderCommit/,
  acknowledge: /replyToLeader\(me, request, true/,
  'note-contact': /including\(me.heardFrom/,
  'count-acknowledgment': /function onEntriesAccepted/,
  'skip-old-acknowledgment': /reply.lastIndex > reply.prevLogIndex/,
  'jump-back': /function onEntriesRejected/,
  'catch-up': /function catchUp/,
  'advance-commit-index': /function advanceCommitIndex/,
  'apply-committed': /function applyCommitted/,
  'step-down': /function checkQuorum/,
  'start-pre-vote': /function startPreVote/,
  'grant-pre-vote': /function onPreVote\(/,
  'count-pre-vote': /function onPreVoteReply/,
  'lose-contact': /function onContactTimeout/,
};

/** What a node did in each step of a seeded run, halfway through which all nodes restart. */
function randomSteps(node, nodes: string[], seed: number) {
  const steps: object[] = [];
  const step = (before, event) => {
    const { state, effects } = node.step(before, event);
    steps.push({ event, state, effects });
    return { state, effects };
  };
  const run = new Run({ init: node.init, step }, { nodes, seed, properties: [] });
  run.runFor(2000, faults);
  for (const type of ['crash', 'restart'] as const)
    for (const id of nodes) run.attempt({ type, node: id });
  run.runFor(2000, faults);
  return steps;
}

/** The arguments that grade this text as the solution of a chapter. */
function handIn(t, text: string, chapter: number): string[] {
  const folder = createEmptyFolder(t);
  writeFileSync(join(folder, 'raft.ts'), text);
  return [join(folder, 'raft.ts'), '--chapter', `${chapter}`, '--runs', join(folder, 'runs')];
}

for (const [index, chapter] of chapters.filter(({ name }) => hasSingleFileRaft(name)).entries()) {
  const file = singleFileRaftPath(chapter.name);
  const node = require(join(packageRoot, file)).default;
  const lines = readPackageFile(file).split('\n');
  const solution =
    readPackageFile(lessonFile(chapter.name))
      .split(/^## /m)
      .find((section) => section.startsWith('Solution: the code')) ?? '';

  test(`${file} replays the traces of its chapter`, (t) => {
    for (const trace of ownRuns(chapter))
      t.equal(findReplayMismatch(trace, withFrozenInputs(node)), undefined, trace.header.scenario);
    t.end();
  });

  test(`${file} agrees with the rules in random runs with restarts, also with one node`, (t) => {
    for (const nodes of ['A', 'AB', 'ABC', 'ABCDE']) {
      for (let seed = 1; seed <= (isNightly ? 50 : 3); seed++) {
        const expected = randomSteps(chapter.node, [...nodes], seed);
        t.ok(
          expected.length > 20 && sameContent(randomSteps(node, [...nodes], seed), expected),
          `${nodes}, seed ${seed}`,
        );
      }
    }
    t.end();
  });

  test(`${file} gets full marks`, async (t) => {
    const { text } = await gradeInProcess(...handIn(t, readPackageFile(file), index + 1));
    t.match(text, /\b(\d+) of \1 points: \d+ passed/);
  });

  test(`the protocol links each rule to its line in ${file}`, (t) => {
    const links = readPackageFile(protocolFile(chapter.name)).matchAll(
      /id="code-([\w-]+)".*\(raft\.ts#L(\d+)\)/g,
    );
    const linked = [...links].map(([, name, line]) => {
      const code = lines.slice(Number(line) - 1).find((each) => !/^ *(\/\/|\/?\*)/.test(each));
      t.match(code, firstLineOf[name], name);
      return name;
    });
    t.deepEqual(
      linked,
      chapter.node.rules.map(({ name }) => name),
    );
    t.end();
  });

  test(`the lesson warns of the solution, and then shows parts of ${file} in plain view`, (t) => {
    t.match(solution.split('```')[0], /gives away the exercise/);
    t.ok(solution.includes(`(../../${file})`));
    t.notOk(solution.includes('<details>'));
    const listings = [...solution.matchAll(/^```ts\n(.*?)^```/gms)].map(([, code]) => code);
    t.ok(listings.length >= 2);
    for (const part of listings.flatMap((code) => code.split('\n\n')))
      t.ok(readPackageFile(file).includes(part), part.split('\n')[0]);
    t.end();
  });

  if (index === 0) continue;
  test(`the lesson links to a diff that turns the file before into ${file}`, (t) => {
    t.ok(solution.includes(`(../../${raftDiffFile(chapter.name)})`));
    const patched = readPackageFile(singleFileRaftPath(chapters[index - 1].name)).split('\n');
    const hunks = readPackageFile(raftDiffFile(chapter.name)).matchAll(
      /^@@ -\d+,(\d+) \+(\d+).*\n((?:[ +-].*\n)+)/gm,
    );
    for (const [, length, start, body] of hunks)
      patched.splice(Number(start) - 1, Number(length), ...body.match(/(?<=^[ +]).*/gm));
    t.deepEqual(patched, lines);
    t.end();
  });
}

test('a submission cannot import a raft.ts', async (t) => {
  for (const from of ['../..', 'raft-notebook']) {
    const borrowed = `export { default } from '${from}/${singleFileRaftPath('03-voting')}';`;
    const { text } = await gradeInSandbox(...handIn(t, borrowed, 3));
    t.match(text, /raft\.ts\s+cannot\s+be\s+imported/);
    t.match(text, /\b0 of 30 points/);
  }
});

test("init copies no raft.ts but the capstone's blank", async (t) => {
  const folder = createEmptyFolder(t);
  await runCommand(init, [folder, '--from', 'https://example.com/raft.tgz']);
  t.deepEqual(
    listFilesRecursively(folder).filter((file) => /raft(\.ts|-diff)/.test(file)),
    ['capstone/raft.ts'],
  );
});
