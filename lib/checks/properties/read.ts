// Checks reads that bypass the log (ReadIndex and leases): a leader must confirm that it still leads before it answers one.

import type { NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { trackLoggedCommands, trackNewLeaseReads } from '../effects.ts';
import { operationIdOf, clientRequestIn } from '../operation.ts';
import type { Fact } from '../property.ts';
import { everyStep } from '../property.ts';
import { listStepConfigurations, isQuorumInStep, reportMissingQuorum } from '../quorums.ts';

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
    const sendSteps = new WeakMap<object, readonly [step: number, heard: number]>();
    /** By receiver and sender: the maximum of each half of `sendSteps`, over the messages that have arrived. */
    const heardSteps = new Map<string, number>();
    const ackedSteps = new Map<string, number>();
    const raise = (steps: Map<string, number>, key: string, step: number) =>
      steps.set(key, Math.max(steps.get(key) ?? 0, step));
    /** The reads that still wait for a quorum, and the step at which each arrived. */
    const reads = new Map<string, { readonly node: NodeId; readonly since: number }>();
    const confirmedReads = new Set<string>();
    const loggedIdsAt = trackLoggedCommands();
    const leaseReadIn = trackNewLeaseReads();
    return (now, before) => {
      const loggedIds = loggedIdsAt(now, before);
      const leaseReadId = leaseReadIn(now);
      const { step, node, state, event, interrupted = event, effects = [] } = now;
      if (interrupted && isMessage(interrupted)) {
        const [sendStep, acknowledgedStep] = sendSteps.get(interrupted) ?? [0, 0];
        raise(heardSteps, `${node} ${interrupted.from}`, sendStep);
        raise(ackedSteps, `${node} ${interrupted.from}`, acknowledgedStep);
      }
      const repliersSince = (since: number, among: readonly NodeId[]) =>
        among.filter((id) => (ackedSteps.get(`${node} ${id}`) ?? 0) >= since);
      const confirmersSince = (since: number) =>
        new Set([node, ...repliersSince(since, listStepConfigurations(now, before).flat(2))]);
      const request = clientRequestIn(event);
      if (request?.read === 'index' && isRead(request.command)) {
        const key = `${node} ${operationIdOf(request)}`;
        if (!reads.has(key) && !confirmedReads.has(key)) reads.set(key, { node, since: step });
      }
      for (const [key, { node: readNode, since }] of reads) {
        if (readNode !== node) continue;
        const nodes = confirmersSince(since);
        // A follower may ask its leader for the read index (thesis §6.4), so it needs only one reply.
        if (
          before?.state.role === 'leader' ? !isQuorumInStep(nodes, now, before) : nodes.size < 2
        ) {
          continue;
        }
        reads.delete(key);
        confirmedReads.add(key);
      }
      for (const effect of effects) {
        if (effect.type === 'send') {
          sendSteps.set(effect.message, [
            step,
            heardSteps.get(`${node} ${effect.message.to}`) ?? 0,
          ]);
        }
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;
        if (loggedIds.has(operationIdOf(effect))) continue;
        const leads = [state, before?.state].some((each) => each?.role === 'leader');
        if (operationIdOf(effect) === leaseReadId && !leads) {
          return [`${node} is ${state.role}`, `${node} answers ${effect.command} by lease`];
        }
        const waitingRead = reads.get(`${node} ${operationIdOf(effect)}`);
        if (!waitingRead) continue;
        const confirmers = confirmersSince(waitingRead.since);
        // A sole voter lacks nobody's reply, but it has to lead.
        if (isQuorumInStep(confirmers, now, before)) {
          return [`${node} did not lead before this step`, `${node} answers ${effect.command}`];
        }
        return reportMissingQuorum(
          new Set([...confirmers, ...repliersSince(waitingRead.since, state.peers)]),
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

type WaitingRead = Fact & { readonly id: string };

export const waitingReadsAreRefused = everyStep({
  name: 'A former leader turns away its reads',
  paper: 'thesis §6.2, §6.4; our own addition',
  says: 'A leader drops no read, whether on arrival or when it steps down. It answers or refuses each one.',
  watch() {
    /** By node and client: the latest unanswered read that the node received as the leader. */
    const waiting = new Map<NodeId, Map<string | undefined, WaitingRead>>();
    const loggedIdsAt = trackLoggedCommands();
    return (now, before) => {
      const loggedIds = loggedIdsAt(now, before);
      const { step, node, state, event, effects = [] } = now;
      const reads = waiting.get(node) ?? new Map<string | undefined, WaitingRead>();
      waiting.set(node, reads);
      // A crash excuses a node from answering.
      if (!event) reads.clear();
      const request = clientRequestIn(event);
      if (request?.read && isRead(request.command) && state.role === 'leader') {
        const says = `the leader ${node} receives ${request.command} from ${request.client ?? 'a client'}`;
        reads.set(request.client, { step, says, id: operationIdOf(request) });
      }
      for (const effect of effects) if (effect.type === 'answer') reads.delete(effect.client);
      // Allow one more step after the one in which the leader steps down.
      if (state.role === 'leader' || before?.state.role === 'leader') return undefined;
      const unansweredRead = [...reads.values()].find(({ id }) => !loggedIds.has(id));
      reads.clear();
      return (
        unansweredRead && [
          { step: unansweredRead.step, says: unansweredRead.says },
          `${node} no longer leads, and has not answered it`,
        ]
      );
    };
  },
});
