// The attacks of chapter 6. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/06-partitions/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/06-partitions.ts';

/** Commits up to `index` if a majority stores an uncommitted entry, and `condition` holds. */
const commitIf = (condition, index = 'majorityIndex(me)') => ({
  'advance-commit-index': [
    `majorityIndex(me) > me.commitIndex && ${condition}`,
    `me.commitIndex = ${index}`,
  ],
});

const stepDownIf = (condition, action = "me.role = 'follower'; stopLeading(me)") => ({
  'step-down': [condition, action],
});

checkAttacks(chapter, student, [
  // A leader commits an entry of an earlier term by counting its copies, as in Figure 8.
  [
    commitIf('true'),
    'a rival that overwrites an entry on a majority',
    // "A stores w=1, x=1, and y=1 in term 1, and C stores x=2 in term 2. A leads term 3, and copies
    // its writes to B. Your A commits up to index 4, an entry of term 1. But C's log ends in a
    // later term than B's, so B elects C, which overwrites them from index 2 on: x=1 becomes x=2."
    /w=1, x=1, and y=1.*an entry of term 1.*ends in a later term.*overwrites them from index 2 on: x=1 becomes x=2/,
  ],

  // A new leader adds no no-op.
  [
    { 'become-leader': ['act.restartElectionTimer()'] },
    'a change of leader while the clients are silent',
    // "Your B leads term 2, but all its entries are from term 1, so counting their copies commits
    // nothing."
    /leads term 2.*from term 1/,
  ],

  // A leader checks the term of its last entry, not of the one that it commits.
  [
    commitIf('me.log.lastTerm === me.currentTerm'),
    'a rival that overwrites an entry on a majority',
    /elects C, which overwrites them/,
  ],

  // A leader checks the term of the first uncommitted entry, so an old entry blocks all later ones.
  [
    commitIf('me.log.termAt(me.commitIndex + 1) === me.currentTerm'),
    'a rival that overwrites an entry on a majority',
    /The rule is too strict/,
  ],

  // A leader waits for every follower.
  [
    commitIf('me.peers.every((peer) => me.matchIndex[peer] >= majorityIndex(me))'),
    'a rival that overwrites an entry on a majority',
    /The rule is too strict/,
  ],

  // The condition is right, but the leader then commits its whole log.
  [
    commitIf('me.log.termAt(majorityIndex(me)) === me.currentTerm', 'me.log.lastIndex'),
    'a rival that overwrites an entry on a majority',
    // "No follower has received anything from A beyond index 5. Your A commits up to index 6."
    /beyond index 5.*up to index 6/,
  ],

  // A new leader only initializes its state: it adds no no-op, sends nothing, and starts no timer.
  [
    { 'become-leader': [{ body: 'startLeading(me)' }] },
    'a change of leader while the clients are silent',
    /never schedules a heartbeat/,
  ],

  // A new leader's no-op is always from term 1.
  [
    { 'become-leader': ['me.log = me.log.append([{ term: 1, command: noOp }])'] },
    'a change of leader while the clients are silent',
    /adds an entry of term 1/,
  ],

  // A leader steps down whenever its election timer runs out.
  [
    stepDownIf('true'),
    'a partition that leaves the leader one follower of four',
    // "The network is healthy, and every follower replies to A. Your A steps down anyway. The rule
    // is too strict: no leader outlasts an election timeout."
    /healthy.*too strict/,
  ],

  // A leader that steps down forgets to change its role.
  [
    stepDownIf('me.heardFrom.length < 2', 'stopLeading(me)'),
    'a partition that leaves the leader one follower of four',
    /hears from nobody/,
  ],

  // A leader steps down unless it has heard from every follower.
  [
    stepDownIf('me.heardFrom.length < me.peers.length'),
    'a failure that leaves a bare majority',
    /The rule is too strict/,
  ],

  // A leader of four nodes is content with one follower.
  [
    stepDownIf('me.heardFrom.length < Math.floor(me.peers.length / 2)'),
    'a failure that leaves a bare majority',
    /half of the cluster/,
  ],
]);
