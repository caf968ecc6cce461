// The screen of a lost attack has the values and the lines that its story is about.

import test from 'tape';
import { chapter as partitions } from '../../../chapters/06-partitions/teaching/chapter.ts';
import { chapter as preVote } from '../../../chapters/07-prevote/teaching/chapter.ts';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter as clients } from '../../../chapters/09-clients/teaching/chapter.ts';
import { chapter as database } from '../../../chapters/13-database/teaching/chapter.ts';
import { entriesStayOnDisk } from '../../../lib/checks/properties/persistence.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { screenAfter } from './screens.ts';
import { studentOf } from './student-of.ts';

async function screenOfAttack(chapter, number: number, { hint = 0, code = {} } = {}) {
  const student = await studentOf(chapter);
  const writes = (knows) => ({ ...student(knows), ...code });
  return (await screenAfter(chapter, writes, number - 1, { hint })).screen;
}

test('the drawing has the entry that is overwritten', async (t) => {
  t.match(await screenOfAttack(partitions, 1), /#3.*\n.*1:x=1.*\n.*2:x=2/);
});

test("an open hint leaves the student's own lines, and what they have done", async (t) => {
  t.match(
    await screenOfAttack(partitions, 2, { hint: 2 }),
    /│ +act.restartElectionTimer[^]*it sets/,
  );
  t.match(await screenOfAttack(clients, 2, { hint: 1 }), /execute\(me.machine[^]*it sets/);
});

test('a late reply is told, also if reads leave their round to the next heartbeat', async (t) => {
  const [condition, action] = (await studentOf(clients))(() => true)['read-by-index'];
  const lazy = action.replace('startRound(me, act);', '').replace('me.round', 'me.round + 1');
  for (const counts of ['true', 'reply.term <= me.currentTerm']) {
    const code = { 'read-by-index': [condition, lazy], 'note-round': [counts] };
    t.match(await screenOfAttack(clients, 5, { code }), /Attack 5: a reply to a round/);
  }
});

test('the mark on a node has a legend', async (t) => {
  const screen = await screenOfAttack(clients, 7);
  t.match(screen, /LEADER !/);
  t.match(screen, /! breaks a guarantee/);
});

test('a pre-candidate is drawn with its pre-votes', async (t) => {
  const code = { 'grant-pre-vote': ['false', ''] };
  t.match(await screenOfAttack(preVote, 1, { code }), /preVotesGranted \[A\]/);
});

test('the screen tells what a crash has prevented, and what it has left on disk', async (t) => {
  t.match(await screenOfAttack(persistence, 1), /RequestVoteReply,\s+and crashes before it writes/);
  t.match(await screenOfAttack(persistence, 4), /deleted 1:x=1[^]*B’s disk⟨.*log 1–4⟩/);
  t.match(await screenOfAttack(persistence, 5), /lost 1:x=1 in a crash[^]*A’s disk⟨/);
});

test('a node that cuts too much from its disk is told of a crash between two writes', async (t) => {
  const { init, step } = persistence.node;
  function cutAndWriteAgain(before, event) {
    const { state, effects } = step(before, event);
    const writes = [{ upTo: 0 }, { from: 1, entries: state.log.entriesFrom(1) }];
    return {
      state,
      effects: [...effects, ...writes.map((log) => ({ type: 'persist', fields: { log } }))],
    };
  }
  const run = new Run(
    { init, step: cutAndWriteAgain },
    { nodes: ['A', 'B', 'C'], properties: [entriesStayOnDisk] },
  );
  run.timeout('A');
  run.settle();
  t.match(JSON.stringify(run.violation), /crashes between two writes/);
  t.match(persistence.hints['truncate-conflict'][0], /crashes between two writes/);
});

test("the screen says which nodes run our rules, and that only one rule is the student's", async (t) => {
  const screen = await screenOfAttack(clients, 1);
  t.match(screen, /Attack 1: .* \(C runs our rules\)/);
  t.match(screen, /exercise\.ts:\d+ in \S+ \(all other rules are ours\)/);
});

test('a batch that is too small is told with the limits that the exercise declares', async (t) => {
  const code = { 'catch-up': ['reply.round === me.round', 'sendNext(me, reply.from, act)'] };
  t.match(await screenOfAttack(database, 2, { code }), /still\s+lacks.*`large`/s);
});

test("a lost session is told with the other client's write, in the step that erased it", async (t) => {
  const [action] = (await studentOf(clients))(() => true)['apply-committed'];
  const code = { 'apply-committed': [action.replace('...me.sessions,', '')] };
  const screen = (await screenOfAttack(clients, 1, { code })).replace(/\s+/g, ' ');
  t.match(screen, /Ben's x\+=c is executed.*overwritten her session.*sessions to \{Ben/);
});
