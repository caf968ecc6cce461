// The attacks on the rules with which a leader changes the configuration (§6). In `run.change`,
// `changeTo`, and `hasVoters`, the first node is the one that is asked, and the rest are the
// voters. With `foundedBy(three, five)`, five nodes run, but only A, B, and C start as voters. See
// lib/chapter/attack.ts for how to read an attack.

import {
  four,
  campaign,
  electA,
  five,
  leads,
  collectClientResults,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import { foundedBy } from '../../state.ts';
import {
  changeTo,
  hasVoters,
  loseLeader,
  removeTwoWhileBusy,
  replaceUnreachable,
} from './moves.ts';

/**
 * Plays out the harm if A decides without B and C, which are cut off from it. Returns a sentence
 * about the lost write, or false if the run takes another course.
 */
function splitBrain(run: Run): string | false {
  const results = collectClientResults(run, () => {
    run.request('A', 'x=1');
    run.settle();
  });
  loseLeader(run, 'B', 'C');
  campaign(run, 'B', 'C');
  return (
    results.length > 0 &&
    leads(run, 'B') &&
    'Then A commits x=1, and C elects B, which lacks that write.'
  );
}

export const secondChange: Attack = {
  name: 'a second change before the first is committed',
  rule: 'begin-change',
  nodes: five,
  start: foundedBy(three, five),
  targets: ['A'],
  play(run) {
    electA(run);
    run.partition(['A'], ['B', 'C', 'D', 'E']);
    changeTo(run, 'A', 'A', 'B');
    run.change('A', 'A');
    if (hasVoters(run, 'A', 'A')) {
      beaten({
        network: 'The network cuts A off. An administrator asks it to remove C, and then B.',
        node: 'Your A does both, and is now a majority by itself.',
        risk: 'B and C can still elect a leader of their own.',
        harm: () => splitBrain(run),
      });
    }

    run.heal();
    timeOut(run, 'A', 'heartbeat');
    changeTo(run, 'A', 'A', 'B', 'D');
    removeTwoWhileBusy(
      run,
      'A',
      ['D', 'E'],
      [
        'While clients keep writing, is your condition ever true? Which entries does a change really have to wait for?',
        'A change has to wait until the previous one is committed, but not for the writes of clients. The cluster goes on serving them throughout (§6, thesis §4.1).',
        'Do not wait for the end of the log. The previous change is committed if `latestConfiguration(me).index <= me.commitIndex`.',
      ],
    );
  },
  hints: [
    'Which configurations may be in use on some node right now? Does every majority of the oldest overlap every majority of the newest?',
    'A leader begins a change only after the previous one is committed (thesis §4.1). With one node added or removed, old and new majorities overlap. With two, they may not, and each could elect a leader.',
    'Add `latestConfiguration(me).index <= me.commitIndex` to the condition.',
  ],
};

/**
 * The bug in the dissertation's single-server changes, which Ongaro corrected in 2015. B and D are
 * a majority of B's voters [B, C, D], and A and C are a majority of A's voters [A, B, C].
 */
export const rivalChange: Attack = {
  name: 'a change that an earlier leader left behind',
  rule: 'begin-change',
  nodes: four,
  targets: ['B'],
  play(run) {
    electA(run);
    run.change('A', 'A', 'B', 'C');
    loseLeader(run, ...four);
    campaign(run, 'B', 'C', 'D');
    run.dropAll();
    run.change('B', 'B', 'C', 'D');
    if (hasVoters(run, 'B', 'B', 'C', 'D')) {
      beaten({
        network:
          'A removes D, but nobody hears of it. B is elected next, and is asked to remove A.',
        node: 'Your B does so right away.',
        risk: 'Now B and D are a majority, and so are A and C.',
        harm() {
          const results = collectClientResults(run, () => {
            run.request('B', 'x=1');
            run.settle('B', 'D');
          });
          run.dropAll();
          // The first attempt only tells A of B's term.
          campaign(run, 'A', 'C');
          campaign(run, 'A', 'C');
          return (
            results.length > 0 &&
            leads(run, 'A') &&
            "It commits x=1 with only D. Then C's vote is enough to elect A, which lacks that write."
          );
        },
      });
    }

    timeOut(run, 'B', 'heartbeat');
    changeTo(run, 'B', 'B', 'C', 'D');
  },
  hints: [
    'This leader has just been elected. If an earlier leader had begun a change, would this one know? Could a node that stores that change still win an election?',
    'A leader begins a change only after it has committed an entry of its own term. After that, no node can be elected with a rival change from an earlier term. The dissertation missed this (thesis §4.1), and Ongaro corrected it in 2015.',
    'Add `me.log.termAt(me.commitIndex) === me.currentTerm` to the condition.',
  ],
};

export const unawareVoters: Attack = {
  name: 'old voters that have not heard of the change',
  rule: 'leave-joint',
  nodes: five,
  start: foundedBy(three, five),
  targets: ['A'],
  play(run) {
    // The blame goes to the first step after which A has only the new voters.
    let leaveJointStep: number | undefined;
    run.listen(() => {
      if (leaveJointStep === undefined && hasVoters(run, 'A', 'A', 'D', 'E')) {
        leaveJointStep = run.steps;
      }
    });

    replaceUnreachable(run);
    if (leaveJointStep !== undefined) {
      beaten({
        network: 'A is asked to replace B and C with D and E, while B and C are cut off.',
        node: 'Your A ends joint consensus without them.',
        risk: 'B and C can still elect a leader of their own.',
        harm: () => splitBrain(run),
        step: leaveJointStep,
      });
    }

    run.heal();
    for (let beats = 0; beats < 2; beats++) timeOut(run, 'A', 'heartbeat');
    if (!hasVoters(run, 'A', 'A', 'D', 'E')) {
      failsJob({
        network: 'A is replacing B and C with D and E, and all five store the joint configuration.',
        node: 'Your A does not go on to the new one.',
        risk: 'The rule is too strict, and the cluster still depends on the old voters.',
      });
    }

    removeTwoWhileBusy(
      run,
      'A',
      ['D', 'E'],
      [
        'While clients keep writing, is your condition ever true? Which entry do the old voters really have to store?',
        'Once the joint configuration is committed, the leader can append the new one (§6). It need not wait for the writes that came after it.',
        'The condition is `latestConfiguration(me).index <= me.commitIndex`.',
      ],
    );
  },
  hints: [
    'From here on, the new voters decide alone. What keeps the old voters from doing so, too?',
    'The leader appends the new configuration only after the joint one is committed (§6). Then a majority of the old voters has it, so they can no longer elect a leader without the new ones.',
    'The condition is `latestConfiguration(me).index <= me.commitIndex`.',
  ],
  jobHints: [
    'Every node has the joint configuration. What is your condition still waiting for?',
    'Once the joint configuration is committed, the leader appends the new one (§6). The entry at commitIndex is itself committed.',
    'The condition is `latestConfiguration(me).index <= me.commitIndex`.',
  ],
};

export const unknownRemoval: Attack = {
  name: 'a removal that only the leader knows of',
  rule: 'resign',
  nodes: five,
  start: foundedBy(three, five),
  targets: ['A', 'C'],
  play(run) {
    run.prologue(() => campaign(run, 'A', 'B'));
    // A rule that is too eager makes A resign either as it wins, or at one of the next messages.
    if (leads(run, 'A')) run.prologue(() => run.settle());
    if (!leads(run, 'A')) {
      failsJob({
        network: 'A wins an election, and nobody has asked to remove it.',
        node: 'Your A steps down anyway.',
        risk: 'The cluster cannot keep a leader.',
        hints: [
          'This rule sees every event of every leader. Which leaders is it meant for?',
          'A leader resigns only if the configuration no longer includes it (§6).',
          'Add `!isVoter(me.configuration, me.id)` to the condition.',
        ],
      });
    }

    run.change('A', 'B', 'C');
    run.dropAll();
    if (!leads(run, 'A')) {
      beaten({
        network: 'A is asked to remove itself, and the network loses its messages about that.',
        node: 'Your A has already stepped down, so nobody sends them again.',
        risk: 'The change is left unfinished.',
        harm() {
          loseLeader(run, 'B', 'C');
          timeOut(run, 'B');
          return (
            leads(run, 'B') &&
            hasVoters(run, 'A', ...three) &&
            'B takes over and overwrites the change, and A is a voter again.'
          );
        },
      });
    }

    for (let beats = 0; beats < 2 && leads(run, 'A'); beats++) timeOut(run, 'A', 'heartbeat');
    if (leads(run, 'A')) {
      failsJob({
        network: 'A removes itself, and both B and C acknowledge that.',
        node: 'Your A keeps leading.',
        risk: 'The rule is too strict: the cluster depends on a machine that is about to be shut down.',
      });
    }

    run.prologue(() => {
      loseLeader(run, 'B', 'C');
      timeOut(run, 'C');
    });
    removeTwoWhileBusy(
      run,
      'C',
      ['A', 'C'],
      [
        'While clients keep writing, is your condition ever true? Which entry do the others need before they can do without this leader?',
        'A removed leader steps down once its removal is committed (§6, thesis §4.2.2). It need not wait for later writes: a client that gets no answer tries again with the next leader.',
        'The condition is `!isVoter(me.configuration, me.id) && latestConfiguration(me).index <= me.commitIndex`.',
      ],
    );
  },
  hints: [
    'Who else has the entry that removes the leader? Who is left to replicate it?',
    'A leader that removes itself steps down only once that configuration is committed (§6, thesis §4.2.2). Before that, the others may be unable to elect anybody without it. Meanwhile, it leads, but does not count itself.',
    'The condition is `!isVoter(me.configuration, me.id) && latestConfiguration(me).index <= me.commitIndex`.',
  ],
  jobHints: [
    'B and C can now do without A. Which part of your condition is still false?',
    'A removed leader steps down once its removal is committed (§6). The entry at commitIndex is itself committed.',
    'The condition is `!isVoter(me.configuration, me.id) && latestConfiguration(me).index <= me.commitIndex`.',
  ],
};
