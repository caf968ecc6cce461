// Checks leadership transfer (thesis §3.10), in which a leader brings its successor up to date and
// then sends it TimeoutNow, which makes it start an election at once. A check sees one step of one
// node (`now`) and that node's previous step (`before`). It returns two sentences that contradict
// each other, or undefined if all is well (see ../property.ts). `lost` is the state that the node
// would have reached, had it not crashed during the step.

import type { NodeId, NodeState } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { Log, logOf } from '../../node/log.ts';
import { trackLoggedCommands, trackNewLeaseReads, resetsElectionTimer } from '../effects.ts';
import { operationIdOf } from '../operation.ts';
import type { Fact } from '../property.ts';
import { everyStep } from '../property.ts';
import { groupsOf, isQuorumInStep } from '../quorums.ts';
import { formatVoters } from '../../trace/format-values.ts';
import {
  findVoteGranted,
  isUpToDate,
  formatLogEnd,
  termOf,
  trackTransferElections,
} from '../steps.ts';

export const successorHasCaughtUp = everyStep({
  name: 'A successor stores the whole log',
  paper: 'thesis §3.10',
  says: "A leader tells another node to start an election only when that node stores the leader's whole log.",
  watch() {
    const latestStates = new Map<NodeId, NodeState>();
    /**
     * The transfers whose TimeoutNow was justified, as `leader target term`. The leader may
     * retransmit that message, in case it was lost.
     */
    const allowedTransfers = new Set<string>();

    return ({ node, state, lost, effects = [] }, before) => {
      // Use the log before the step, because a leader may send TimeoutNow first and append an entry
      // afterward.
      const log = logOf(before?.state ?? state);
      const term = termOf(lost ?? state);
      latestStates.set(node, state);

      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'TimeoutNow') continue;

        const { to } = effect.message;
        const target = latestStates.get(to);
        const targetLog = target ? logOf(target) : Log.empty;
        const hasCaughtUp = targetLog.mayHold(log.lastIndex, log.lastTerm);
        // Excuse a target in a newer term: its new leader may have truncated entries that the
        // sender had replicated.
        const isInNewerTerm = target !== undefined && termOf(target) > term;
        // A removed leader steps down anyway (thesis §4.2.2), so it may send TimeoutNow to a node
        // that has not caught up.
        const isRemoved = state.configuration?.flat().includes(node) === false;

        const transfer = `${node} ${to} ${term}`;
        if (hasCaughtUp || isInNewerTerm || isRemoved) allowedTransfers.add(transfer);
        if (allowedTransfers.has(transfer)) continue;

        const tells = `${node} tells ${to}, whose log ends at ${formatLogEnd(targetLog)}, to start an election`;
        const ends = `the log of ${node} ends at ${formatLogEnd(log)}`;
        return [ends, tells];
      }
      return undefined;
    };
  },
});

/**
 * Invariant: no lease read follows TimeoutNow in the same term. The successor can win before the
 * lease expires (thesis §6.4.1).
 */
export const noLeaseAfterTransfer = everyStep({
  name: 'A lease ends with a transfer',
  paper: 'thesis §3.10, §6.4.1; its length is our own addition',
  says: 'After telling another node to start an election, a leader does not use its lease to answer reads for the rest of its term, even if it aborts the transfer.',
  watch() {
    const timeoutNowSent = new Map<NodeId, { step: number; term: number; to: NodeId }>();
    const updateLoggedIds = trackLoggedCommands();
    const recordNewLeaseRead = trackNewLeaseReads();

    return (now, before) => {
      const { step, node, state, effects = [] } = now;
      // These are the commands that have entered any log, and the lease read that arrives now. Only
      // a read that is answered in the step in which it arrives certainly relies on the lease.
      const loggedIds = updateLoggedIds(now, before);
      const leaseReadId = recordNewLeaseRead(now);
      const { currentTerm: term = 0 } = state;
      // This is read before the loop, so only a TimeoutNow from an earlier step counts.
      const transfer = timeoutNowSent.get(node);

      for (const effect of effects) {
        if (effect.type === 'send' && effect.message.type === 'TimeoutNow') {
          timeoutNowSent.set(node, { step, term, to: effect.message.to });
        }
        if (effect.type !== 'answer' || !effect.applied) continue;
        if (transfer?.term !== term) continue;

        // A read that has entered a log doesn't rely on the lease.
        const id = operationIdOf(effect);
        const usesLease = id === leaseReadId && isRead(effect.command) && !loggedIds.has(id);
        if (!usesLease) continue;

        // The only voter needs no lease, because nobody can be elected without its vote.
        if (isQuorumInStep(new Set([node]), now, before)) continue;

        const tells = `${node} tells ${transfer.to} to start an election`;
        return [
          { step: transfer.step, says: tells },
          `${node} answers the lease read ${effect.command} immediately`,
        ];
      }
      return undefined;
    };
  },
});

export const staleTimeoutNowIsIgnored = everyStep({
  name: 'Nobody obeys a former leader',
  paper: '§5.1, thesis §3.10',
  says: 'A TimeoutNow from the leader of an older term does not make a node start an election.',
  breaks({ node, state: { currentTerm = 0 }, event }, before) {
    if (!before || event?.type !== 'TimeoutNow' || !('term' in event)) return undefined;

    const term = before.state.currentTerm ?? 0;
    const senderTerm = event.term;
    if (typeof senderTerm !== 'number' || senderTerm >= term) return undefined;

    const startsNewTerm = currentTerm !== term;
    if (!startsNewTerm) return undefined;

    const asks = `${node} is in term ${term}, and the leader of term ${senderTerm} asks it to take over`;
    return [asks, `${node} starts term ${currentTerm}`];
  },
});

export const successorGetsVotes = everyStep({
  name: 'A successor gets votes',
  paper: 'thesis §3.10, §4.2.3',
  says: "A node does not refuse to vote for the leader's chosen successor just because the node still hears from the leader, or is the leader itself.",
  needsHistory: true,
  watch() {
    const recordAndTestTransfer = trackTransferElections();

    return (now, before) => {
      const { node, state, received, effects } = now;
      // This is true if the step handles the RequestVote of an election that TimeoutNow started.
      const isTransferVoteRequest = recordAndTestTransfer(now, before);
      if (!isTransferVoteRequest || !before || !received) return undefined;

      const { sender } = received;
      // Skip a sender that already leads, because its log may have grown since it asked for the
      // vote.
      const deservesVote =
        sender.role !== 'leader' &&
        termOf(sender) > termOf(before.state) &&
        isUpToDate(sender, before.state);
      // A node that doesn't even adopt the candidate's term has refused, with or without a reply.
      const refuses =
        termOf(state) < termOf(sender) || findVoteGranted(effects, 'RequestVoteReply') === false;
      if (!deservesVote || !refuses) return undefined;
      return [
        `${sender.id} was told to start an election, and was in term ${termOf(sender)} when it asked for votes`,
        `${node} does not vote for ${sender.id}`,
      ];
    };
  },
});

export const successorIsVoter = everyStep({
  name: 'A successor is a voter',
  paper: 'thesis §3.10, §4.2.1; our own addition',
  says: 'A leader that is asked to transfer leadership to a non-voter does not tell that node to start an election.',
  watch() {
    /** For each `leader term target`, the first request to hand over to a nonvoter. */
    const requests = new Map<string, Fact>();
    /** The transfers that were also requested while the target was a voter, by the same key. */
    const validTransfers = new Set<string>();

    return ({ step, node, state, event, effects = [] }, before) => {
      const voters = groupsOf(before?.state ?? state);
      const transferKey = (target: unknown) => `${node} ${state.currentTerm} ${String(target)}`;

      if (event?.type === 'TransferLeadership' && 'target' in event) {
        const { target } = event;
        const key = transferKey(target);
        if (voters.flat().includes(target)) {
          validTransfers.add(key);
        } else if (!requests.has(key)) {
          const says = `${node} is asked to transfer leadership to ${target}, and the voters are ${formatVoters(voters)}`;
          requests.set(key, { step, says });
        }
      }

      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'TimeoutNow') continue;
        const { to } = effect.message;
        if (validTransfers.has(transferKey(to))) continue;

        const fact = requests.get(transferKey(to));
        const isVoter = [...voters, ...groupsOf(state)].flat().includes(to);
        if (fact && !isVoter) return [fact, `${node} tells ${to} to start an election`];
      }
      return undefined;
    };
  },
});

export const transferKeepsDeadline = everyStep({
  name: 'A transfer keeps its deadline',
  paper: 'thesis §3.10, §6.2; our own addition',
  says: 'A leader aborts a leadership transfer after an election timeout. Repeating the transfer request does not extend that deadline.',
  watch() {
    /**
     * For each leader, the first request that restarted its election timer since that timer last
     * fired.
     */
    const firstRequests = new Map<NodeId, Fact>();

    return ({ step, node, state, event, effects }) => {
      if (state.role !== 'leader' || event?.type === 'ElectionTimeout') {
        firstRequests.delete(node);
        return undefined;
      }
      if (event?.type !== 'TransferLeadership' || !resetsElectionTimer(effects)) return undefined;

      const first = firstRequests.get(node);
      if (first) return [first, `${node} is asked again, and restarts its election timer again`];

      firstRequests.set(node, { step, says: `${node} is asked to transfer leadership` });
      return undefined;
    };
  },
});

export const noChangeDuringTransfer = everyStep({
  name: 'Members stay during a transfer',
  paper: 'thesis §3.10',
  says: 'A leader that has just told another node to start an election does not append a configuration entry.',
  watch() {
    const timeoutNowSent = new Map<NodeId, Fact>();

    return ({ step, node, state, event, effects = [] }, before) => {
      // Any timeout may end the transfer, since a node may measure its deadline by any timer.
      if (state.role !== 'leader' || event?.type.endsWith('Timeout')) timeoutNowSent.delete(node);

      const fact = timeoutNowSent.get(node);
      const index = logOf(state).lastConfigurationIndex;
      if (fact && before && index > logOf(before.state).lastIndex) {
        return [fact, `${node} appends a configuration at index ${index}`];
      }

      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'TimeoutNow') continue;
        timeoutNowSent.set(node, {
          step,
          says: `${node} tells ${effect.message.to} to start an election`,
        });
      }
      return undefined;
    };
  },
});
