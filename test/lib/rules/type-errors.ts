// Mistakes in a chapter's rules that the compiler must refuse. This file is never run. Its test is
// `npm run lint`, which fails if a line that is marked as an expected error compiles.
/* eslint-disable @typescript-eslint/no-unsafe-call -- what does not exist has no type */

import type { NodeState } from '../../../lib/node/contract.ts';
import type { EventFor } from '../../../lib/rules/rule.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { nodeFromRules } from '../../../lib/rules/node.ts';

/** The state and the messages of a chapter. */
interface Earlier {
  state: NodeState & { count: number };
  messages: { Add: { amount: number } };
}

/** A later chapter, which adds a field and a message. */
interface Later {
  state: Earlier['state'] & { limit: number };
  messages: Earlier['messages'] & { Full: object };
}

/** The fields that every rule needs, but that don't matter here. */
const about = { name: 'a', paper: '§0', says: '' };
const { rule } = rulesFor<Earlier>();
const init = (id: string, peers: readonly string[]) =>
  ({ id, peers, role: 'follower', count: 0 }) as const;

const add = rule({ ...about, on: 'Add', then() {} });
const limited = rulesFor<Later>().refine(add, { when: { below: (me) => me.count < me.limit } });

// A rule fits its own chapter and later ones.
nodeFromRules<Earlier>({ init, rules: [add] });
nodeFromRules<Later>({
  init: (id, peers) => ({ ...init(id, peers), limit: 5 }),
  rules: [add, limited],
});

// @ts-expect-error: a later rule does not fit an earlier chapter; its state has no limit
nodeFromRules<Earlier>({ init, rules: [limited] });

// @ts-expect-error: there is no message of that type
rule({ ...about, on: 'Subtract', then() {} });

rule({
  ...about,
  on: 'Add',
  then(me, request, act) {
    // @ts-expect-error: a message of that type needs an amount
    act.reply({ type: 'Add' });
    // @ts-expect-error: the state of this chapter has no such field
    me.limit = request.amount;
  },
});

rule({
  ...about,
  on: 'HeartbeatTimeout',
  then(me, timeout, act) {
    // @ts-expect-error: a local event has no sender to reply to
    act.reply({ type: 'Add', amount: 1 });
  },
});

rule({
  ...about,
  on: 'Add',
  then(me, request, act) {
    act.persist({ count: me.count });
    // @ts-expect-error: the state of this chapter has no such field
    act.persist({ limit: 5 });
    // @ts-expect-error: of the log, only what changes is written
    act.persist({ log: [] });
  },
});

// @ts-expect-error: a message has an amount, not a term
type Term = EventFor<Earlier, 'Add'>['term'];
export type { Term };
