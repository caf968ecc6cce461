// The attacks on elections in a cluster whose members change (§6). With `foundedBy(three, five)`,
// five nodes run, but only A, B, and C start as voters. See lib/chapter/attack.ts for how to read
// an attack.

import {
  four,
  campaign,
  electA,
  exchangeNewest,
  five,
  leads,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { foundedBy } from '../../state.ts';
import { loseLeader, replaceUnreachable } from './moves.ts';

/** D wins a pre-vote, but only these nodes get its request for a vote. */
function voteForD(run: Run, ...voters: NodeId[]): void {
  run.dropAll();
  run.timeout('D');
  for (const peer of run.stateOf('D').peers) exchangeNewest(run, 'PreVote', 'D', peer);
  for (const voter of voters) if (!leads(run, 'D')) exchangeNewest(run, 'RequestVote', 'D', voter);
}

/** Formats the votes that D has collected, as in `[A, D]`. */
function formatVotesOfD(run: Run): string {
  const votes: unknown = Reflect.get(run.stateOf('D'), 'votesGranted');
  // The type of this field is unknown here. Wrapping and flattening it gives a list in any case.
  return `[${[votes].flat().join(', ')}]`;
}

/** Checks the ordinary job of become-leader: E's vote completes D's quorum, so D has to lead. */
function winWithE(run: Run, situation: string): void {
  exchangeNewest(run, 'RequestVote', 'D', 'E');
  if (!leads(run, 'D')) {
    failsJob({
      network: `${situation} D gets the votes ${formatVotesOfD(run)}.`,
      node: 'Your D does not take the lead.',
      risk: 'The rule is too strict, because no rival can win this term.',
    });
  }
}

export const wrongMajority: Attack = {
  name: 'a majority of the wrong nodes',
  rule: 'become-leader',
  nodes: five,
  start: foundedBy(three, five),
  targets: ['D'],
  play(run) {
    run.prologue(() => {
      replaceUnreachable(run);
      loseLeader(run, ...five);
      run.heal();
    });
    const duringJoint =
      'The voters are changing from [A, B, C] to [A, D, E] when an election begins.';
    const describeWin = () => `Your D takes the lead with the votes ${formatVotesOfD(run)}.`;

    // These votes are a majority of the new voters, but not of the old ones.
    voteForD(run, 'A', 'E');
    if (leads(run, 'D')) {
      beaten({
        network: duringJoint,
        node: describeWin(),
        risk: 'B and C can still elect a second leader.',
        harm() {
          campaign(run, 'B', 'C');
          return (
            leads(run, 'B', 'D') &&
            'B and C have not heard of the change, so they elect B, and term 2 has two leaders.'
          );
        },
      });
    }

    // These votes are a majority of the old voters, but not of the new ones.
    voteForD(run, 'B', 'C');
    if (leads(run, 'D')) {
      beaten({
        network: duringJoint,
        node: describeWin(),
        risk: 'If A and E had already finished the change, they could elect a second leader.',
      });
    }
    winWithE(run, duringJoint);

    // D removes itself, so its own vote stops counting.
    run.settle();
    run.change('D', 'A', 'E');
    loseLeader(run, 'A', 'D', 'E');
    const afterRemoval =
      'D makes A and E the only voters, but has to run again before that is committed.';
    voteForD(run, 'A');
    if (leads(run, 'D')) {
      beaten({
        network: afterRemoval,
        node: describeWin(),
        risk: 'That is not a quorum, and only a quorum rules out a second leader.',
        hints: [
          'How many of these votes come from voters? Is that a majority of two?',
          'A majority is more than half of a group. A candidate that is not a voter does not count its own vote (thesis §4.2.2).',
          'For each group, require `voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2`.',
        ],
      });
    }
    winWithE(run, afterRemoval);
  },
  hints: [
    'Which group of voters does each of these votes belong to? Could the nodes that did not vote for this candidate elect somebody else?',
    'In joint consensus, a candidate needs separate majorities of the old voters and of the new ones (§6). A vote counts only in a group that has the voter, even if it is the candidate itself (thesis §4.2.2).',
    'The condition is `me.configuration.every((voters) => voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2)`.',
  ],
  jobHints: [
    'Count these votes in each group of `me.configuration`. What else is your condition waiting for?',
    'More than half of each group is enough (§6), even for a candidate that is not a voter itself (thesis §4.2.2). There may be one group or two.',
    'The condition is `me.configuration.every((voters) => voters.filter((voter) => me.votesGranted.includes(voter)).length > voters.length / 2)`.',
  ],
};

/**
 * Lets a candidate run for election after the voters have waited for a whole election timeout, so
 * that none of them has any reason left to believe in a leader.
 */
function replaceLeader(run: Run, candidate: NodeId, ...voters: NodeId[]): void {
  loseLeader(run, candidate, ...voters);
  for (const voter of voters) run.timeout(voter);
  run.dropAll();
  timeOut(run, candidate);
}

export const disruptiveCandidate: Attack = {
  name: 'a candidate that would depose a healthy leader',
  rule: 'disregard-candidate',
  nodes: four,
  start: foundedBy(three, four),
  targets: ['A', 'B'],
  play(run) {
    electA(run);
    loseLeader(run, 'B', 'C');
    run.timeout('C');
    exchangeNewest(run, 'PreVote', 'C', 'B');
    run.timeout('A', 'heartbeat');
    exchangeNewest(run, 'AppendEntries', 'A', 'B');

    const network =
      'C becomes a candidate during a short outage. When its requests arrive, A and B are in touch again.';
    run.deliver('RequestVote', 'C', 'B');
    if (run.stateOf('B').currentTerm !== 1) {
      beaten({
        network,
        node: "Your B adopts C's term.",
        risk: "It will reject A's next heartbeat.",
        harm() {
          run.timeout('A', 'heartbeat');
          exchangeNewest(run, 'AppendEntries', 'A', 'B');
          return (
            !leads(run, 'A') &&
            'Its next reply deposes A, and clients have to wait for an election.'
          );
        },
      });
    }

    run.deliver('RequestVote', 'C', 'A');
    if (!leads(run, 'A')) {
      beaten({
        network,
        node: 'Your B ignores C, but your A steps down.',
        risk: 'Clients have to wait for an election that nobody needed.',
        hints: [
          'Your condition holds on the follower. Why is it false on the leader?',
          'A leader gets no heartbeats, but it also believes that there is a leader (thesis §4.2.3).',
          "The whole condition is `me.role === 'leader' || me.hearsLeader`.",
        ],
      });
    }

    replaceLeader(run, 'C', 'A', 'B');
    if (!leads(run, 'C')) {
      failsJob({
        network: 'After a long outage, nobody leads, and C asks for votes.',
        node: 'Your A and B ignore it.',
        risk: 'The rule is too strict with candidates, and the cluster stays without a leader.',
      });
    }

    // B misses the change that adds D, and must still vote for D.
    run.partition(['A', 'C', 'D'], ['B']);
    run.change('C', ...four);
    run.settle();
    run.crash('C');
    run.heal();
    replaceLeader(run, 'D', 'A', 'B');
    if (!leads(run, 'D')) {
      const ignoringVoter = run.stateOf('B').votedFor === 'D' ? 'A' : 'B';
      failsJob({
        network:
          'C adds D while B is cut off, and then crashes. D needs the votes of both A and B.',
        node: `Your ${ignoringVoter} ignores it.`,
        risk: 'The rule is too strict with candidates, and an election that the cluster needs fails.',
      });
    }
  },
  hints: [
    'Whoever the candidate is, how can the node that it asks tell whether the cluster needs an election?',
    'A node ignores candidates as long as it believes that there is a leader (§6, thesis §4.2.3), and the leader believes so, too. Membership is the wrong thing to check: a node that was just added may need the vote of one that has not heard of it (thesis §4.1).',
    "The whole condition is `me.role === 'leader' || me.hearsLeader`.",
  ],
  jobHints: [
    'This cluster has no leader. Why does your condition call the election needless?',
    'A node ignores candidates only while it believes that there is a leader (thesis §4.2.3). Otherwise, it considers even one that is not in its configuration, which may be out of date (thesis §4.1).',
    "The whole condition is `me.role === 'leader' || me.hearsLeader`.",
  ],
};
