// A simulated student of chapter 11: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

const isCommitted = 'latestConfiguration(me).index <= me.commitIndex';

export const student: Student = (knows) => ({
  'begin-change': [
    all(
      knows('a second change before the first is committed') && isCommitted,
      knows('a change that an earlier leader left behind') &&
        'me.log.termAt(me.commitIndex) === me.currentTerm',
    ),
  ],
  'leave-joint': [all(knows('old voters that have not heard of the change') && isCommitted)],
  'become-leader': [
    knows('a majority of the wrong nodes')
      ? 'me.configuration.every((voters) => 2 * me.votesGranted.filter((id) => voters.includes(id)).length > voters.length)'
      : 'me.votesGranted.length > new Set(me.configuration.flat()).size / 2',
  ],
  resign: [
    all(
      '!isVoter(me.configuration, me.id)',
      knows('a removal that only the leader knows of') && isCommitted,
    ),
  ],
  'disregard-candidate': [
    knows('a candidate that would depose a healthy leader')
      ? "me.hearsLeader || me.role === 'leader'"
      : '!isVoter(me.configuration, request.from)',
  ],
});

/** Extra conditions that a leader never meets while clients keep writing. Each must lose. */
export const idleness = [
  'me.commitIndex === me.log.lastIndex',
  'me.lastApplied === me.log.lastIndex',
  'me.peers.some((peer) => me.matchIndex[peer] === me.log.lastIndex) || me.peers.length === 0',
];

/** Pairs of a rule and an extra condition that only delays a change. Each must survive. */
export const hesitations = [
  ['begin-change', 'me.log.lastIndex < 6 || me.log.entryAt(me.commitIndex) !== undefined'],
  ['leave-joint', "event.type === 'HeartbeatTimeout'"],
  ['leave-joint', 'latestConfiguration(me).index === me.commitIndex'],
] as const;
