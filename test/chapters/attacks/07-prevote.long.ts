// The attacks of chapter 7. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/07-prevote/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/07-prevote.ts';

/** A grant-pre-vote that says yes under this condition, with this term in its reply. */
const grantIf = (condition, term = 'me.currentTerm') => ({
  'grant-pre-vote': [
    condition,
    `act.reply({ type: 'PreVoteReply', term: ${term}, nextTerm: request.nextTerm, voteGranted: true })`,
  ],
});

/** A count-pre-vote that counts a yes under this condition. */
const countIf = (condition) => ({
  'count-pre-vote': [
    `reply.voteGranted && ${condition}`,
    'me.preVotesGranted = [...me.preVotesGranted, reply.from]',
  ],
});

checkAttacks(chapter, student, [
  // A node grants no pre-vote.
  [
    grantIf('false'),
    'a node that returns to a healthy cluster',
    // "In a new cluster, A asks B for a pre-vote. Your B does not send it a yes. The rule is too
    // strict: with such voters, no election ever starts."
    /new cluster.*too strict/,
  ],

  // The leader itself grants a pre-vote, because it hears from no other leader.
  [
    grantIf('!me.hearsLeader'),
    'a node that returns to a healthy cluster',
    // "Your B refuses, but your A says yes, although it is the leader. C's new term forces the
    // healthy leader A to step down."
    /your A says yes.*step down/,
    /A is the leader itself/,
  ],

  // A follower grants a pre-vote although it hears from its leader.
  [
    grantIf("me.role !== 'leader'"),
    'a node that returns to a healthy cluster',
    // "Your B says yes. C's new term forces the healthy leader A to step down."
    /Your B says yes.*step down/,
  ],

  // A node that is a pre-candidate itself grants no pre-vote.
  [
    grantIf("me.role === 'follower' && !me.hearsLeader"),
    'a node that returns to a healthy cluster',
    // "The leader A crashes, and both B and C time out. C has every entry, and asks for a pre-vote.
    // Your B does not send it a yes. The rule is too strict, and the cluster has no leader."
    /crashes.*too strict/,
  ],

  // A node that has voted in its current term grants no pre-vote.
  [
    grantIf('me.votedFor === null'),
    'a node that returns to a healthy cluster',
    // "The leader A crashes, and both B and C time out. C has every entry, and asks for a pre-vote.
    // Your B does not send it a yes. The rule is too strict, and the cluster has no leader."
    /crashes.*too strict/,
  ],

  // The reply has the proposed term in place of the voter's own.
  [
    grantIf('true', 'request.nextTerm'),
    'a node that returns to a healthy cluster',
    /a reply that A cannot count/,
  ],

  // A voter demands a log of exactly its own length.
  [
    grantIf('me.leaderId === null && request.lastLogIndex === me.log.lastIndex'),
    'a pre-candidate with an outdated log',
    // "Your C does not send it a yes. The rule is too strict, and the cluster has no leader."
    /Your C.*too strict/,
  ],

  // A yes must be for the current term, although a pre-vote is for the next one.
  [
    countIf('reply.nextTerm === me.currentTerm'),
    'a pre-vote that is refused',
    /The rule is too strict/,
  ],

  // Only a candidate counts pre-votes, although it is a pre-candidate that asks for them.
  [countIf("me.role === 'candidate'"), 'a pre-vote that is refused', /The rule is too strict/],

  // A yes from an earlier round, which was for the term that has now begun, still counts.
  [
    countIf('reply.nextTerm >= me.currentTerm'),
    'a yes from an earlier round',
    /starts an election when the old yes arrives/,
  ],

  // A yes counts although the node has gone back to following a leader.
  [
    countIf('reply.term === me.currentTerm'),
    'a yes that arrives after the leader is back',
    /forces the healthy leader A to step down/,
  ],
]);
