import { beaten, chapterAfter, everyStep, failsJob, unsafe } from 'raft-notebook';
import { greeting } from './greeting.ts';

const nodes = ['A', 'B', 'C'];

const greetersOf = (state: object): string[] => Reflect.get(state, 'greeters') ?? [];

const noRepeats = everyStep({
  name: 'A greeter is listed once',
  paper: 'a variant',
  says: 'No node is twice in `greeters`.',
  breaks: ({ node, state }) =>
    new Set(greetersOf(state)).size < greetersOf(state).length
      ? [`${node} is greeted`, `${node} lists a greeter twice`]
      : undefined,
});

export default chapterAfter(3, {
  title: 'Greetings',
  node: greeting,
  checks: [unsafe(noRepeats, 'The list of greeters grows without end.')],
  hints: {
    greet: ['Who should hear of it?', 'Everybody.', 'Use act.broadcast.'],
    'note-greeter': ['What if A greets twice?', 'List it once.', 'Use includes.'],
  },
  scenarios: [
    {
      name: 'hello',
      title: 'A greets the others',
      about: 'A times out first.',
      nodes,
      script(run) {
        run.timeout('A');
        run.settle();
        run.mainPoint('B and C know A', 'Both list A as a greeter.');
      },
      outcome: { says: 'A leads.', nodes: { A: { role: 'leader' } } },
    },
  ],
  attacks: [
    {
      name: 'a first timeout',
      rule: 'greet',
      nodes,
      targets: ['A'],
      play(run) {
        run.timeout('A');
        if (!run.cluster.inFlight.some(({ message }) => message.type === 'Hello')) {
          failsJob({ network: 'A times out.', node: 'A greets nobody.', risk: 'Nobody knows A.' });
        }
      },
    },
    {
      name: 'a second greeting',
      rule: 'note-greeter',
      nodes,
      targets: ['B'],
      play(run) {
        run.timeout('A');
        run.timeout('A');
        run.settle();
        const { length } = greetersOf(run.stateOf('B'));
        const network = 'A greets B twice.';
        if (length === 0) failsJob({ network, node: 'B lists nobody.', risk: 'B forgets A.' });
        if (length > 1) beaten({ network, node: 'B lists A twice.', risk: 'The list grows.' });
      },
    },
  ],
});
