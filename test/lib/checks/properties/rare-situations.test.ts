// Some mistakes show only in rare situations, which the grader sets up with scripted "short runs".
// Each test plays one script with a faulty node (or a correct one that looks suspicious), and reads
// what one check (a graded property) reports. That shows that the situation really comes about.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { runActs } from '../../../../lib/search/shorten.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import { longTest } from '../../../tiers.ts';

/** A node from our collection of faulty ones, and the chapter that it is graded against. */
const bugNamed = (name) => bugs.find((bug) => bug.name === name);

/** The correct node of test/plain/figure-2.ts, with these `[old, new]` edits to its text. */
const editFigure2 = (...edits) => ({ chapter: 'figure-2', node: figure2With(...edits) });

/**
 * Plays the runs of a script until the node violates the check, and then replays that run from its
 * recorded acts. Returns the sentence about the violating step, or 'nothing' if every run passes.
 */
function findViolation({ chapter, node }, { script, check }) {
  const assignment = assignmentNamed(chapter);
  const checks = assignment.rubric.checks.filter(({ property }) => property.name === check);
  const properties = checks.map(({ property }) => property);
  const seed = 1;
  const plans = planRuns(assignment, seed).filter((plan) => plan.script.name === script);
  if (checks.length === 0) throw new Error(`${chapter} has no check named "${check}"`);
  if (plans.length === 0) throw new Error(`${chapter} has no script named "${script}"`);

  for (const plan of plans) {
    const { acts, broken } = playPlan(plan, node, assignment.rubric, { checks, maxThrows: 1 });
    if (broken.size === 0) continue;

    const { violation } = runActs({ node, nodes: plan.script.nodes(plan.seed), properties }, acts);
    return violation?.later.says ?? 'the replay has no violation';
  }
  return 'nothing';
}

test('a node that votes twice in a term is caught sending its second vote', (t) => {
  const check = 'A vote counts for one candidate';

  const inElection = findViolation(bugNamed('vote-not-stored'), { script: 'rivals', check });
  const inTransfer = findViolation(bugNamed('votes-again-in-a-transfer'), {
    script: 'rival-of-successor',
    check,
  });

  t.match(inElection, /votes for B in term 1/);
  t.match(inTransfer, /votes for B/);
  t.end();
});

longTest('a node that installs an old snapshot again is caught going back to it', (t) => {
  const violation = findViolation(bugNamed('installed-again'), {
    script: 'snapshot-again',
    check: 'An old snapshot changes nothing',
  });

  t.match(violation, /C goes back to the state of a snapshot/);
  t.end();
});

test('a voter that ignores its snapshot is caught voting for a candidate that is behind', (t) => {
  // The mistake shows only when the voter's whole log is in its snapshot.
  const violation = findViolation(bugNamed('empty-log-is-old'), {
    script: 'vote-after-snapshot',
    check: 'Only an up-to-date candidate gets a vote',
  });

  t.match(violation, /B votes for C/);
  t.end();
});

test('a follower that trusts leaderCommit too far is caught committing a stale entry', (t) => {
  const violation = findViolation(bugNamed('leader-commit-up-to-own-log'), {
    script: 'sent-too-far-back',
    check: 'Only entries that match the leader count',
  });

  t.match(violation, /C commits up to index/);
  t.end();
});

test('a follower that checks no heartbeat is caught accepting one that does not match', (t) => {
  // The original compares prevLogTerm for every AppendEntries, even one without entries.
  const acceptsAnyHeartbeat = editFigure2([
    'termAt(node, prevLogIndex) === prevLogTerm;',
    '(entries.length === 0 || termAt(node, prevLogIndex) === prevLogTerm);',
  ]);

  const violation = findViolation(acceptsAnyHeartbeat, {
    script: 'late-rejections',
    check: 'A heartbeat is checked like entries',
  });

  t.match(violation, /C accepts a heartbeat/);
  t.end();
});

test('a leader is caught stepping down when a heartbeat of its earlier term is rejected', (t) => {
  const violation = findViolation(bugNamed('deposed-by-any-rejection'), {
    script: 'late-heartbeats',
    check: 'A leader survives a late rejection',
  });

  t.match(violation, /A steps down when it receives B's rejection/);
  t.end();
});

const noEndlessRepeats = 'A leader does not repeat itself forever';

/** A leader that also runs this code after a successful reply. The original sends nothing then. */
function runAfterSuccess(code) {
  const lastLineOfSuccess = 'node.nextIndex = { ...node.nextIndex, [from]: match + 1 };';
  return editFigure2([lastLineOfSuccess, `${lastLineOfSuccess} ${code}`]);
}

const sendAgain = 'sendEntries(node, out, from);';
const findEndlessRepeats = (subject) =>
  findViolation(subject, { script: 'late-rejections', check: noEndlessRepeats });

longTest('a leader that sends again after a round trip that changed nothing is caught', (t) => {
  // The rule that is removed here keeps a leader from answering a repeated acknowledgment.
  const { chapter, node } = bugNamed('next-index-below-one');
  const answersOldAcknowledgments = { chapter, node: node.without('skip-old-acknowledgment') };
  const answersEverySuccess = runAfterSuccess(sendAgain);

  t.match(findEndlessRepeats(answersOldAcknowledgments), /neither node has changed/);
  t.match(findEndlessRepeats(answersEverySuccess), /neither node has changed/);
  t.end();
});

longTest('a leader whose state keeps changing is caught only after 30 useless round trips', (t) => {
  // With this counter, the leader's state is different after every round trip.
  const count = 'node.sent = (node.sent ?? 0) + 1;';
  const neverStops = runAfterSuccess(`${count} ${sendAgain}`);
  const stopsAtEveryEighth = runAfterSuccess(`${count} if (node.sent % 8 > 0) ${sendAgain}`);

  t.match(findEndlessRepeats(neverStops), /^30 round trips later/);
  t.equal(findEndlessRepeats(stopsAtEveryEighth), 'nothing', 'this one stops');
  t.end();
});

test('two replies to the same heartbeat do not count as a round trip that repeats', (t) => {
  // This leader is correct. Its heartbeats are empty, and it resends entries when it gets a reply.
  const correctVariant = variants.find(({ name }) => name === 'empty-heartbeats');

  const violation = findViolation(correctVariant, {
    script: 'rounds-of-three',
    check: noEndlessRepeats,
  });

  t.equal(violation, 'nothing');
  t.end();
});

test('a nextIndex below 1 is a violation only if the leader does not recover from it', (t) => {
  // The original reacts only to the rejection of its latest request. This reacts to every one.
  const heedEveryRejection = [
    'node.nextIndex[from] === prevLogIndex + 1 && prevLogIndex > known',
    'true',
  ];
  // The original goes back by one entry and retries at once. This goes to 0 or below, and waits.
  const goBelowOne = [
    '[from]: prevLogIndex };\n    sendEntries(node, out, from);',
    '[from]: Math.min(0, node.nextIndex[from] - 1) };',
  ];
  // A follower rejects the negative prevLogIndex that results, which lowers nextIndex further.
  const rejectNegativeIndex = ['const success = ', 'const success = prevLogIndex >= 0 && '];
  // This leader sends a prevLogIndex of at least 0, which a follower accepts, and so it recovers.
  const clampPrevLogIndex = [
    '(node.nextIndex[peer] ?? 1) - 1',
    'Math.max(0, node.nextIndex[peer] - 1)',
  ];
  const mistakes = [heedEveryRejection, goBelowOne, rejectNegativeIndex];
  const situation = { script: 'late-rejections', check: 'nextIndex is an index to send from' };

  const whenStuck = findViolation(editFigure2(...mistakes), situation);
  const whenRecovering = findViolation(editFigure2(...mistakes, clampPrevLogIndex), situation);

  t.match(whenStuck, /has been out of range for 10 round trips/);
  t.equal(whenRecovering, 'nothing');
  t.end();
});
