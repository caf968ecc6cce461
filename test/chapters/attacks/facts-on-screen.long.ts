// When a student's rule loses an attack, `watch` shows a story, a drawing of the nodes, and the
// student's code. These tests check that the screen has the values and lines that the story is
// about, in chapters 6 to 13. The mistakes are those of the simulated students in students/, unless
// a test gives its own.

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

/**
 * Draws the screen of a student who has repaired the attacks before this one, counting from 1.
 * `hint` is the number of the open hint. `code` replaces what the student writes for some rules:
 * it has a piece of code for each todo of the rule.
 */
async function drawLostAttack(chapter, { attack, hint = 0, code = {} }) {
  const student = await studentOf(chapter);
  const studentWithCode = (knows) => ({ ...student(knows), ...code });
  const { screen } = await screenAfter(chapter, studentWithCode, attack - 1, { hint });
  return screen;
}

/** The code for each todo of a rule, from a student who has made every repair. */
async function loadCorrectCode(chapter, rule) {
  const student = await studentOf(chapter);
  return student(() => true)[rule];
}

test('if a committed entry is overwritten, the drawing has both it and its replacement', async (t) => {
  const screen = await drawLostAttack(partitions, { attack: 1 });

  //   after step 46  term  #1       #2       #3     …
  // ▶ A  LEADER      3    [ 1:no-op !1:w=1    1:x=1  …
  //   B  follower    4    [ 1:no-op] 2:no-op  2:x=2  …
  t.match(screen, /#3.*\n.*1:x=1.*\n.*2:x=2/);
});

test("with a hint open, the screen still has the student's code and what it did", async (t) => {
  const becomeLeader = await drawLostAttack(partitions, { attack: 2, hint: 2 });
  const applyCommitted = await drawLostAttack(clients, { attack: 2, hint: 1 });

  // "70 │   act.restartElectionTimer();", and below it "it sets role to leader, …"
  t.match(becomeLeader, /│ +act.restartElectionTimer[^]*it sets/);
  // "… = execute(me.machine, command.command);", and below it "it sets lastApplied to 4, …"
  t.match(applyCommitted, /execute\(me.machine[^]*it sets/);
});

test('counting an old reply loses its attack, even if reads wait for the next heartbeat', async (t) => {
  // The correct rule starts a round of heartbeats for a read. This one waits for the next round.
  const [condition, action] = await loadCorrectCode(clients, 'read-by-index');
  const lazyAction = action.replace('startRound(me, act);', '').replace('me.round', 'me.round + 1');
  // Both count a reply from an earlier term. The correct one is `reply.term === me.currentTerm`.
  const wrongConditions = ['true', 'reply.term <= me.currentTerm'];

  for (const wrongCondition of wrongConditions) {
    const code = { 'read-by-index': [condition, lazyAction], 'note-round': [wrongCondition] };

    const screen = await drawLostAttack(clients, { attack: 5, code });

    t.match(screen, /Attack 5: a reply to a round of an earlier term/);
  }
});

test('if the drawing marks a node with "!", its legend explains the mark', async (t) => {
  const screen = await drawLostAttack(clients, { attack: 7 });

  t.match(screen, /LEADER !/);
  t.match(screen, /! breaks a guarantee/);
});

test('a pre-candidate is drawn with its pre-votes', async (t) => {
  // Nobody grants a pre-vote, so A has only its own.
  const code = { 'grant-pre-vote': ['false', ''] };

  const screen = await drawLostAttack(preVote, { attack: 1, code });

  t.match(screen, /preVotesGranted \[A\]/);
});

test('the screen says which write a crash has prevented', async (t) => {
  const screen = await drawLostAttack(persistence, { attack: 1 });

  // "sends RequestVoteReply, and crashes before it writes to disk: votedFor A"
  t.match(screen, /RequestVoteReply,\s+and crashes before it writes/);
});

test("if a change to a log is not written, the drawing has the entry and the node's disk", async (t) => {
  const unwrittenDeletion = await drawLostAttack(persistence, { attack: 4 });
  const unwrittenEntry = await drawLostAttack(persistence, { attack: 5 });

  // "deleted 1:x=1", and below the nodes "B’s disk⟨term 2, not voted, log 1–4⟩"
  t.match(unwrittenDeletion, /deleted 1:x=1[^]*B’s disk⟨.*log 1–4⟩/);
  // "lost 1:x=1 in a crash", and below the nodes "A’s disk⟨term 2, voted C, log 1–2⟩"
  t.match(unwrittenEntry, /lost 1:x=1 in a crash[^]*A’s disk⟨/);
});

/** A correct step, after which the node erases its log on disk, and then writes all of it again. */
function stepAndRewriteLog(before, event) {
  const { state, effects } = persistence.node.step(before, event);
  const logChanges = [{ upTo: 0 }, { from: 1, entries: state.log.entriesFrom(1) }];
  const writes = logChanges.map((log) => ({ type: 'persist', fields: { log } }));
  return { state, effects: [...effects, ...writes] };
}

test('a node that erases and rewrites its log is warned of a crash between two writes', async (t) => {
  const node = { init: persistence.node.init, step: stepAndRewriteLog };
  const run = new Run(node, { nodes: ['A', 'B', 'C'], properties: [entriesStayOnDisk] });
  const [firstHint] = persistence.hints['truncate-conflict'];

  run.timeout('A');
  run.settle();

  t.match(JSON.stringify(run.violation), /crashes between two writes/);
  t.match(firstHint, /crashes between two writes/, 'the hint uses the same words');
});

test("the screen says which nodes run our rules, and that only one rule is the student's", async (t) => {
  const screen = await drawLostAttack(clients, { attack: 1 });

  // "Attack 1: a command that is in the log twice (C runs our rules)"
  t.match(screen, /Attack 1: .* \(C runs our rules\)/);
  // "exercise.ts:30 in executeOnce (all other rules are ours)"
  t.match(screen, /exercise\.ts:\d+ in \S+ \(all other rules are ours\)/);
});

test('if a leader sends too few entries at once, the story points to the limits `large`', async (t) => {
  // The correct action also passes `large` to sendNext.
  const code = { 'catch-up': ['reply.round === me.round', 'sendNext(me, reply.from, act)'] };

  const screen = await drawLostAttack(database, { attack: 2, code });

  // "B still lacks 4 of them. … sends only a few entries, unless its `limits` are `large`."
  t.match(screen, /still\s+lacks.*`large`/s);
});

test("if one client's write erases another's session, the screen shows that write", async (t) => {
  // Without the spread, storing one session drops all others.
  const [action] = await loadCorrectCode(clients, 'apply-committed');
  const code = { 'apply-committed': [action.replace('...me.sessions,', '')] };

  const screen = await drawLostAttack(clients, { attack: 1, code });

  // "Ben's x+=c is executed, and then she sends x+=b again. Your A has overwritten her session …
  // it sets … sessions to {Ben {sequence 1, result abc}}"
  const unwrapped = screen.replace(/\s+/g, ' ');
  t.match(unwrapped, /Ben's x\+=c is executed.*overwritten her session.*sessions to \{Ben/);
});
