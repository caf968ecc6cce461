// Trials of elections, in which a voter that is too careful lets nobody win and a careless one lets too many win.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { beat, converse, holdBack, startElection, winElection, write } from '../drivers/deliver.ts';
import { elect, keepLeader, leaderWithinMs, stillLeads, waitFor } from '../drivers/expectations.ts';
import type { ShortRun, Trial } from '../trial.ts';
import { expect, isolate, leads, miss, missedIn, nodesNamed, others } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

export const leaderCrashes: Trial = {
  name: 'leader-crashes',
  title: 'Another node replaces a leader that crashes',
  paper: '§5.2',
  says: 'The leader crashes, and so does the next one. Each time, the others soon follow a new leader, which stays.',
  runs: 2,
  nodes: () => nodesNamed(5),
  play(run) {
    const lasting = () => {
      // Before nodes vote, two of them may become leader at the same time. Then neither may stay.
      for (let tries = 1; tries < 5; tries++) {
        const leader = elect(run);
        if (!missedIn(() => keepLeader(run, 500))) return leader;
      }
      return keepLeader(run, 500);
    };
    run.crash(lasting().id);
    run.crash(lasting().id);
    lasting();
  },
};

export const oldLeader: Trial = {
  name: 'old-leader',
  title: 'The leader of a newer term wins',
  paper: '§5.1',
  says: 'A leader is cut off, and the others elect one in a newer term. When the old one comes back, it is the one that steps down.',
  runs: 2,
  nodes: () => nodesNamed(3),
  play: (run) =>
    expect(run, symptoms.leadersConfused, (run) => {
      const old = elect(run);
      isolate(run, old.id);
      const next = elect(run, others(run, old.id));
      if (next.term <= old.term) miss(`${old.id} and ${next.id} both lead term ${next.term}`);
      const isContested = stillLeads(run, old);
      run.heal();
      // The old leader is heard first.
      beat(run, old.id);
      elect(run);
      if (isContested && !stillLeads(run, next))
        miss(`${next.id} led term ${next.term}, and gave way to ${old.id} of term ${old.term}`);
    }),
};

/** Splits the network. No node in a group that is not a majority may become leader. */
const electNobody = (run: Run, forMs: number, ...groups: NodeId[][]) =>
  expect(run, symptoms.minorityLeads, (run) => {
    const { nodes } = run.cluster;
    const tooFew = groups.filter((group) => 2 * group.length <= nodes.length).flat();
    run.partition(...groups);
    const leader = waitFor(run, forMs, () => tooFew.find((id) => leads(run, id)));
    const group = groups.find((each) => leader !== undefined && each.includes(leader));
    if (group)
      miss(`${leader} leads, but it reaches only ${group.length} of ${nodes.length} nodes`);
  });

export const majorityElects: Trial = {
  name: 'majority-elects',
  title: 'A majority elects a leader, and a minority does not',
  paper: '§5.2',
  says: 'Five nodes are split into three and two. The three elect a leader, and the two do not.',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => nodesNamed(5),
  play(run) {
    electNobody(run, 1000, ['A', 'B', 'C'], ['D', 'E']);
    elect(run, ['A', 'B', 'C']);
  },
};

export const evenSplit: Trial = {
  name: 'even-split',
  title: 'Half is not a majority',
  paper: '§5.2, Fig. 2 Candidates 2',
  says: 'Four nodes are split into two halves, so nobody can win. When the network heals, somebody does.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => nodesNamed(4),
  play(run) {
    electNobody(run, 900, ['A', 'B'], ['C', 'D']);
    // Now a candidate may get the votes of others, but only in a new term.
    for (const other of ['C', 'D', 'B', 'C', 'D']) {
      run.partition(['A', other], others(run, 'A', other));
      run.runFor(400);
    }
    run.heal();
    elect(run);
  },
};

export const scatteredTerms: Trial = {
  name: 'scattered-terms',
  title: 'Nodes in different terms elect a leader',
  paper: '§5.1, §5.2',
  says: 'Two of five nodes crash while they lead. One of the other three was cut off and has missed an election. These three elect a leader.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => nodesNamed(5),
  play(run) {
    const first = elect(run).id;
    const [away = 'A'] = others(run, first);
    run.crash(first);
    isolate(run, away);
    run.crash(elect(run, others(run, away)).id);
    run.heal();
    elect(run, undefined, 2 * leaderWithinMs);
    keepLeader(run, 400);
  },
};

/**
 * Leaders take turns until one of a one-digit term misses the election of its successor, and then stands itself. That exposes terms
 * that are compared as text, where "9" comes after "10". With PreVote, other runs seldom get that far.
 */
export const twoDigitTerms: ShortRun = {
  name: 'two-digit-terms',
  runs: 1,
  nodes: () => nodesNamed(3),
  play(run, seed, { commands }) {
    const late = new Set<number>();
    const lead = (leader: NodeId, ...voters: NodeId[]) =>
      winElection(run, leader, voters, () => converse(run, [leader, ...voters], { late }));
    const append = (leader: NodeId, ...followers: NodeId[]) => {
      if (commands) write(run, leader);
      beat(run, leader);
      converse(run, [leader, ...followers], { late });
    };
    let [old, next, voter] = ['C', 'A', 'B'];
    for (let turn = 0; turn < 9 && (run.stateOf(old).currentTerm ?? 0) < 9; turn++) {
      lead(next, voter, old);
      [old, next, voter] = [next, voter, old];
    }
    append(old, next, voter);
    lead(next, voter);
    append(next, voter);
    // The old leader learns of the new term from a reply, so its log stays as it is.
    holdBack(run, late);
    append(old, voter);
    startElection(run, [old, voter], old);
    converse(run, [old, voter], { late });
  },
};
