// An answer with one wrong line loses an attack, unless that line is harmless, and the exercise gives it.

import test from 'tape';
import { readMergedSolution } from '../../../apps/grader/exercises/exercises.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { judgeAttack, playOnToHarm } from '../../../lib/grader/judge/attacks.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { loadExercise, withEdits } from '../../bugs/edited.ts';
import { chapterNamed } from '../../support.ts';
import { storyOf } from './check-attacks.ts';
import { longTest } from '../../tiers.ts';

const timer = 'act.restartElectionTimer();';
const broadcast = "act.broadcast({ type: 'Prepare'";

const mistakes = [
  ['06-partitions', 'become-leader', [timer, ''], 'only slower', /steps down before/],
  [
    '09-clients',
    'apply-committed',
    ['session.sequence > sequence', 'session.sequence >= sequence'],
    'only slower',
    /answers neither/,
  ],
  [
    '10-snapshots',
    'discard-log',
    [
      'me.log.termAt(install.lastIncludedIndex) !==',
      '(me.log.termAt(install.lastIncludedIndex) ?? 0) <',
    ],
    'harmful',
    /ends in term 2.*\[y=11\] from term 3/,
  ],
  ['12-paxos', 'prepare', ['me.wanted !== null', 'true'], 'harmful', /"" is chosen/],
  [
    '12-paxos',
    'prepare',
    [`${timer}\n    ${broadcast}`, broadcast],
    'harmful',
    /does not try again/,
  ],
  ['12-paxos', 'prepare', [`{\n    ${timer}`, '{'], 'harmful', /never proposes x=1/],
  ['12-paxos', 'choose', ["me.role === 'leader'", 'true'], 'only slower', /keep answering/],
  [
    '09-clients',
    'apply-committed',
    ['if (client !== undefined) me.sessions', 'me.sessions'],
    'only slower',
    /stores a session/,
  ],
  [
    '13-database',
    'read-by-index',
    ['confirmedRound(me) < me.round', 'true'],
    'only slower',
    /starts no round/,
  ],
  [
    '13-database',
    'read-by-index',
    ['isUnderWay ?', 'true ?'],
    'only slower',
    /does not answer when/,
  ],
  [
    '03-voting',
    'grant-vote',
    ['me.votedFor = request.from', 'me.votedFor = me.id'],
    'only slower',
    /records a vote for itself/,
  ],
  [
    '06-partitions',
    'advance-commit-index',
    ['me.commitIndex = majorityIndex(me);', '$& me.heardFrom = [];'],
    'harmful',
    /steps down, although/,
  ],
  [
    '07-prevote',
    'grant-pre-vote',
    ['real votes.\n    act.reply(', 'real votes.\n    act.broadcast('],
    'harmful',
    /its yes to C, too/,
  ],
  [
    '08-persistence',
    'append-command',
    ['const entry = { term: me.currentTerm, command: request.command };', `$& ${timer}`],
    'harmful',
    /still leads after/,
  ],
  [
    '10-snapshots',
    'discard-log',
    ['!== install.lastIncludedTerm', '!== me.currentTerm'],
    'only slower',
    /would drop it/,
  ],
] as const;

for (const [name, rule, edit, cost, story] of mistakes)
  longTest(`a wrong line in ${rule} of ${name} loses as ${cost}: ${story.source}`, async (t) => {
    const chapter = chapterNamed(name);
    const node = await loadExercise(chapter, withEdits(readMergedSolution(chapter), [edit]));
    const outcome = chapter.attacks
      .filter((attack) => attack.rule === rule)
      .map((attack) => playOnToHarm(judgeAttack(chapter, attack, node, node.byRule())))
      .find(({ loss }) => loss);
    t.match(storyOf(outcome), story);
    t.ok(outcome.wholeLoss, 'the whole node loses, too');
    t.equal(outcome.wholeLoss?.story.isOnlySlower ? 'only slower' : 'harmful', cost);
  });

test('a harmless line comes ready-made, below a comment', (t) => {
  const givenIn = (name: string) =>
    readPackageFile(exerciseFile(chapterNamed(name))).match(/(?<=\/\/ Given: .*\n +)\S.*/g);
  t.deepEqual(givenIn('01-roles'), ["'is not the leader': (me) => me.role !== 'leader',", timer]);
  t.deepEqual(givenIn('12-paxos'), [
    "'wants no value yet': (me) => me.wanted === null,",
    "'does not know which value is chosen': (me) => me.chosen === null,",
    "act.reply({ type: 'AcceptReply', term: me.currentTerm, success: false });",
    "me.role = 'follower';",
    "me.role = 'follower';",
  ]);
  t.end();
});
