// Figure 7 of the paper: a leader and six followers (a)–(f) that lack entries, have extra ones, or both. It runs with both
// rules for going back, so that they can be compared.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { elect } from '../../04-replication/scenarios/elect.ts';
import { conflictBackoff } from '../conflict-backoff.ts';

/** A log with these terms. Each command says its term and index: `a=1` is from term 1, `d=4` from term 4. */
const logOf = (terms: string) =>
  [...terms].map((term, place) => ({
    term: Number(term),
    command: `${' abcdefg'[Number(term)]}=${place + 1}`,
  }));

/** L is the leader. A to F are the followers (a) to (f) of the figure. */
const terms = {
  L: '1114455666',
  A: '111445566',
  B: '1114',
  C: '11144556666',
  D: '111445566677',
  E: '1114444',
  F: '11122233333',
};

const nodes = Object.keys(terms);

/** Term 7 was the last one with a leader. */
const start = Object.fromEntries(
  Object.entries(terms).map(([node, log]) => [node, { currentTerm: 7, log: logOf(log) }]),
);

export const figure7Election: Scenario = {
  name: 'figure-7-election',
  title: 'Figure 7: who votes for the leader',
  about:
    'L asks all others for their votes. Some of them have longer logs, and some have newer ones.',
  nodes,
  start,
  script(run) {
    run.timeout('L');
    run.settle();
  },
  outcome: {
    says: 'A, B, E, and F vote for L. C has a longer log, and D has a newer one.',
    nodes: {
      L: { role: 'leader' },
      C: { votedFor: null },
      D: { votedFor: null },
      F: { votedFor: 'L' },
    },
  },
};

/** L repairs the logs of A to E. */
function repairUpToE(run: Run): void {
  run.turningPoint(
    "Six logs differ from the new leader's",
    "Some lack entries, some have extra ones, and some both. L can't see them. It guesses that each ends where its own does, and will go back when a follower says no.",
  );
  run.note(
    'L has just been elected. It assumes that every log ends where its own does. To keep the run simple, it finishes with one follower before it turns to the next. A real leader talks to all of them at once.',
  );
  run.timeout('L', 'heartbeat');
  run.note('A lacks one entry, so one rejection is enough.');
  run.settle('L', 'A');
  run.note("B's log is much shorter.");
  run.settle('L', 'B');
  run.note('C has everything that L has, and one more entry. It has no reason to reject.');
  run.settle('L', 'C');
  run.settle('L', 'D');
  run.note("E's log is shorter, and it ends with term 4 where L has term 5.");
  run.settle('L', 'E');
  run.note('F has entries from terms 2 and 3, and L has neither.');
}

/** L's first command removes the last differences. */
function takeCommand(run: Run): void {
  run.ask(
    'L takes its first command and sends it out. What happens to the extra entries of C and D?',
    'The new entry conflicts with the first extra one, so C and D will delete them all when it arrives.',
    ['They are deleted', 'They move after the new one', 'L copies them to its log'],
  );
  run.request('L', 'h=11');
  run.settle();
  stepsBack(run, 6).turningPoint(
    'All seven logs are the same',
    "F is the last to store L's first new entry. That entry conflicted with the extra entries of C and D, so they truncated their logs. L's own log has only grown: a leader never changes its entries.",
    { arrived: ['L>C', 'L>D', 'L>F'] },
  );
}

const outcome = {
  says: "All logs are the same as L's.",
  nodes: Object.fromEntries(
    nodes.map((node) => [node, { log: [...logOf(terms.L), { term: 8, command: 'h=11' }] }]),
  ),
};

export const figure7: Scenario = {
  name: 'figure-7',
  title: 'Figure 7, one term at a time',
  about:
    'The logs of Figure 7. Each time a follower rejects its entries, the leader skips a whole term.',
  story: {
    stake:
      'After a few crashes, logs can be a mess: Figure 7 of the Raft paper shows six followers that lack entries, have extra ones, or both. The new leader, L, has to make them all match its own. For each, it moves a marker, nextIndex, back to where the logs agree, and it takes a shortcut: a whole term at a time.',
    teaches:
      "However the logs came to differ, one procedure repairs them: go back to where they match, and copy the leader's from there (§5.3). With the shortcut, that costs about one rejection per conflicting term, instead of one per entry. Extra entries at the end of a log stay until one of the leader's conflicts with them.",
  },
  ...startAfter(conflictBackoff, nodes, (run) => elect(run, 'L', 'A', 'B', 'E', 'F'), start),
  shows: { nextIndex: true, majorities: false, clients: false },
  script(run) {
    repairUpToE(run);
    run.turningPoint(
      'L has repaired A, B, and E',
      "Each rejection says where the follower's log ends, or which of its terms conflicts, so four rejections were enough. C and D have all that L has, and never said no. F is next.",
      { arrived: ['A>L', 'B>L', 'E>L'] },
    );
    run.roundTrip('AppendEntries', 'L', 'F');
    run.turningPoint(
      "L skips all of F's term 3",
      "F has rejected the heartbeat: at index 10, it has term 3, which starts at index 7. L has nothing from term 3, so it moves F's nextIndex from 11 straight to 7.",
    );
    run.roundTrip('AppendEntries', 'L', 'F');
    run.deliver('AppendEntries', 'L', 'F');
    run.mainPoint(
      'F deletes eight entries',
      "A second rejection made L skip term 2 as well, so it sends from index 4. Before that index, the logs match. So F truncates its log there, and starts to copy L's.",
    );
    run.settle('L', 'F');
    takeCommand(run);
  },
  whyNot: [
    {
      'They move after the new one': 'An entry never changes its index.',
      'L copies them to its log': 'Entries flow only from the leader to its followers.',
    },
  ],
  outcome,
};

export const figure7OneByOne: Scenario = {
  ...figure7,
  name: 'figure-7-one-by-one',
  title: 'Figure 7, one index at a time',
  about:
    'The logs of Figure 7. Each time a follower rejects its entries, the leader goes back by one index.',
  story: {
    stake:
      "These are the six untidy logs from Figure 7 of the Raft paper again, repaired with the paper's basic rule. After each rejection, the leader moves nextIndex, the place from which it sends, back by a single entry. The result is the same, but it takes 19 rejections instead of 6.",
    teaches:
      'Skipping a whole term changes how long a repair takes, not how it ends. Going back by one costs a round trip per entry, which hurts only if a follower is far off. The paper doubts that the shortcut is needed, because failures are rare and logs seldom differ by much (§5.3).',
  },
  repeats: 'figure-7',
  variant: 'one-by-one-with-own-term-commits',
  script(run) {
    repairUpToE(run);
    run.turningPoint(
      'A, B, and E are repaired',
      "That took 12 rejections, because this leader goes back by only one index each time, as in the paper's basic algorithm. C and D have all that L has, and never said no. F is next.",
      { arrived: ['A>L', 'B>L', 'E>L'] },
    );
    run.roundTrip('AppendEntries', 'L', 'F');
    run.mainPoint(
      'L goes back by one index',
      "F has rejected the heartbeat, so L moves F's nextIndex from 11 to 10 and tries again. But their logs match only up to index 3.",
    );
    for (let more = 0; more < 6; more++) run.roundTrip('AppendEntries', 'L', 'F');
    run.deliver('AppendEntries', 'L', 'F');
    run.turningPoint(
      'After seven rejections, F accepts',
      "L has reached index 4, so F truncates its log from there on and starts to copy L's. Skipping a whole term at a time would have taken two rejections.",
    );
    run.settle('L', 'F');
    takeCommand(run);
  },
};
