// The attacks of chapter 7.

import { chapter } from '../../../chapters/07-prevote/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/07-prevote.ts';

const [returning, outdated, refused, earlier, late] = chapter.attacks.map(({ name }) => name);
const grant = (condition, term = 'me.currentTerm') => ({
  'grant-pre-vote': [
    condition,
    `act.reply({ type: 'PreVoteReply', term: ${term}, nextTerm: request.nextTerm, voteGranted: true })`,
  ],
});
const count = (condition) => ({
  'count-pre-vote': [
    `reply.voteGranted && ${condition}`,
    'me.preVotesGranted = [...me.preVotesGranted, reply.from]',
  ],
});

checkAttacks(chapter, student, [
  [grant('false'), returning, /new cluster.*too strict/],
  [grant('!me.hearsLeader'), returning, /your A says yes.*step down/, /A is the leader itself/],
  [grant("me.role !== 'leader'"), returning, /Your B says yes.*step down/],
  [grant("me.role === 'follower' && !me.hearsLeader"), returning, /crashes.*too strict/],
  [grant('me.votedFor === null'), returning, /crashes.*too strict/],
  [grant('true', 'request.nextTerm'), returning, /cannot count/],
  [
    grant('me.leaderId === null && request.lastLogIndex === me.log.lastIndex'),
    outdated,
    /Your C.*too strict/,
  ],
  [count('reply.nextTerm === me.currentTerm'), refused, /too strict/],
  [count("me.role === 'candidate'"), refused, /too strict/],
  [count('reply.nextTerm >= me.currentTerm'), earlier, /old yes/],
  [count('reply.term === me.currentTerm'), late, /forces the healthy leader A to step down/],
]);
