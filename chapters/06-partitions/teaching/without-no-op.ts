// `--logs` answers questions about a cluster's logs, and proves its answers with simulated runs.
// The answers assume plain Figure 2, so those runs use this variant of the chapter's node: it
// writes its state to disk, and a new leader adds no no-op. It also sends at most one entry per
// message, so that a run can stop a follower at any index.

import type { NodeId } from '../../../lib/node/contract.ts';
import { nodeFromRules, replacing } from '../../../lib/rules/node.ts';
import type { Actions, Body, Rule } from '../../../lib/rules/rule.ts';
import type { ReplicationState } from '../../04-replication/state.ts';
import { oneByOne } from '../../05-conflict-backoff/conflict-backoff.ts';
import type { Partitions } from '../partitions.ts';
import { advanceCommitIndex, partitions } from '../partitions.ts';

/** The name by which scenarios and recorded runs refer to this variant. */
export const variant = 'without-no-op';

/** Writes to disk what a rule has changed in the term, the vote, and the log. */
function persistChanges(before: ReplicationState, me: ReplicationState, act: Actions): void {
  const { currentTerm, votedFor, log } = me;
  if (currentTerm !== before.currentTerm || votedFor !== before.votedFor) {
    act.persist({ currentTerm, votedFor });
  }

  // From the first index at which the logs differ, delete the old entries, and write the new ones.
  const from = log.firstDifference(before.log);
  if (from <= before.log.lastIndex) act.persist({ log: { upTo: from - 1 } });
  if (from <= log.lastIndex) act.persist({ log: { from, entries: log.entriesFrom(from) } });
}

const limitToOneEntry = (body: Body & { readonly entries?: readonly unknown[] }) =>
  body.entries ? { ...body, entries: body.entries.slice(0, 1) } : body;

/** Makes a rule's messages wait until its changes are on disk, and carry at most one entry. */
const adaptRule = (rule: Rule<Partitions>): Rule<Partitions> => ({
  ...rule,
  then(me, event, act) {
    // The action changes `me` in place. A log is immutable, so a shallow copy keeps the old one.
    const before = { ...me };

    // Replies and broadcasts go through `send`, too, so replacing it holds back every message.
    const heldMessages: [NodeId, Body][] = [];
    const holdMessage: Actions['send'] = (to, body) => {
      heldMessages.push([to, body]);
    };
    const actWithoutSending = new Proxy(act, {
      get: (_, name: keyof Actions) => (name === 'send' ? holdMessage : act[name]),
    });
    rule.then(me, event, actWithoutSending);

    persistChanges(before, me, act);
    for (const [to, body] of heldMessages) act.send(to, limitToOneEntry(body));
  },
});

// The rules are those of chapter 5's `oneByOne`, which has no no-op and goes back by one entry
// after a rejection, but with the commit rule of chapter 6.
const { rules } = replacing<Partitions>(
  { ...partitions, rules: oneByOne.rules },
  advanceCommitIndex,
);

export const withoutNoOp = nodeFromRules<Partitions>({
  init: (id, peers, saved) => ({ ...partitions.init(id, peers), ...saved }),
  rules: rules.map(adaptRule),
});
