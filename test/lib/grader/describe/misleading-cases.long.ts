// The first symptom of some mistakes points away from their cause. Each test plants such a mistake
// in a correct node, and checks that the grader's explanation points to the real cause.

import test from 'tape';
import { layOutSteps } from '../../../../lib/grader/render/steps.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { appliesAtOnce } from '../../../../chapters/04-replication/teaching/rubric.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { describeUnchargedFailure } from '../../../../lib/grader/describe/sentences.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';
import { explainExercise, explainWitness } from '../witness.ts';

const voting = assignmentNamed('03-voting');

/** Writes a correct exercise for chapter 3, with other code for the todos of some rules. */
const writeVotingExercise = (codeByRule = {}) =>
  writeExercise(voting, { ...student(() => true), ...codeByRule });

/** Grades an exercise with all runs and attacks. `notes` has the notes on all tests. */
async function gradeVotingExercise(text: string) {
  const submitted = buildSubmittedFromText(voting, text);
  const job = { kind: 'runs', chapter: voting.name, seed: 1, submitted, skipsSandbox: true };
  const { results } = await judgeJob(job);

  const { verdict, details, problem } = results.find(({ isMain }) => isMain);
  const attacks = results.flatMap((result) => result.attacks ?? []);
  const notes = results.flatMap((result) => result.notes ?? []).join('\n');
  return { text: `${verdict}\n${details}`, problem, attacks, notes };
}

/** Explains the failure of a node for chapter 3 that has this `step` function. */
const explainVotingStep = (step, run: string) =>
  explainWitness(voting, { init: voting.node.init, step }, run);

/** The correct action of the rule grant-vote. */
const grantVote = `act.restartElectionTimer(); me.votedFor = request.from;
  act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true })`;

test('a vote that carries an old term is called a wrong reply, not a vote in that term', (t) => {
  // A granted vote carries the term that the voter had before it adopted the candidate's.
  function stepWithOldTerm(before, event) {
    const { state, effects } = voting.node.step(before, event);
    const backdate = (effect) =>
      effect.message?.voteGranted
        ? { ...effect, message: { ...effect.message, term: before.currentTerm } }
        : effect;
    return { state, effects: effects.map(backdate) };
  }

  const { text } = explainVotingStep(stepWithOldTerm, 'recovery 0');

  // The first line is "In step 3, B is in term 1, but B replies to A with term 0."
  t.match(text, /^.*\nThat breaks "A reply tells the current term"/);
  // "… A votes for B in term 2, with a RequestVoteReply that carries term 1."
  t.match(text, /with a RequestVoteReply that carries term \d/);
  t.end();
});

test('a throw is shown with the message that led to it, even if a timer comes between', (t) => {
  // A RequestVoteReply leads to a HeartbeatTimeout, too, because it makes the node a leader.
  for (const throwsAt of ['RequestVoteReply', 'HeartbeatTimeout']) {
    function step(state, event) {
      if (event.type === throwsAt) throw new Error('oops');
      return voting.node.step(state, event);
    }

    const { text, problem } = explainVotingStep(step, 'majority-elects 0');

    t.match(text, /RequestVoteReply from/, throwsAt);
    t.match(layOutSteps(problem.steps, 80).join('\n'), /RequestVoteReply from/, throwsAt);
  }
  t.end();
});

test('a votedFor that is left from an older term is blamed on its rule, not on a timer', async (t) => {
  // adopt-newer-term doesn't clear votedFor, and grant-vote goes by a field of its own instead. So
  // the node seems to have voted in the new term without resetting its election timer.
  const condition = "me.role === 'follower' && me.votedIn !== request.term";
  const action = `me.votedIn = request.term; ${grantVote}`;
  const exercise = writeVotingExercise({
    'adopt-newer-term': [''],
    'grant-vote': [condition, action],
  });

  const { text, problem, notes } = await gradeVotingExercise(exercise);

  t.deepEqual(problem.rules, ['adopt-newer-term']);
  // "In step 5, B has votedFor B in term 2."
  t.match(text, /step \d+, . has votedFor . in term/);
  // These would come from the check "A voter resets its election timer".
  t.doesNotMatch(notes + text, /does not reset|A voter resets/);
});

test('a vote that is kept in a global variable gets a warning in every explanation', async (t) => {
  const condition = '!voted';
  const action = `voted = true; ${grantVote}`;
  const exercise = writeVotingExercise({ 'grant-vote': [condition, action] });

  const { text, problem, attacks } = await gradeVotingExercise(`let voted = false;\n${exercise}`);

  const lostAttack = attacks.find((attack) => attack.problem);
  // "The variable voted (line 1) is shared by all nodes and all runs. Keep each node's state in
  // `me` instead."
  for (const shown of [text, problem.facts.join(), lostAttack.problem.facts.join()]) {
    t.match(shown, /voted \(line 1\).*Keep each node's state in `me`/);
  }
});

test('if an early return in an action drops a vote, the facts have the field it tests', async (t) => {
  // The correct action of count-vote only adds to votesGranted. This one skips voters that it has
  // seen, but never clears `seen`, so it drops their votes in later elections.
  const actionWithGuard = `me.seen ??= [];
    if (me.seen.includes(reply.from)) return;
    me.seen = [...me.seen, reply.from];
    me.votesGranted = [...me.votesGranted, reply.from];`;
  const exercise = writeVotingExercise().replace(
    /me\.votesGranted = .*reply\.from.*/,
    actionWithGuard,
  );

  const { problem } = await explainExercise(voting, exercise, 'even-split 0');

  const facts = problem.facts.join('\n');
  // "the rule sees D with currentTerm 7, votesGranted [D, C], seen [B, C]"
  t.match(facts, /the rule sees .*seen /);
  t.match(facts, /afterward, votesGranted is still/);
});

test('a leader that is stuck behind entries of an older term is told just that', (t) => {
  // The correct rule commits older entries along with one of the leader's own term. This one does
  // nothing if the first uncommitted entry is older, so a new command would not help either.
  const chapter = assignmentNamed('06-partitions');
  const node = chapter.node.edited('advance-commit-index', (rule) => ({
    ...rule,
    then(me, ...rest) {
      if (me.log.termAt(me.commitIndex + 1) === me.currentTerm) rule.then(me, ...rest);
    },
  }));

  const { text } = explainWitness(chapter, node, 'inherited-entries');

  t.match(text, /A new leader does not commit the entries that it inherits\./);
  t.end();
});

test("a note on a harmless difference says what our lesson does, not just a check's name", (t) => {
  const failure = { harm: appliesAtOnce.harm, check: appliesAtOnce, violation: { paper: '§5.3' } };

  const note = describeUnchargedFailure(failure);

  t.match(note, /apply-committed finishes all of its work in one step/);
  t.end();
});

test('a command that is in every log is said to be unapplied, and not to be missing', (t) => {
  // A follower's commitIndex stays 0, instead of following the leader's.
  const node = figure2With(['Math.max(node.commitIndex, committed)', '0']);

  const { text } = explainWitness(assignmentNamed('figure-2'), node, 'replicates');

  t.match(text, /A node never applies a command\./);
  t.end();
});
