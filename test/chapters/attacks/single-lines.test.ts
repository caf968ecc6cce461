// A solution with one wrong line must lose an attack. Lines that no attack can test, because a
// mistake in them is harmless, come already written in the exercise.

import test from 'tape';
import { readMergedSolution } from '../../../apps/generate/exercises/exercises.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { loadExercise, withEdits } from '../../bugs/edited.ts';
import { chapterNamed } from '../../support.ts';
import { storyOf } from './check-attacks.ts';
import { longTest } from '../../tiers.ts';

const restartTimer = 'act.restartElectionTimer();';
const broadcastPrepare = "act.broadcast({ type: 'Prepare'";

/**
 * `edit` replaces the first occurrence of a text in our solution, for which `$&` stands. `cost` is
 * how the grader must classify the loss, and `story` is a phrase that the student must read.
 */
const mistakes = [
  {
    chapterName: '06-partitions',
    rule: 'become-leader',
    mistake: 'a new leader does not restart its election timer',
    edit: [restartTimer, ''],
    cost: 'only slower',
    story: /steps down before any follower has had time to reply/,
  },
  {
    chapterName: '09-clients',
    rule: 'apply-committed',
    mistake: "a retry of a client's latest command is ignored",
    edit: ['session.sequence > sequence', 'session.sequence >= sequence'],
    cost: 'only slower',
    story: /Your A answers neither/,
  },
  {
    chapterName: '10-snapshots',
    rule: 'discard-log',
    mistake: 'a log is kept if its entry has a later term than the snapshot',
    edit: [
      'me.log.termAt(install.lastIncludedIndex) !==',
      '(me.log.termAt(install.lastIncludedIndex) ?? 0) <',
    ],
    cost: 'harmful',
    // "E's snapshot, which ends in term 2. Your C keeps [y=11] from term 3 after it."
    story: /ends in term 2.*\[y=11\] from term 3/,
  },
  {
    chapterName: '12-paxos',
    rule: 'prepare',
    mistake: 'a node starts a term without a value to propose',
    edit: ['me.wanted !== null', 'true'],
    cost: 'harmful',
    story: /"" is chosen/,
  },
  {
    chapterName: '12-paxos',
    rule: 'prepare',
    mistake: 'a node that starts a term does not restart its timer',
    edit: [`${restartTimer}\n    ${broadcastPrepare}`, broadcastPrepare],
    cost: 'harmful',
    story: /does not try again/,
  },
  {
    chapterName: '12-paxos',
    rule: 'prepare',
    mistake: 'a node with nothing to propose does not restart its timer',
    // This is the only line of the rule's `otherwise`.
    edit: [`{\n    ${restartTimer}`, '{'],
    cost: 'harmful',
    story: /never proposes x=1/,
  },
  {
    chapterName: '12-paxos',
    rule: 'choose',
    mistake: 'a node announces the chosen value even if it does not lead',
    edit: ["me.role === 'leader'", 'true'],
    cost: 'only slower',
    story: /keep answering each other's Chosen/,
  },
  {
    chapterName: '09-clients',
    rule: 'apply-committed',
    mistake: 'a command without a client gets a session',
    edit: ['if (client !== undefined) me.sessions', 'me.sessions'],
    cost: 'only slower',
    story: /stores a session/,
  },
  {
    chapterName: '13-database',
    rule: 'read-by-index',
    mistake: 'a read never starts a round of heartbeats',
    edit: ['confirmedRound(me) < me.round', 'true'],
    cost: 'only slower',
    story: /starts no round/,
  },
  {
    chapterName: '13-database',
    rule: 'read-by-index',
    mistake: 'a read waits for the round after the one that it starts',
    edit: ['isUnderWay ?', 'true ?'],
    cost: 'only slower',
    story: /does not answer when B confirms it/,
  },
  {
    chapterName: '03-voting',
    rule: 'grant-vote',
    mistake: 'a voter records its own name instead of the candidate',
    edit: ['me.votedFor = request.from', 'me.votedFor = me.id'],
    cost: 'only slower',
    story: /records a vote for itself/,
  },
  {
    chapterName: '06-partitions',
    rule: 'advance-commit-index',
    mistake: 'a leader that commits forgets whom it has heard from',
    edit: ['me.commitIndex = majorityIndex(me);', '$& me.heardFrom = [];'],
    cost: 'harmful',
    story: /steps down, although A and B are a majority/,
  },
  {
    chapterName: '07-prevote',
    rule: 'grant-pre-vote',
    mistake: 'a pre-vote goes to every node instead of the one that asked',
    edit: ['real votes.\n    act.reply(', 'real votes.\n    act.broadcast('],
    cost: 'harmful',
    story: /its yes to C, too/,
  },
  {
    chapterName: '08-persistence',
    rule: 'append-command',
    mistake: "each command restarts the leader's election timer",
    edit: [
      'const entry = { term: me.currentTerm, command: request.command };',
      `$& ${restartTimer}`,
    ],
    cost: 'harmful',
    story: /still leads after/,
  },
  {
    chapterName: '10-snapshots',
    rule: 'discard-log',
    mistake: "an entry's term is compared with the node's, not the snapshot's",
    edit: ['!== install.lastIncludedTerm', '!== me.currentTerm'],
    cost: 'only slower',
    story: /would drop it/,
  },
] as const;

for (const { chapterName, rule, mistake, edit, cost, story } of mistakes) {
  longTest(`${rule} of ${chapterName} loses an attack as ${cost} if ${mistake}`, async (t) => {
    const chapter = chapterNamed(chapterName);
    const node = await loadExercise(chapter, withEdits(readMergedSolution(chapter), [edit]));
    const attacksOnRule = chapter.attacks.filter((attack) => attack.rule === rule);

    const outcomes = attacksOnRule.map((attack) =>
      playOnToHarm(judgeAttack(chapter, attack, node, node.byRule())),
    );

    // `loss` is from a run with only this rule of the student's, and `wholeLoss` with all of them.
    const firstLost = outcomes.find(({ loss }) => loss);
    t.match(storyOf(firstLost), story);
    t.ok(firstLost.wholeLoss, 'the whole node loses, too');
    t.equal(firstLost.wholeLoss?.story.isOnlySlower ? 'only slower' : 'harmful', cost);
  });
}

/** The lines of a chapter's exercise that follow a comment that begins with "// Given: ". */
function listGivenLines(chapterName: string) {
  const exercise = readPackageFile(exerciseFile(chapterNamed(chapterName)));
  return exercise.match(/(?<=\/\/ Given: .*\n +)\S.*/g);
}

test('the exercises of chapters 1 and 12 give their harmless lines, each below a comment', (t) => {
  t.deepEqual(listGivenLines('01-roles'), [
    "'is not the leader': (me) => me.role !== 'leader',",
    restartTimer,
  ]);
  t.deepEqual(listGivenLines('12-paxos'), [
    "'wants no value yet': (me) => me.wanted === null,",
    "'does not know which value is chosen': (me) => me.chosen === null,",
    "act.reply({ type: 'AcceptReply', term: me.currentTerm, success: false });",
    "me.role = 'follower';",
    "me.role = 'follower';",
  ]);
  t.end();
});
