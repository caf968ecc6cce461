// Runs of chapter 11 that show why a leader first commits an entry of its own term, and only then changes the configuration.

import { noNode } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from './lead.ts';

/**
 * A leads term 1 and has appended a configuration that adds E, but only E stores it. Then B is elected for term 2 by the old
 * voters, and A steps down and hears of term 2.
 */
const unfinishedChange = ledByA(['A', 'B', 'C', 'D'], ['E'], (run) => {
  run.change('A', 'A', 'B', 'C', 'D', 'E');
  run.roundTrip('AppendEntries', 'A', 'E');
  run.roundTrip('AppendEntries', 'A', 'E');
  run.deliver('AppendEntries', 'A', 'E');
  run.dropAll();
  for (const node of ['B', 'C', 'D', 'E']) run.timeout(node, 'contact');
  elect(run, 'B', 'C', 'D');
  run.dropAll();
  while (run.stateOf('A').role === 'leader') run.timeout('A');
  run.timeout('A');
  run.roundTrip('PreVote', 'A', 'D');
});

/** B leads term 2, and A has heard of that. */
function split(run: Run): void {
  run.note(
    'B leads term 2. Then the network splits: B and C on one side, A, D, and E on the other.',
  );
  run.partition(['B', 'C'], ['A', 'D', 'E']);
}

/** A is about to be elected for term 3 by D and E: only E's vote is missing. */
function electA(run: Run): void {
  run.timeout('A');
  run.prologue(() => {
    run.note('D votes for A.', { A: { votesGranted: ['A', 'D'] } });
    for (const node of ['D', 'E']) run.roundTrip('PreVote', 'A', node);
    run.roundTrip('RequestVote', 'A', 'D');
  });
  run.deliver('RequestVote', 'A', 'E');
}

export const noOwnEntryFirst: Scenario = {
  name: 'no-own-entry-first',
  title: 'Two leaders make one change each',
  about:
    'The rules for single-server changes as they were first published. A was adding E when B was elected for term 2.',
  story: {
    stake:
      "Changing one voter at a time is supposed to keep all majorities overlapping. But as first published, in Ongaro's dissertation, the rules had a bug: two leaders could each make a different change to the same list. These nodes lack the fix, and elect a leader that lacks committed entries.",
    teaches:
      "A leader starts a change only once the previous one is committed, but B never saw A's. The fix, which Ongaro published in 2015 as a correction to thesis §4.1, is that a leader commits an entry of its own term before it changes the voters. For that, B would have needed a third copy, on A or on D. A copy on A would have replaced the unfinished change, and one on D would have made D refuse to vote for A.",
  },
  challenge: 'bug-of-2015',
  ...unfinishedChange,
  variant: 'no-own-entry-first',
  script(run) {
    split(run);
    run.turningPoint(
      "B leads, and doesn't know of A's change",
      'A led term 1 and began to add E to the four voters, but only E got that entry. Then B was elected, and now the network splits. By the rules as first published, B may make a change right away.',
    );
    run.ask(
      'B is asked to remove A. By how many nodes will the configurations of A and B differ?',
      'They differ by two, although each leader changes only one node. A now uses the voters A to E, and B will use B, C, and D.',
      ['Two', 'One', 'Three'],
    );
    run.change('B', 'B', 'C', 'D');
    run.note("C stores B's new configuration. That is two of B, C, and D, so it is committed.", {
      B: { commitIndex: 3 },
    });
    run.roundTrip('AppendEntries', 'B', 'C');
    run.turningPoint(
      'B removes A, and commits that with C',
      "B's voters are now B, C, and D, so two copies are a majority. A's are still all five. Each leader changed only one voter, but their lists differ by two, and each side has a quorum of its own.",
    );
    run.beatUntilTimeout('A', 'B', 'C');
    run.note('A asks for pre-votes. It needs three of the five nodes in its configuration.');
    electA(run);
    run.ask(
      'A times out, and gets the votes of D and E. Which of these three stores what B has committed?',
      'None of the three stores it. Only B and C do, so the majorities of A and B have no node in common.',
      [noNode, 'A', 'D', 'E'],
    );
    run.deliver('RequestVoteReply', 'E', 'A');
    run.mainPoint(
      "A is elected without B's committed entries",
      'A wins term 3 with three of its five voters. Only B and C have what B committed, and A did not need their votes.',
      { arrived: ['D>A', 'E>A'] },
    );
  },
  outcome: {
    says: 'A leads term 3 without an entry that was committed in term 2.',
    nodes: { A: { role: 'leader', currentTerm: 3 }, B: { commitIndex: 3 } },
    violates: 'Leader Completeness',
  },
};

export const ownEntryFirst: Scenario = {
  name: 'own-entry-first',
  title: 'A change right after an election',
  about:
    'A was adding E when B was elected for term 2. Now B is asked for another change, with the corrected rules.',
  story: {
    stake:
      "A new leader can't know whether its predecessor left a half-finished change of the voters on other nodes. If it made a change of its own, the two lists could have majorities with no node in common. So it first has to commit an entry of its own term, the no-op that it appends when it is elected.",
    teaches:
      "Only one side can succeed: B's no-op needs three of the four old voters, A's election needs three of its five, and those two groups always share a node. Had the no-op come first, that node would have refused to vote for A's older log, or, if it was A itself, dropped the unfinished change. This rule is the correction of 2015 to thesis §4.1.",
  },
  repeats: 'no-own-entry-first',
  ...unfinishedChange,
  script(run) {
    split(run);
    run.turningPoint(
      'B leads, and is about to be asked for a change',
      'A led term 1 and began to add E, but only E got that entry. Then B was elected, and now the network splits. These nodes follow the corrected rules.',
    );
    run.ask(
      'B is asked to remove A. If it did that at once, which side of the network would have a quorum of its own configuration?',
      "Both would: B and C are two of three, and A, D, and E are three of five. So B refuses. First, a majority of A, B, C, and D must store its first entry. After that, a node whose log ends with A's change can no longer be elected.",
      ['Both sides', 'Only B and C', 'Only A, D, and E', 'Neither side'],
    );
    run.change('B', 'B', 'C', 'D');
    run.mainPoint(
      'B refuses the change for now',
      "B is asked to remove A. If it did, both sides would have a quorum: B and C are two of B's three voters, and A, D, and E are three of A's five. B cannot know of A's change, so it must first commit an entry of its own term.",
    );
    run.prologue(() => run.timeout('B', 'heartbeat'));
    run.deliver('AppendEntries', 'B', 'C');
    run.note("B and C store B's first entry. Two of four nodes are not enough to commit it.");
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.turningPoint(
      "B can't commit its first entry",
      "B's voters are still A, B, C, and D, and it reaches only C. Two of four are not a quorum.",
    );
    run.beatUntilTimeout('A', 'B', 'C');
    run.note('A asks for pre-votes. It needs three of the five nodes in its configuration.');
    electA(run);
    run.deliver('RequestVoteReply', 'E', 'A');
    run.turningPoint(
      'A is elected, and nothing is lost',
      "A goes by its own list of five voters, and wins term 3 with D and E. It lacks B's entry, but that was never committed. B has not heard of term 3 yet.",
      { arrived: ['D>A', 'E>A'] },
    );
  },
  outcome: {
    says: 'A leads term 3. B had committed nothing in term 2, so nothing is lost.',
    nodes: {
      A: { role: 'leader', currentTerm: 3, configuration: [['A', 'B', 'C', 'D', 'E']] },
      B: { role: 'leader', currentTerm: 2, commitIndex: 1 },
    },
  },
};
