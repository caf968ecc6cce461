// The node for the tour's first stop. It keeps copies in the obvious way: any node takes a write,
// and passes it on to the others. That does not work, because two simultaneous writes can end up in
// different orders. It borrows Raft's message and log format, with a fixed term of 1.

import type { NodeState } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';

interface Copying {
  state: NodeState & { log: Log };
  messages: { AppendEntries: { entries: readonly { term: number; command: string }[] } };
}

const { rule } = rulesFor<Copying>();

export const copying = nodeFromRules<Copying>({
  init: (id, peers) => ({ id, peers, role: 'follower', log: Log.of([]) }),
  rules: [
    rule({
      name: 'take-write',
      paper: 'not Raft',
      says: 'A node adds a write to its log, sends it to all others, and tells the client that it is done.',
      on: 'ClientRequest',
      then(me, { command }, act) {
        const entries = [{ term: 1, command }];
        me.log = me.log.append(entries);
        act.broadcast({ type: 'AppendEntries', entries });
        act.answer(command, true, me.id);
      },
    }),
    rule({
      name: 'take-copy',
      paper: 'not Raft',
      says: 'A node adds what it receives to its log.',
      on: 'AppendEntries',
      then(me, { entries }) {
        me.log = me.log.append(entries);
      },
    }),
  ],
});
