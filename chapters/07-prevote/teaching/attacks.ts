// The attacks on the exercise of chapter 7, in the order in which a student meets them. See
// lib/chapter/attack.ts for how to read an attack.

import {
  campaign,
  countInFlight,
  electA,
  exchangeNewest,
  formatLogCommands,
  leads,
  repliesYes,
  three,
} from '../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../lib/chapter/attack.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { NodeId } from '../../../lib/node/contract.ts';

const isCandidate = (run: Run, id: NodeId) => run.stateOf(id).role === 'candidate';

/** C misses A's heartbeats until it times out. The network heals just in time for its requests. */
function timeOutC(run: Run): void {
  run.partition(['A', 'B'], ['C']);
  run.beatUntilTimeout('C', 'A', 'B');
  run.heal();
  run.timeout('C');
}

/** Describes the harm of C's needless election, or returns false if A stays the leader. */
function deposeA(run: Run): string | false {
  run.deliver('RequestVote', 'C', 'A');
  return !leads(run, 'A') && "C's new term forces the healthy leader A to step down.";
}

/** B has sent its yes not only to A, which asked, but also to C. Checks whether C can use it. */
function deliverStrayReply(run: Run): void {
  run.timeout('C');
  run.deliver('PreVoteReply', 'B', 'C');
  if (isCandidate(run, 'C')) {
    beaten({
      network: "A and C both ask for pre-votes, but only A's request has reached B.",
      node: 'Your B sends its yes to C, too, and both start an election.',
      risk: "Nobody has checked C's log, so even a node that cannot win could start a new term this way.",
      hints: [
        'Whose request did B answer, and who got that answer?',
        "A pre-vote is for one candidate, whose log the voter has compared with its own (thesis §9.6). Another pre-candidate can't tell that the yes was not meant for it.",
        'Send the yes only with `act.reply`.',
      ],
    });
  }
}

/** Checks the ordinary job of grant-pre-vote: B's yes lets A start the first election. */
function electFirstLeader(run: Run): void {
  const network = 'In a new cluster, A asks B for a pre-vote.';
  run.timeout('A');
  if (!repliesYes(run.deliver('PreVote', 'A', 'B'))) {
    failsJob({
      network,
      node: 'Your B does not send it a yes.',
      risk: 'The rule is too strict: with such voters, no election ever starts.',
      hints: [
        'There is no leader, and both logs are empty. Does your condition hold, and does `then` tell A?',
        'A node says yes if the cluster needs an election, and it could vote for this candidate (thesis §9.6).',
        "The condition must hold for a new node. In `then`, call `act.reply({ type: 'PreVoteReply', term: me.currentTerm, nextTerm: request.nextTerm, voteGranted: true })`.",
      ],
    });
  }
  run.deliver('PreVoteReply', 'B', 'A');
  if (!isCandidate(run, 'A')) {
    failsJob({
      network,
      node: 'Your B says yes, but in a reply that A cannot count.',
      risk: `A ends up as a ${run.stateOf('A').role} in term ${run.stateOf('A').currentTerm}, and starts no election.`,
      hints: [
        "Which two terms does B's reply carry, and what does A make of each?",
        "A pre-vote starts no new term (thesis §9.6). Our reply has the voter's own term, and repeats the one that it was asked about.",
        "All that `then` does is `act.reply({ type: 'PreVoteReply', term: me.currentTerm, nextTerm: request.nextTerm, voteGranted: true })`.",
      ],
    });
  }
  // C has not asked, so a reply to C means that the rule has sent its yes to more than the asker.
  if (countInFlight(run, 'PreVoteReply', 'B', 'C') > 0) deliverStrayReply(run);
  run.prologue(() => {
    run.settle();

    // A whole node may send its first entry only with a heartbeat. The attacks need equal logs.
    if (formatLogCommands(run, 'C') !== formatLogCommands(run, 'A')) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });
}

function failToReplaceLeader(voter: NodeId, candidate: NodeId): never {
  failsJob({
    network: `The leader A crashes, and both B and C time out. ${candidate} has every entry, and asks for a pre-vote.`,
    node: `Your ${voter} does not send it a yes.`,
    risk: 'The rule is too strict, and the cluster has no leader.',
    hints: [
      `${voter} has voted in the old term, and is a pre-candidate itself. Which part of your rule turns ${candidate} down?`,
      "A pre-vote is about the next term, and promises nothing (thesis §9.6). So a node must not refuse a pre-vote just because it voted in the old term or is a pre-candidate itself. It still checks that the sender's log is at least as up to date as its own.",
      "The condition is `me.role !== 'leader' && !me.hearsLeader && isUpToDate(request, me.log)`.",
    ],
  });
}

const returningNode: Attack = {
  name: 'a node that returns to a healthy cluster',
  rule: 'grant-pre-vote',
  nodes: three,
  targets: ['A', 'B'],
  shows: { contact: true },
  play(run) {
    electFirstLeader(run);
    timeOutC(run);
    for (const voter of ['B', 'A']) {
      if (repliesYes(run.deliver('PreVote', 'C', voter))) {
        beaten({
          network:
            "C is cut off for a while, but A's heartbeats keep reaching B. Then C returns, and asks for pre-votes.",
          node:
            voter === 'B'
              ? 'Your B says yes.'
              : 'Your B refuses, but your A says yes, although it is the leader.',
          risk: 'That is all C needs to depose a healthy leader.',
          harm() {
            run.deliver('PreVoteReply', voter, 'C');
            return deposeA(run);
          },
          // The attack's general hints fit a follower. A leader's yes is a different mistake.
          ...(voter === 'A' && {
            hints: [
              'A is the leader itself. What makes B refuse, and why does that not hold for A?',
              'A leader gets no heartbeats, so its me.hearsLeader is false. It has to say no all the same: in a cluster of three, its yes completes a majority for the election that PreVote is meant to prevent (thesis §9.6).',
              "Add `me.role !== 'leader'` to the condition.",
            ],
          }),
        });
      }
    }
    run.settle();
    run.crash('A');
    // B's election timer runs out, too, because a correct voter may refuse until then.
    for (const id of ['B', 'C']) run.timeout(id);
    if (!repliesYes(run.deliver('PreVote', 'C', 'B'))) failToReplaceLeader('B', 'C');
  },
  hints: [
    'Did the cluster need an election? What did the node that said yes know about the leader?',
    'A node says no while it hears from a leader (thesis §9.6, §4.2.3), or a node that was only cut off could depose a healthy one. The leader gets no heartbeats, but it has to say no, too: in a cluster of three, its yes would complete a majority.',
    "Add `!me.hearsLeader && me.role !== 'leader'` to the condition.",
  ],
};

const outdatedLog: Attack = {
  name: 'a pre-candidate with an outdated log',
  rule: 'grant-pre-vote',
  nodes: three,
  targets: ['B', 'C'],
  play(run) {
    electFirstLeader(run);
    run.request('A', 'x=1');
    run.drop('AppendEntries', 'A', 'C');
    run.settle();
    run.crash('A');
    for (const id of ['C', 'B']) run.timeout(id);
    if (repliesYes(run.deliver('PreVote', 'C', 'B'))) {
      beaten({
        network: 'A commits x=1, which never reaches C, and crashes. C asks for pre-votes.',
        node: 'Your B tells it to go ahead.',
        risk: 'So C can start an election that it cannot win.',
        harm() {
          run.deliver('PreVoteReply', 'B', 'C');
          return (
            !repliesYes(run.deliver('RequestVote', 'C', 'B')) &&
            "C starts a new term, but B refuses it the real vote. That cuts B's own attempt short, and nobody leads."
          );
        },
      });
    }
    if (!repliesYes(run.deliver('PreVote', 'B', 'C'))) failToReplaceLeader('C', 'B');
  },
  hints: [
    'Would the node that said yes also give this candidate its real vote?',
    "A node grants a pre-vote only if the candidate's log is at least as up to date as its own (thesis §9.6, and §5.4.1 of the paper). Otherwise, a node that cannot win would still start a new term.",
    'Add `isUpToDate(request, me.log)` to the condition.',
  ],
};

/** Checks the ordinary job of count-pre-vote: once A has crashed, B's yes starts C's election. */
function replaceA(run: Run): void {
  run.settle('A', 'B');
  run.dropAll();
  run.crash('A');
  // Once its contact timer has run out, B stops believing in a leader, and may grant a pre-vote.
  run.timeout('B', 'contact');
  run.timeout('C');
  exchangeNewest(run, 'PreVote', 'C', 'B');
  if (!isCandidate(run, 'C')) {
    failsJob({
      network:
        'The leader A crashes. C asks for pre-votes, and B says yes right away, which makes a majority.',
      node: 'Your C starts no election.',
      risk: 'The rule is too strict or loses count, and the cluster has no leader.',
      hints: [
        "B's reply is a perfectly good yes. Does your condition hold for it, and who is in me.preVotesGranted afterward?",
        'A pre-candidate starts an election once a majority, itself included, would vote for it (thesis §9.6). Until then it is not a candidate, and stays in its old term.',
        "The condition must hold for a yes if `me.role === 'pre-candidate'` and `reply.nextTerm === me.currentTerm + 1`. The action is `me.preVotesGranted = [...me.preVotesGranted, reply.from]`.",
      ],
    });
  }
}

/** Ends the attack if C has become a candidate. The two sentences tell the student how. */
function expectNoElection(run: Run, network: string, node: string): void {
  if (isCandidate(run, 'C')) {
    beaten({
      network,
      node,
      risk: 'That can depose the healthy leader A.',
      harm: () => deposeA(run),
    });
  }
}

const refusal: Attack = {
  name: 'a pre-vote that is refused',
  rule: 'count-pre-vote',
  nodes: three,
  targets: ['C'],
  play(run) {
    electA(run);
    timeOutC(run);
    run.roundTrip('PreVote', 'C', 'B');
    expectNoElection(
      run,
      'C misses some heartbeats, and asks for pre-votes. B still hears from A, and refuses.',
      'Your C starts an election anyway.',
    );
    replaceA(run);
  },
  hints: [
    'What did B answer?',
    'A node starts an election only if a majority would vote for it (thesis §9.6). A refusal is a reply, too.',
    'Add `reply.voteGranted` to the condition.',
  ],
};

const earlierRound: Attack = {
  name: 'a yes from an earlier round',
  rule: 'count-pre-vote',
  nodes: three,
  targets: ['C'],
  play(run) {
    run.timeout('C');
    run.drop('PreVote', 'C', 'A');
    run.deliver('PreVote', 'C', 'B');
    run.prologue(() => {
      campaign(run, 'A', 'B');
      for (const follower of ['B', 'C']) run.settle('A', follower);
    });
    timeOutC(run);
    run.deliver('PreVoteReply', 'B', 'C');
    expectNoElection(
      run,
      'B grants C a pre-vote, but the network holds that reply while A is elected. Later, C misses some heartbeats, and asks again.',
      'Your C starts an election when the old yes arrives.',
    );
    replaceA(run);
  },
  hints: [
    'Which election was this yes about, and which one would the node start now?',
    'A node starts a term only if a majority would vote for it in that term (thesis §9.6). A late yes may be about an election that is over. That is why a reply repeats the term that it was asked about.',
    'Add `reply.nextTerm === me.currentTerm + 1` to the condition.',
  ],
};

const leaderIsBack: Attack = {
  name: 'a yes that arrives after the leader is back',
  rule: 'count-pre-vote',
  nodes: three,
  targets: ['C'],
  play(run) {
    // All nodes are in term 1 before C asks, so no comparison of terms can reject the answers.
    run.prologue(() => {
      run.timeout('A');
      for (const id of ['B', 'C']) run.roundTrip('PreVote', 'A', id);
      for (const id of ['B', 'C']) run.deliver('RequestVote', 'A', id);
    });
    run.timeout('C');
    for (const id of ['A', 'B']) run.deliver('PreVote', 'C', id);
    run.deliver('RequestVoteReply', 'B', 'A');
    run.deliver('AppendEntries', 'A', 'C');
    for (const id of ['A', 'B']) {
      run.deliver('PreVoteReply', id, 'C');
      expectNoElection(
        run,
        "A's election is slow, so C asks for pre-votes, and A and B say yes. Before those replies arrive, A wins, and C follows it.",
        'Your C still starts an election.',
      );
    }
    replaceA(run);
  },
  hints: [
    'What has the node learned since it asked? Does it still want an election?',
    'A pre-candidate that hears from the leader follows it again, in the same term. If it still counted the answers, it could depose the leader that it has just heard from, which PreVote is meant to prevent (thesis §9.6).',
    "Add `me.role === 'pre-candidate'` to the condition.",
  ],
};

export const attacks = [returningNode, outdatedLog, refusal, earlierRound, leaderIsBack];
