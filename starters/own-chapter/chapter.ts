// What the chapter teaches and tests. Students get this file, so keep the solution out of it.

import { beaten, chapterAfter, departure, everyStep, failsJob, missGoal } from 'raft-notebook';
import type { CommitNotice } from './commit-notice.ts';
import { commitNotice } from './commit-notice.ts';

const nodes = ['A', 'B', 'C'];

const logWithTerms = (...terms: number[]) => terms.map((term) => ({ term, command: `x=${term}` }));

const namesAnEntry = everyStep({
  name: 'A notice names an entry',
  paper: 'our own addition to §5.3',
  says: "A notice has the index and the term of an entry in the sender's log.",
  breaks({ node, state, lost, effects = [] }) {
    // If the node crashes during the step, `lost` is the state that its effects come from.
    const { log } = (lost ?? state) as CommitNotice['state'];
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.message.type !== 'CommitNotice') continue;

      const { index, entryTerm } = effect.message as Partial<
        CommitNotice['messages']['CommitNotice']
      >;
      if (log.termAt(index ?? 0) !== entryTerm) {
        return [`${node} has no entry ${index} of term ${entryTerm}`, `${node} announces it`];
      }
    }
    return undefined;
  },
});

export default chapterAfter(6, {
  title: 'Commit notices',
  page: 'README.md',
  node: commitNotice,
  hints: {
    'announce-commit': [
      'How does the leader know that it has news?',
      'It compares commitIndex with announcedIndex, and then brings announcedIndex up to date.',
      'Use act.broadcast, and me.log.termAt for entryTerm.',
    ],
    'learn-from-notice': [
      'Can two logs have different entries at the same index?',
      'An entry is identified by its index and its term. And commitIndex never decreases.',
      'Compare me.log.termAt(notice.index) with the notice.',
    ],
  },
  checks: [
    departure(namesAnEntry, 'No follower can use the notice, so each has to wait for a heartbeat.'),
  ],
  scenarios: [
    {
      name: 'no-heartbeat-needed',
      title: 'The followers apply a command without a heartbeat',
      about: 'A leads, and a client sends it x=1. No timer runs out after that.',
      nodes,
      script(run) {
        run.timeout('A');
        run.settle();
        run.request('A', 'x=1');
        run.settle();
      },
      outcome: {
        says: 'B and C have applied x=1, which follows the no-op in the log.',
        nodes: { B: { lastApplied: 2 }, C: { lastApplied: 2 } },
      },
    },
  ],
  goals: [
    {
      name: 'applies-at-once',
      title: 'Followers apply a command before the next heartbeat',
      paper: 'our own addition to §5.3',
      says: 'Every node applies a command without waiting for a timer.',
      runs: 1,
      nodes: () => nodes,
      play(run) {
        run.timeout('A');
        run.settle();
        run.request('A', 'x=1');
        run.settle();
        const late = nodes.find((id) => run.stateOf(id).lastApplied !== 2);
        if (late) missGoal(`${late} has not applied x=1, and no message is in flight`);
      },
    },
  ],
  attacks: [
    {
      name: 'a notice about an entry that the node lacks',
      rule: 'learn-from-notice',
      nodes,
      targets: nodes,
      play(run) {
        // A appends x=1 at index 2, but can't send it. B's no-op is committed at that index.
        run.timeout('A');
        run.settle();
        run.partition(['A'], ['B', 'C']);
        run.request('A', 'x=1');
        run.settle();
        run.heal();
        run.timeout('B');
        run.settle('B', 'C');
        if (run.stateOf('C').commitIndex !== 2) {
          failsJob({
            network: "The network delivers B's notice about entry 2 to C, which has that entry.",
            node: 'Your C does not commit it.',
            risk: 'C has to wait for the next heartbeat.',
          });
        }

        run.deliver('CommitNotice', 'B', 'A');
        if (run.stateOf('A').commitIndex === 2) {
          beaten({
            network: "B's notice about entry 2 reaches A before the entry does.",
            node: 'Your A commits its own entry 2, x=1.',
            risk: 'A applies a command that B and C never will.',
          });
        }
      },
    },
    {
      name: 'a notice about an older entry than the node has',
      rule: 'learn-from-notice',
      nodes,
      targets: ['C'],
      // As in Figure 8, entry 2 of term 2 was committed in term 4, and C has a rival from term 3.
      start: {
        A: { currentTerm: 4, log: logWithTerms(1, 2, 4), commitIndex: 2 },
        B: { currentTerm: 4, log: logWithTerms(1, 2, 4) },
        C: { currentTerm: 3, log: logWithTerms(1, 3) },
      },
      play(run) {
        run.timeout('A');
        run.settle('A', 'B');
        run.deliver('CommitNotice', 'A', 'C');
        if (run.stateOf('C').commitIndex >= 2) {
          beaten({
            network: "A's notice about entry 2 of term 2 reaches C, whose entry 2 is from term 3.",
            node: 'Your C commits its own entry 2.',
            risk: 'C applies a command that A and B never will.',
          });
        }
      },
    },
    {
      name: 'a heartbeat with nothing new to announce',
      rule: 'announce-commit',
      nodes,
      targets: nodes,
      play(run) {
        let notices = 0;
        run.listen(({ event }) => {
          if (event?.type === 'CommitNotice') notices += 1;
        });

        run.timeout('A');
        run.settle();
        run.timeout('A', 'heartbeat');
        run.settle();
        if (notices > 2) {
          beaten({
            network: 'A commits its no-op, and later sends a heartbeat.',
            node: `Your nodes send ${notices} notices, but one from A to each follower is enough.`,
            risk: 'The extra notices load the network for nothing.',
          });
        }
      },
    },
  ],
});
