// The rules of chapter 8 in the wrong order, to show what happens if a node replies before it writes.

import { nodeFromRules } from '../../../lib/rules/node.ts';
import * as chapter5 from '../../05-conflict-backoff/conflict-backoff.ts';
import type { Persistence } from '../persistence.ts';
import * as chapter8 from '../persistence.ts';

const { init, rules } = chapter8.persistence;

/** The same rules in another order: entries are acknowledged before they are written. */
export const replyBeforeWrite = nodeFromRules<Persistence>({
  init,
  rules: rules
    .filter((rule) => rule !== chapter5.acknowledge)
    .flatMap((rule) =>
      rule === chapter8.truncateConflict ? [chapter5.acknowledge, rule] : [rule],
    ),
});
