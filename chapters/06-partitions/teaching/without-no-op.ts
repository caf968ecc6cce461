// The variant that plays the answers about logs: Figure 2, with its disk and without a no-op. It sends one entry per message, so
// that a run can stop a follower at any index.

import type { NodeId } from '../../../lib/node/contract.ts';
import { nodeFromRules, replacing } from '../../../lib/rules/node.ts';
import type { Actions, Body, Rule } from '../../../lib/rules/rule.ts';
import type { ReplicationState } from '../../04-replication/state.ts';
import { oneByOne } from '../../05-conflict-backoff/conflict-backoff.ts';
import type { Partitions } from '../partitions.ts';
import { advanceCommitIndex, partitions } from '../partitions.ts';

/** The name by which traces know it. */
export const variant = 'without-no-op';

function persistChanges(was: ReplicationState, me: ReplicationState, act: Actions): void {
  const { currentTerm, votedFor, log } = me;
  if (currentTerm !== was.currentTerm || votedFor !== was.votedFor) {
    act.persist({ currentTerm, votedFor });
  }
  const from = log.firstDifference(was.log);
  if (from <= was.log.lastIndex) act.persist({ log: { upTo: from - 1 } });
  if (from <= log.lastIndex) act.persist({ log: { from, entries: log.entriesFrom(from) } });
}

const withOneEntry = (body: Body & { readonly entries?: readonly unknown[] }) =>
  body.entries ? { ...body, entries: body.entries.slice(0, 1) } : body;

/** The same rule, but its messages wait until its changes are on disk, and carry at most one entry. */
const adapted = (rule: Rule<Partitions>): Rule<Partitions> => ({
  ...rule,
  then(me, event, act) {
    const was = { ...me };
    const waiting: [NodeId, Body][] = [];
    // Replies and broadcasts go through send, too.
    const send: Actions['send'] = (to, body) => void waiting.push([to, body]);
    const holdingBack = new Proxy(act, {
      get: (_, name: keyof Actions) => (name === 'send' ? send : act[name]),
    });
    rule.then(me, event, holdingBack);
    persistChanges(was, me, act);
    for (const [to, body] of waiting) act.send(to, withOneEntry(body));
  },
});

const { rules } = replacing<Partitions>(
  { ...partitions, rules: oneByOne.rules },
  advanceCommitIndex,
);

export const withoutNoOp = nodeFromRules<Partitions>({
  init: (id, peers, saved) => ({ ...partitions.init(id, peers), ...saved }),
  rules: rules.map(adapted),
});
