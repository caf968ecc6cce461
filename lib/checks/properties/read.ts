// Checks reads that bypass the log (ReadIndex and leases): a leader must confirm that it still leads before it answers one.

import type { NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { trackLoggedCommands, trackNewLeaseReads } from '../effects.ts';
import { nameOf, requestIn } from '../operation.ts';
import type { Fact } from '../property.ts';
import { everyStep } from '../property.ts';
import { configurationsIn, isQuorumInStep, reportMissingQuorum } from '../quorums.ts';

/**
 * Invariant: a ReadIndex read waits until a quorum has replied to a message sent after it arrived (thesis §6.4). That shows that
 * no newer leader existed when it arrived. The check tracks causality, so it works however a node numbers its heartbeats.
 */
export const readsAreConfirmed = everyStep({
  name: 'A majority confirms a read',
  paper: '§8, thesis §6.4',
  says: 'A leader answers a read without the log or a lease only when it has the replies of a quorum to something that it sent after the read arrived. Only a leader has a lease.',
  watch() {
    /**
     * For each message: the step that sent it, and the step that sent the newest message that its sender had received from its
     * recipient. If A sends in step 5, and B replies in step 8, the reply has [8, 5].
     */
    const sent = new WeakMap<object, readonly [step: number, heard: number]>();
    /** By receiver and sender: the highest of each of those two steps among the messages that have arrived. */
    const heard = new Map<string, number>();
    const replied = new Map<string, number>();
    const raise = (steps: Map<string, number>, key: string, step: number) =>
      steps.set(key, Math.max(steps.get(key) ?? 0, step));
    /** The reads that still wait for a quorum, and the step at which each arrived. */
    const reads = new Map<string, { readonly node: NodeId; readonly since: number }>();
    const confirmed = new Set<string>();
    const logged = trackLoggedCommands();
    const leaseReadIn = trackNewLeaseReads();
    return (now, before) => {
      const inLog = logged(now, before);
      const leaseRead = leaseReadIn(now);
      const { step, node, state, event, interrupted = event, effects = [] } = now;
      if (interrupted && isMessage(interrupted)) {
        const [at, back] = sent.get(interrupted) ?? [0, 0];
        raise(heard, `${node} ${interrupted.from}`, at);
        raise(replied, `${node} ${interrupted.from}`, back);
      }
      const confirmersSince = (since: number) => {
        const voters = configurationsIn(now, before).flat(2);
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
        const nodes = confirmersSince(since);
        // A follower may ask its leader for the read index (thesis §6.4), so it needs only one reply.
        if (before?.state.role === 'leader' ? !isQuorumInStep(nodes, now, before) : nodes.size < 2)
          continue;
        reads.delete(name);
        confirmed.add(name);
      }
      for (const effect of effects) {
        if (effect.type === 'send') {
          sent.set(effect.message, [step, heard.get(`${node} ${effect.message.to}`) ?? 0]);
        }
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;
        if (inLog.has(nameOf(effect))) continue;
        const leads = [state, before?.state].some((each) => each?.role === 'leader');
        if (nameOf(effect) === leaseRead && !leads)
          return [`${node} is ${state.role}`, `${node} answers ${effect.command} by lease`];
        const waiting = reads.get(`${node} ${nameOf(effect)}`);
        if (!waiting) continue;
        return reportMissingQuorum(
          confirmersSince(waiting.since),
          state,
          (others) =>
            `has received no reply from ${others} to a message that it sent after the read arrived`,
          `answers ${effect.command}`,
        );
      }
      return undefined;
    };
  },
});

type WaitingRead = Fact & { readonly name: string };

export const waitingReadsAreRefused = everyStep({
  name: 'A former leader turns away its reads',
  paper: 'thesis §6.2, §6.4; our own addition',
  says: 'A leader that steps down refuses the reads that still wait for a round of messages, so that their clients can ask another node.',
  watch() {
    /** By node and client: the latest read that it took as the leader, until it answers. */
    const waiting = new Map<NodeId, Map<string | undefined, WaitingRead>>();
    const logged = trackLoggedCommands();
    return (now, before) => {
      const inLog = logged(now, before);
      const { step, node, state, event, effects = [] } = now;
      const reads = waiting.get(node) ?? new Map<string | undefined, WaitingRead>();
      waiting.set(node, reads);
      // A node that crashes can't answer.
      if (!event) reads.clear();
      const asked = requestIn(event);
      if (asked?.read && isRead(asked.command) && state.role === 'leader') {
        const says = `the leader ${node} receives ${asked.command} from ${asked.client ?? 'a client'}`;
        reads.set(asked.client, { step, says, name: nameOf(asked) });
      }
      for (const effect of effects) if (effect.type === 'answer') reads.delete(effect.client);
      // It may answer in the step after the one in which it steps down.
      if (state.role === 'leader' || before?.state.role === 'leader') return undefined;
      const left = [...reads.values()].find(({ name }) => !inLog.has(name));
      reads.clear();
      return (
        left && [
          { step: left.step, says: left.says },
          `${node} no longer leads, and has not answered it`,
        ]
      );
    };
  },
});
