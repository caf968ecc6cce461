import { beaten, chapterAfter, everyStep, failsJob, logOf, missGoal, unsafe } from 'raft-notebook';
import { witness } from './witness.ts';

const nodes = ['A', 'B', 'W'];
const onlyTerms = everyStep({
  name: 'A witness stores no commands',
  paper: 'thesis §11.7.4',
  says: "Each of W's entries has the command '-'.",
  breaks: ({ node, state }) =>
    node === 'W' &&
    logOf(state)
      .entriesFrom(1)
      .some(({ command }) => command !== '-')
      ? ['W is a witness', 'W stores a command']
      : undefined,
});

export default chapterAfter(7, {
  title: 'A witness',
  node: witness,
  without: [
    'Log Matching',
    'Only entries that match the leader count',
    'An election timeout starts an election',
  ],
  checks: [unsafe(onlyTerms, 'The witness needs as much disk as any other node.')],
  hints: {
    'start-pre-vote': ['What could W send as leader?', 'W must not stand.', 'Compare me.id.'],
    'forget-commands': [
      'What does a vote depend on?',
      'Keep each term.',
      'Use upTo(0) and append.',
    ],
    'apply-committed': ['What would W apply?', 'W applies nothing.', 'Compare me.id.'],
  },
  scenarios: [
    {
      name: 'commits-with-witness',
      title: 'A commits with only the witness',
      about: 'B is down.',
      nodes,
      script(run) {
        run.timeout('A');
        run.settle();
        run.crash('B');
        run.request('A', 'x=1');
        run.settle();
        run.mainPoint('Only A has x=1', 'W stores the term of the entry, but not its command.');
      },
      outcome: { says: 'x=1 is committed.', nodes: { A: { commitIndex: 2 } } },
    },
  ],
  goals: [
    {
      name: 'two-and-a-witness',
      title: 'Commits with a witness',
      paper: 'thesis §11.7.4',
      says: 'Once the faults end, A and B apply a command.',
      runs: 10,
      nodes: () => nodes,
      play(run) {
        run.runFor(2000, { drop: 0.1, requestEveryMs: 200, partitionEveryMs: 600 });
        run.heal();
        run.runFor(3000, { requestEveryMs: 300 });
        if (!run.stateOf('A').lastApplied || !run.stateOf('B').lastApplied)
          missGoal('A or B applies nothing');
      },
    },
  ],
  attacks: [
    {
      name: 'a witness that times out first',
      rule: 'start-pre-vote',
      nodes,
      targets: nodes,
      play(run) {
        run.timeout('W');
        run.settle();
        if (run.leaders().length)
          beaten({
            network: 'W times out first.',
            node: 'Your W leads.',
            risk: 'It has no commands to send.',
          });
        run.timeout('A');
        run.settle();
        if (!run.leaders().length)
          failsJob({
            network: 'A times out.',
            node: 'Your A does not lead.',
            risk: 'Nobody will.',
          });
      },
    },
  ],
});
