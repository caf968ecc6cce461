// The attacks of chapter 10.

import { chapter } from '../../../chapters/10-snapshots/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/10-snapshots.ts';

const slip = slipsOf(student);

const unapplied = 'an entry that is not applied yet';
const misplaced = 'a chunk that arrives twice, or too early';

checkAttacks(chapter, student, [
  [
    slip('compact-log', 'Index: me.lastApplied', 'Index: me.log.lastIndex'),
    unapplied,
    /up to index 5.*at index 4/,
  ],
  [slip('compact-log', 'Index: me.lastApplied', '$& - 1'), unapplied, /x is abc, not ab/],
  [slip('compact-log', 'me.sessions', '{}'), unapplied, /without Ann's session/],
  [slip('compact-log', /act.persist.*/, ''), unapplied, /whole log again/],
  [slip('compact-log', 'snapshot: me.snapshot,', ''), unapplied, /restarts.*no snapshot/],
  [slip('store-chunk', 'offset ===', 'offset <='), misplaced, /both copies.*nothing for z/],
  [slip('store-chunk', 'offset ===', 'offset >='), misplaced, /as the beginning.*nothing for x/],
  [slip('store-chunk', 'data.length', '$& + 1'), misplaced, /too strict/],
  [slip('store-chunk', '&&', '&& !install.done &&'), misplaced, /stuck with 4/],
  [
    slip('store-chunk', /lastIncludedIndex/g, 'term'),
    'a late chunk of another snapshot',
    /holds 3 for z/,
  ],
  [
    { 'discard-log': ['me.commitIndex < install.lastIncludedIndex'] },
    'a snapshot that ends before the log does',
    /write is lost/,
  ],
  [{ 'skip-old-snapshot': ['true'] }, 'a long log of the wrong entries', /skips it/],
  [slip('skip-old-snapshot', '<=', '==='), 'a long log of the wrong entries', /from 5 back to 4/],
]);
