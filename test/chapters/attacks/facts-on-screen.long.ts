// When a student's rule loses an attack, `watch` shows a story, a drawing of the nodes, and the
// student's code. These tests check that the screen has the values and lines that the story is
// about, in chapters 3 to 13. The mistakes are those of the simulated students in students/, unless
// a test gives its own.

import test from 'tape';
import { buildSolvedAnswer } from '../../../apps/cli/watch/solved.ts';
import { chapter as voting } from '../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../chapters/04-replication/teaching/chapter.ts';
import { chapter as backoff } from '../../../chapters/05-conflict-backoff/teaching/chapter.ts';
import { chapter as partitions } from '../../../chapters/06-partitions/teaching/chapter.ts';
import { chapter as preVote } from '../../../chapters/07-prevote/teaching/chapter.ts';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter as clients } from '../../../chapters/09-clients/teaching/chapter.ts';
import { chapter as database } from '../../../chapters/13-database/teaching/chapter.ts';
import { entriesStayOnDisk } from '../../../lib/checks/properties/persistence.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { screenAt } from './screens.ts';
import { studentOf } from './student-of.ts';
import { failsUntilFixed, onlyDelays, otherRulesAreOurs, regex } from '../../phrases.ts';

const drawLostAttack = async (chapter, options) => (await screenAt(chapter, options)).screen;

const drawAsOneLine = async (chapter, options) =>
  (await drawLostAttack(chapter, options)).replace(/\s+/g, ' ');

/** The code for each todo of a rule, from a student who has made every repair. */
async function loadCorrectCode(chapter, rule) {
  const student = await studentOf(chapter);
  return student(() => true)[rule];
}

const firstConflict = 'me.log.firstConflict(append.prevLogIndex + 1, append.entries)';

/** Off by one: it cuts the log after the first conflicting entry, instead of before it. */
const keepsConflict = {
  'truncate-conflict': [
    `${firstConflict} !== undefined`,
    `const kept = ${firstConflict};\n    me.log = me.log.upTo(kept)`,
  ],
};

test('the faulty code stays on the screen with every hint', async (t) => {
  for (const hint of [1, 2, 3]) {
    const truncation = await drawAsOneLine(backoff, { attack: 1, code: keepsConflict, hint });
    const rejection = await drawAsOneLine(backoff, { attack: 2, hint });

    // "51 │ me.log = me.log.upTo(kept); … Hint 1 of 3 for truncate-conflict."
    t.match(truncation, /upTo\(kept\).*Hint/);
    // "61 │ ? append.prevLogIndex … 63 │ return { conflictTerm, … Hint 1 of 3"
    t.match(rejection, /│ \? append\.prevLogIndex.*│ return .*Hint/);
  }
});

test("if a rule fails even in the ordinary case, the title says so instead of the attack's name", async (t) => {
  const needsEveryVote = { 'become-leader': ['me.peers.length + 1'] };

  const truncation = await drawAsOneLine(backoff, { attack: 1, code: keepsConflict });
  const election = await drawAsOneLine(voting, { attack: 6, code: needsEveryVote });

  // "… fails at its basic job (A and C run our rules) … The logs first differ at index 2"
  t.match(truncation, /Attack 1: truncate-conflict fails at its basic job.*differ at index 2/);
  t.match(
    election,
    /Attack 6: become-leader fails at its basic job \(B and D run our rules\) Three of the four/,
  );
});

test('if a leader backs off too slowly, the drawing has the nextIndex of the story', async (t) => {
  const screen = await drawAsOneLine(backoff, { attack: 2 });

  // The story has "so A tries index 9 next", and B's row in the drawing ends in "A’s nextIndex 9".
  t.match(screen, regex`index 9 next.*${onlyDelays}.*${failsUntilFixed}.*A’s nextIndex 9`);
});

test('if two logs diverge within a term, the story says so before the rejection', async (t) => {
  const screen = await drawAsOneLine(backoff, { attack: 5 });

  // "A has entries of that term, too, but only 4. B rejects a heartbeat"
  t.match(screen, /A has entries of that term, too.*B rejects/);
});

test("if a leader miscounts the copies of an entry, the drawing has the leader's matchIndex", async (t) => {
  // Attack 5 is on the rule count-acknowledgment, and attack 7 on advance-commit-index.
  for (const attack of [5, 7]) {
    const screen = await drawAsOneLine(replication, { attack });

    // "B follower 1 1:x=1 1:x=2 A’s matchIndex 1"
    t.match(screen, /A’s matchIndex \d/);
  }
});

test('the legend of a drawing explains "!" and the brackets around entries', async (t) => {
  const withContradiction = await drawAsOneLine(replication, { attack: 1 });
  const withMarkedNode = await drawAsOneLine(clients, { attack: 7 });
  const withCommittedEntries = await drawAsOneLine(replication, { attack: 8 });

  t.match(withContradiction, /!contradiction/);
  t.match(withMarkedNode, /LEADER !/);
  t.match(withMarkedNode, /! breaks a guarantee/);
  // "Attack 8: a leaderCommit beyond the end of the log … #4 #5 [known committed]"
  t.match(withCommittedEntries, /beyond the end of the log.*\[known committed\]/);
});

test('the screen of a solved chapter lists each survived attack in its own row', (t) => {
  const attacks = replication.attacks.map(({ name, rule }) => ({ name, rule, status: 'survived' }));
  const report = { tests: [], submission: 'chapters/04-replication/exercise.ts' };

  const { problem } = buildSolvedAnswer({
    chapter: replication,
    next: backoff,
    isBugHunt: false,
    attacks,
    report,
  });

  const bulletRows = problem.facts.filter((fact) => fact.startsWith('•'));
  t.equal(bulletRows.length, attacks.length);
  t.end();
});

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
  t.match(screen, regex`exercise\.ts:\d+ in \S+ \(${otherRulesAreOurs}\)`);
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

  const screen = await drawAsOneLine(clients, { attack: 1, code });

  // "Ben's x+=c is executed, and then she sends x+=b again. Your A has overwritten her session …
  // it sets … sessions to {Ben {sequence 1, result abc}}"
  t.match(screen, /Ben's x\+=c is executed.*overwritten her session.*sessions to \{Ben/);
});
