// What a leader makes of the replies of a follower, above all of late rejections. Whether that does harm shows only in the
// messages that would follow, so the nodes are asked what they would do.

import type { Message, NodeEvent, NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messagesIn } from '../effects.ts';
import { everyStep, ifCompleted } from '../property.ts';
import { field, termOf } from '../steps.ts';
import { isEndless, recovers } from './exchange.ts';

export const exchangesEnd = everyStep({
  name: 'A leader does not repeat itself forever',
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3',
  says: 'A leader does not answer each reply of a follower with the same entries, or with no entries. Otherwise, the two would go on forever.',
  needsHistory: true,
  watch() {
    /** The latest rejection that each leader got from each follower in a term. */
    const rejections = new Map<string, Message>();
    const latest = new Map<NodeId, NodeState>();
    return ifCompleted(({ node, state, event, received, effects, ask }) => {
      latest.set(node, state);
      if (event?.type !== 'AppendEntriesReply' || !received || !ask) return undefined;
      const { sender: follower } = received;
      // The leader may already know what the follower has stored since it sent this reply.
      const now = latest.get(follower.id) ?? follower;
      if (logOf(now).lastIndex !== logOf(follower).lastIndex) return undefined;
      const stores = `${follower.id} stores all that ${node} sends`;
      if (isEndless(state, follower, effects, ask))
        return [stores, `${node} answers each reply with another AppendEntries`];
      const about = `${node} ${follower.id} ${termOf(state)}`;
      const rejection = rejections.get(about);
      if (field(event, 'success') === false) rejections.set(about, event);
      // It hardly ever arrives again just now, so the leader is asked what it would do.
      else if (rejection) {
        const then = ask(state, rejection);
        if (then && isEndless(then.state, follower, then.effects, ask)) {
          const says = `${node} would send the same entries forever if an old rejection arrived late`;
          return [stores, says, { event: rejection, when: 'next' }];
        }
      }
      return undefined;
    });
  },
});

export const nextIndexIsAnIndex = everyStep({
  name: 'nextIndex is an index to send from',
  paper: '§5.3, Fig. 2 nextIndex',
  says: 'nextIndex is at least 1, and at most one more than the last index of the leader.',
  needsHistory: true,
  breaks: ifCompleted(({ state, event, received, ask }, before) => {
    const { id, role, nextIndex = {} } = state;
    const end = logOf(state).lastIndex + 1;
    const wrong = Object.entries(nextIndex).find(
      ([peer, index]) => (index < 1 || index > end) && before.nextIndex?.[peer] !== index,
    );
    if (role !== 'leader' || !wrong) return undefined;
    // With some nodes, this does no harm.
    const isReply = event?.type === 'AppendEntriesReply' && received?.sender.id === wrong[0];
    if (isReply && ask && recovers(state, received.sender, ask)) return undefined;
    return [
      `the next entry of ${id} has index ${end}, and the first has index 1`,
      `${id} has nextIndex ${wrong[1]} for ${wrong[0]}`,
    ];
  }),
});

interface Heard {
  readonly term: number;
  readonly message: NodeEvent;
}

export const oldRepliesDoNoHarm = everyStep({
  name: 'A leader survives a late rejection',
  paper: '§5.1, Fig. 2 All Servers 2, nextIndex',
  says: 'A leader goes on if somebody rejects a heartbeat that it sent when it led an earlier term.',
  needsHistory: true,
  watch() {
    /** For each node: the latest message that it got from each leader, and the term of that leader. */
    const heard = new Map<NodeId, Map<NodeId, Heard>>();
    return ifCompleted(({ node, state, event, received, ask }) => {
      const leader = received?.sender;
      if (event?.type !== 'AppendEntries' || leader?.role !== 'leader' || !ask) return undefined;
      const [term, known] = [termOf(leader), heard.get(node) ?? new Map<NodeId, Heard>()];
      const old = known.get(leader.id);
      if (old?.term === term) return undefined;
      heard.set(node, known.set(leader.id, { term, message: event }));
      if (!old || termOf(state) !== term) return undefined;
      // Such a message hardly ever arrives again, so the nodes are asked what would happen.
      const answer = ask(state, old.message);
      const reply = messagesIn(answer?.effects).find(({ to }) => to === leader.id);
      const then = reply && ask(leader, reply)?.state;
      if (!answer || !then) return undefined;
      const nextIndex = then.nextIndex?.[node] ?? 1;
      const isLeader = then.role === 'leader';
      if (isLeader && (nextIndex > 0 || recovers(then, answer.state, ask))) return undefined;
      const harm = isLeader ? `have nextIndex ${nextIndex} for ${node}` : 'step down';
      return [
        `${leader.id} leads term ${term}`,
        `${leader.id} would ${harm} if ${node} rejected a heartbeat of an earlier term`,
        { event: reply, when: 'next' },
      ];
    });
  },
});
