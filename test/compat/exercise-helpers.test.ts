// Students' exercises from earlier releases may import `sessionOf`. It needs a test of its own,
// because today's rules don't call it. A session is a node's record of a client's latest command,
// which has a sequence number.

import test from 'tape';
import { sessionOf } from '../../chapters/09-clients/state.ts';

test("sessionOf finds a session only for its client's latest command", (t) => {
  const annsSession = { sequence: 2, result: null };
  const state = { sessions: { ann: annsSession } };
  const findSession = (sender) => sessionOf(state, { command: 'x=1', ...sender });

  t.equal(findSession({ client: 'ann', sequence: 2 }), annsSession);
  t.equal(findSession({ client: 'ann', sequence: 1 }), undefined, 'an earlier command');
  t.equal(findSession({ client: 'ben', sequence: 2 }), undefined, 'another client');
  t.equal(findSession({}), undefined, 'a command without a client');
  t.end();
});
