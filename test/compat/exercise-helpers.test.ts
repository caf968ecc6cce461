// No rule of ours calls this function anymore, and no solution in test/released does.

import test from 'tape';
import { sessionOf } from '../../chapters/09-clients/state.ts';

test("sessionOf finds a session only for its client's latest command", (t) => {
  const ann = { sequence: 2, result: null };
  const found = (request) => sessionOf({ sessions: { ann } }, { command: 'x=1', ...request });
  t.equal(found({ client: 'ann', sequence: 2 }), ann);
  for (const other of [{ client: 'ann', sequence: 1 }, { client: 'ben', sequence: 2 }, {}])
    t.equal(found(other), undefined);
  t.end();
});
