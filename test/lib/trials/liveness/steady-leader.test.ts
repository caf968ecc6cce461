// While nothing is lost, every client gets an answer without asking again, wherever it asks.

import test from 'tape';
import { steadyLeader } from '../../../../lib/trials/liveness/steady-leader.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { chapterNamed } from '../../../support.ts';

function problemOf({ chapter, node }) {
  const { abilities } = chapterNamed(chapter).rubric;
  const problemIn = (seed) => playTrial(steadyLeader, node, seed, [], abilities).problem;
  return problemIn(0) ?? problemIn(1) ?? problemIn(2);
}

for (const [name, says] of Object.entries({
  'follower-ignores-clients': /the follower . receives x=0, .* the client still has no answer/,
  'refusal-names-no-client':
    /none of the answers includes both the client name C1 and the sequence number 3/,
  'answers-only-the-last-read': /has not answered the client C\d, who sent y\?/,
})) {
  test(`a client misses its answer because of the mistake ${name}`, (t) => {
    t.match(problemOf(bugs.find((bug) => bug.name === name)) ?? '', says);
    t.end();
  });
}

test('a follower may pass a command on to its leader instead of refusing it', (t) => {
  const chapter = '04-replication';
  const ours = chapterNamed(chapter).node;
  const step = (state, event) => {
    const { type, command } = event;
    if (type === 'Forward') return ours.step(state, { type: 'ClientRequest', command });
    if (type !== 'ClientRequest' || state.role === 'leader') return ours.step(state, event);
    const message = { type: 'Forward', from: state.id, to: state.leaderId, command };
    return { state, effects: [{ type: 'send', message }] };
  };
  t.equal(problemOf({ chapter, node: { init: ours.init, step } }), undefined);
  t.end();
});
