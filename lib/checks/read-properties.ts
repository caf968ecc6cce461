// What a leader must have heard before it answers a read without the log.

import type { NodeId } from '../node/contract.ts';
import { isMessage } from '../node/contract.ts';
import { isRead } from '../node/key-value.ts';
import { loggedCommands } from './effects.ts';
import { nameOf, requestIn } from './linearizability/operation.ts';
import { everyStep } from './property.ts';
import { groupsOf, isEnough, tooFew } from './quorums.ts';

export const readsAreConfirmed = everyStep({
  name: 'A majority confirms a read',
  paper: '§8, thesis §6.4',
  says: 'A leader answers a read without the log or a lease only when a quorum has replied to something that it sent after the read arrived. During joint consensus, that is a majority of each group. Only a leader has a lease.',
  watch() {
    /** For each message: when it was sent, and the latest message that its sender had got from its receiver by then. */
    const sent = new WeakMap<object, readonly [step: number, heard: number]>();
    /** By receiver and sender: when the latest message that has arrived was sent, and which one it may reply to. */
    const heard = new Map<string, number>();
    const replied = new Map<string, number>();
    const raise = (steps: Map<string, number>, key: string, step: number) =>
      steps.set(key, Math.max(steps.get(key) ?? 0, step));
    /** When a node was asked for a read, until enough voters have replied. */
    const reads = new Map<string, { readonly node: NodeId; readonly since: number }>();
    const confirmed = new Set<string>();
    const logged = loggedCommands();
    return (now, before) => {
      const repeatable = logged(now, before);
      const { step, node, state, event, interrupted = event, effects = [] } = now;
      if (interrupted && isMessage(interrupted)) {
        const [at, back] = sent.get(interrupted) ?? [0, 0];
        raise(heard, `${node} ${interrupted.from}`, at);
        raise(replied, `${node} ${interrupted.from}`, back);
      }
      const confirming = (since: number) => {
        const voters = [state, before?.state ?? state].flatMap((each) => groupsOf(each).flat());
        const others = voters.filter((id) => (replied.get(`${node} ${id}`) ?? 0) >= since);
        return new Set([node, ...others]);
      };
      const asked = requestIn(event);
      if (asked?.read === 'index' && isRead(asked.command)) {
        const name = `${node} ${nameOf(asked)}`;
        if (!reads.has(name) && !confirmed.has(name)) reads.set(name, { node, since: step });
      }
      for (const [name, { node: asker, since }] of reads) {
        if (asker !== node) continue;
        const nodes = confirming(since);
        // A follower may ask its leader for the index to wait for (thesis §6.4).
        if (before?.state.role === 'leader' ? !isEnough(nodes, now, before) : nodes.size < 2)
          continue;
        reads.delete(name);
        confirmed.add(name);
      }
      for (const effect of effects) {
        if (effect.type === 'send') {
          sent.set(effect.message, [step, heard.get(`${node} ${effect.message.to}`) ?? 0]);
        }
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;
        if (repeatable.has(nameOf(effect))) continue;
        const leads = [state, before?.state].some((each) => each?.role === 'leader');
        if (asked?.read === 'lease' && !leads)
          return [`${node} is ${state.role}`, `${node} answers ${effect.command} by lease`];
        const waiting = reads.get(`${node} ${nameOf(effect)}`);
        if (!waiting) continue;
        return tooFew(
          confirming(waiting.since),
          state,
          'confirmed the read',
          `answers ${effect.command}`,
        );
      }
      return undefined;
    };
  },
});
