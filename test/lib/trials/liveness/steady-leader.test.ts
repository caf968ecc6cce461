// The trial steady-leader is the grader's test of normal operation. While no message is lost, it
// expects every client to get an answer without asking again, whichever node it asks.

import test from 'tape';
import { steadyLeader } from '../../../../lib/trials/liveness/steady-leader.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { chapterNamed } from '../../../support.ts';

/** Plays the trial with three seeds, and returns the message of the first run that fails. */
function findProblem(chapter, node) {
  const { abilities } = chapterNamed(chapter).rubric;
  const playSeed = (seed) => playTrial(steadyLeader, node, seed, [], abilities).problem;
  return playSeed(0) ?? playSeed(1) ?? playSeed(2);
}

const messagesByMistake = {
  // "the follower B receives x=0, and after 1000 ms, the client still has no answer"
  'follower-ignores-clients': /the follower . receives x=0, .* the client still has no answer/,
  'refusal-names-no-client':
    /none of the answers includes both the client name C1 and the sequence number 3/,
  // "after 3250 ms, the leader B has not answered the client C7, who sent y?"
  'answers-only-the-last-read': /has not answered the client C\d, who sent y\?/,
};

for (const [mistake, message] of Object.entries(messagesByMistake)) {
  test(`a node with the mistake ${mistake} fails, because a client gets no answer`, (t) => {
    const { chapter, node } = bugs.find(({ name }) => name === mistake);

    const problem = findProblem(chapter, node);

    t.match(problem ?? '', message);
    t.end();
  });
}

test('a follower may pass a command on to its leader instead of refusing it', (t) => {
  const chapter = '04-replication';
  const ours = chapterNamed(chapter).node;
  const forwardingNode = {
    init: ours.init,
    step(state, event) {
      const { type, command } = event;
      if (type === 'Forward') return ours.step(state, { type: 'ClientRequest', command });
      if (type !== 'ClientRequest' || state.role === 'leader') return ours.step(state, event);

      const message = { type: 'Forward', from: state.id, to: state.leaderId, command };
      return { state, effects: [{ type: 'send', message }] };
    },
  };

  t.equal(findProblem(chapter, forwardingNode), undefined);
  t.end();
});
