// Mistakes in Paxos: promises that are not asked for, not kept, or not listened to.

import { promiseNotWritten, withoutPromises } from '../../chapters/12-paxos/scenarios/mistakes.ts';
import * as chapter12 from '../../chapters/12-paxos/paxos.ts';
import type { PaxosState } from '../../chapters/12-paxos/state.ts';
import type { RuleNode } from '../../lib/rules/node.ts';
import type { Bug } from './bug.ts';
import { inChapter12 } from './in-chapter.ts';

const chapter = '12-paxos';

/** A candidate that chooses its proposal in another way. */
const proposing = (valueOf: (me: PaxosState) => string) =>
  inChapter12(chapter12.propose, {
    then(me, event, act) {
      const value = valueOf(me);
      me.role = 'leader';
      me.accepted = { term: me.currentTerm, command: value };
      me.acceptedBy = [me.id];
      act.persist({ accepted: me.accepted });
      act.broadcast({ type: 'Accept', term: me.currentTerm, value });
    },
  });

/** A node whose rule does its work, and then sets some fields from the state before and after. */
function overwriting(
  node: RuleNode<PaxosState>,
  ruleName: string,
  fieldsOf: (before: PaxosState, after: PaxosState) => Partial<PaxosState>,
) {
  return node.edited(ruleName, (rule) => ({
    ...rule,
    then(state, event, act) {
      // `edited` types its rule for any protocol, but this node has only Paxos's rules.
      const me = state as PaxosState;
      const before = { ...me };
      rule.then(state, event, act);
      Object.assign(me, fieldsOf(before, me));
    },
  }));
}

const keepsAcceptances = overwriting(chapter12.paxos, 'propose', ({ id, acceptedBy }) => ({
  acceptedBy: [...new Set([...acceptedBy, id])].sort(),
}));

const keepsPromises = overwriting(chapter12.paxos, 'prepare', (before, after) => ({
  promises: { ...before.promises, ...after.promises },
}));

export const paxosBugs: readonly Bug[] = [
  {
    name: 'no-promise-phase',
    chapter,
    wrong: 'A node proposes its own value without asking first.',
    origin: 'Paxos Made Simple §2.2, P2c',
    damages: ['prepare'],
    node: withoutPromises,
  },
  {
    name: 'own-value-always',
    wrong: 'A leader proposes its own value, whatever the promises say.',
    origin: 'Paxos Made Simple §2.2, P2c',
    ...proposing((me) => me.wanted ?? ''),
  },
  {
    name: 'any-accepted-value',
    wrong: 'A leader adopts the value from the lowest term, not from the highest.',
    origin: 'Paxos Made Simple §2.2, phase 2a',
    ...proposing((me) => {
      const accepted = Object.values(me.promises).filter((entry) => entry !== null);
      const [oldest] = accepted.sort((one, other) => one.term - other.term);
      return oldest?.command ?? me.wanted ?? '';
    }),
  },
  {
    name: 'promise-not-written',
    chapter,
    wrong: 'A node keeps its promise only in memory, and forgets it in a crash.',
    origin: 'Paxos Made Simple §2.5',
    damages: ['adopt-newer-term'],
    node: promiseNotWritten,
  },
  {
    name: 'acceptances-never-cleared',
    chapter,
    wrong: 'A new leader adds itself to acceptedBy, which still lists nodes from its last term.',
    origin: 'Paxos Made Simple §2.2, §2.3',
    damages: ['propose'],
    node: keepsAcceptances,
  },
  {
    name: 'acceptances-cleared-only-by-a-rival',
    chapter,
    wrong:
      "A node clears acceptedBy when it adopts another's term, but not when it starts its own.",
    origin: 'Paxos Made Simple §2.2, §2.3',
    damages: ['propose', 'adopt-newer-term'],
    node: overwriting(keepsAcceptances, 'adopt-newer-term', () => ({ acceptedBy: [] })),
  },
  {
    name: 'promises-of-a-failed-attempt-count',
    chapter,
    wrong: 'A node clears its promises only when it proposes, so those of a failed attempt remain.',
    origin: 'Paxos Made Simple §2.2, phase 2a',
    damages: ['prepare', 'propose'],
    node: overwriting(keepsPromises, 'propose', () => ({ promises: {} })),
  },
];
