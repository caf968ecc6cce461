// A simulated student of chapter 10: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => {
  const snapshotEnd = knows('an entry that is not applied yet')
    ? 'me.lastApplied'
    : 'me.log.lastIndex';

  // discard-log takes two repairs: first it discards every log, and then too few.
  const roughConflict = knows('a snapshot that ends before the log does')
    ? '(me.log.termAt(install.lastIncludedIndex) ?? 0) < install.lastIncludedTerm'
    : 'true';
  const exactConflict = 'me.log.termAt(install.lastIncludedIndex) !== install.lastIncludedTerm';

  // skip-old-snapshot takes two repairs to find the index up to which it needs no snapshot.
  const storedUpTo = knows('a long log of the wrong entries')
    ? 'me.log.lastIncludedIndex'
    : 'me.log.lastIndex';
  const coveredUpTo = knows('a snapshot that arrives late') ? 'me.lastApplied' : storedUpTo;

  return {
    'compact-log': [
      `${snapshotEnd} - me.log.lastIncludedIndex >= compactAfter`,
      `const log = { lastIncludedIndex: ${snapshotEnd}, lastIncludedTerm: me.log.termAt(${snapshotEnd}) ?? 0 };
    me.snapshot = { ...log, machine: me.machine, sessions: me.sessions };
    me.log = me.log.compactedTo(log.lastIncludedIndex, log.lastIncludedTerm);
    act.persist({ snapshot: me.snapshot, log })`,
    ],
    'store-chunk': [
      all(
        knows('a chunk that arrives twice, or too early') &&
          'install.offset === me.receiving?.data.length',
        knows('a late chunk of another snapshot') &&
          'install.lastIncludedIndex === me.receiving?.lastIncludedIndex',
      ),
    ],
    'discard-log': [
      knows('a log that conflicts with the snapshot') ? exactConflict : roughConflict,
    ],
    'skip-old-snapshot': [`install.lastIncludedIndex <= ${coveredUpTo}`],
  };
};

/**
 * Other conditions for compact-log. Those in `ignored` don't keep to the threshold `compactAfter`,
 * and must lose an attack. Those in `kept` measure differently or wait longer, and must survive.
 */
export const thresholds = {
  ignored: [
    'true',
    'me.lastApplied >= compactAfter',
    'me.log.lastIndex >= compactAfter',
    'me.lastApplied > me.log.lastIncludedIndex',
    'me.lastApplied >= compactAfter && me.lastApplied > me.log.lastIncludedIndex',
    'me.lastApplied % compactAfter === 0',
    'me.lastApplied >= compactAfter && me.snapshot === null',
    'me.lastApplied - me.log.lastIncludedIndex === compactAfter',
    'me.log.lastIndex - me.log.lastIncludedIndex >= compactAfter',
  ],
  kept: [
    'me.lastApplied - me.log.lastIncludedIndex > compactAfter',
    'me.lastApplied - me.log.lastIncludedIndex >= 2 * compactAfter',
    'me.lastApplied - me.log.lastIncludedIndex >= 3 * compactAfter',
    'me.lastApplied - (me.snapshot?.lastIncludedIndex ?? 0) >= compactAfter',
    'me.commitIndex - me.log.lastIncludedIndex >= compactAfter',
    'me.log.lastIndex - me.log.lastIncludedIndex >= compactAfter && me.lastApplied > me.log.lastIncludedIndex',
  ],
};
