// The rules of chapter 10 with a mistake, to show what goes wrong.

import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import * as chapter10 from '../snapshots.ts';
import type { Snapshots } from '../state.ts';

const { refine } = rulesFor<Snapshots>();

/** Discards the entries in one write, and writes the snapshot in another. */
export const compactInTwoWrites = refine(chapter10.compactLog, {
  says: 'Discard the entries that are applied, and then write the snapshot that replaces them.',
  then(me, event, act) {
    const lastIncludedIndex = me.lastApplied;
    const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0;
    const { machine, sessions } = me;
    me.snapshot = { lastIncludedIndex, lastIncludedTerm, machine, sessions };
    me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
    act.persist({ log: { lastIncludedIndex, lastIncludedTerm } });
    act.persist({ snapshot: me.snapshot });
  },
});

export const logBeforeSnapshot = replacing(chapter10.snapshots, compactInTwoWrites);
