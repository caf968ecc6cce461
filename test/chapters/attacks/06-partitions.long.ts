// The attacks of chapter 6.

import { chapter } from '../../../chapters/06-partitions/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/06-partitions.ts';

const [rival, silence, minority, bare] = chapter.attacks.map(({ name }) => name);
const commit = (condition, index = 'majorityIndex(me)') => ({
  'advance-commit-index': [
    `majorityIndex(me) > me.commitIndex && ${condition}`,
    `me.commitIndex = ${index}`,
  ],
});
const stepDown = (condition, action = "me.role = 'follower'; stopLeading(me)") => ({
  'step-down': [condition, action],
});

checkAttacks(chapter, student, [
  [
    commit('true'),
    rival,
    /w=1, x=1, and y=1.*an entry of term 1.*ends in a later term.*overwrites them from index 2 on: x=1 becomes x=2/,
  ],
  [{ 'become-leader': ['act.restartElectionTimer()'] }, silence, /leads term 2.*from term 1/],
  [commit('me.log.lastTerm === me.currentTerm'), rival, /overwrites them/],
  [commit('me.log.termAt(me.commitIndex + 1) === me.currentTerm'), rival, /too strict/],
  [
    commit('me.peers.every((peer) => me.matchIndex[peer] >= majorityIndex(me))'),
    rival,
    /too strict/,
  ],
  [
    commit('me.log.termAt(majorityIndex(me)) === me.currentTerm', 'me.log.lastIndex'),
    rival,
    /beyond index 5.*up to index 6/,
  ],
  [{ 'become-leader': [{ body: 'startLeading(me)' }] }, silence, /never schedules a heartbeat/],
  [
    { 'become-leader': ['me.log = me.log.append([{ term: 1, command: noOp }])'] },
    silence,
    /an entry of term 1/,
  ],
  [stepDown('true'), minority, /healthy.*too strict/],
  [stepDown('me.heardFrom.length < 2', 'stopLeading(me)'), minority, /hears from nobody/],
  [stepDown('me.heardFrom.length < me.peers.length'), bare, /too strict/],
  [stepDown('me.heardFrom.length < Math.floor(me.peers.length / 2)'), bare, /half of the cluster/],
]);
