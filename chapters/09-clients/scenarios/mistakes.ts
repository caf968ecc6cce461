// The rules of chapter 9, but with leaders that answer reads too early, to show what goes wrong.

import { execute } from '../../../lib/node/key-value.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { clients, readByIndex } from '../clients.ts';
import type { Clients } from '../state.ts';
import { whose } from '../state.ts';

const { refine } = rulesFor<Clients>();

/** A leader that answers a read at once, without checking that it still leads. */
export const readAtOnce = refine(readByIndex, {
  says: 'Answer a read at once, without checking that you still lead.',
  then(me, request, act) {
    const { result } = execute(me.machine, request.command);
    act.answer(request.command, true, me.id, { ...whose(request), result });
  },
});

export const readsAtOnce = replacing(clients, readAtOnce);

/** A leader that checks that it still leads, but may not know everything that is committed. */
export const readTooEarly = refine(readByIndex, {
  says: 'Check that you still lead, but not whether an entry of your own term is committed.',
  when: { 'an entry of its own term is committed': () => true },
});

export const readsTooEarly = replacing(clients, readTooEarly);
