// Checks reads that bypass the log (ReadIndex and leases): a leader must confirm that it still
// leads before it answers one. A check sees one step of one node (`now`) and that node's previous
// step (`before`). It returns two sentences that contradict each other, or undefined if all is well
// (see ../property.ts). A read that did enter a log is exempt from both checks.

import type { ClientAnswer, Message, NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { trackLoggedCommands, trackNewLeaseReads } from '../effects.ts';
import { operationIdOf, clientRequestIn } from '../operation.ts';
import type { Contradiction, Fact, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import { listStepConfigurations, isQuorumInStep, reportMissingQuorum } from '../quorums.ts';

/**
 * Invariant: a ReadIndex read waits until a quorum has replied to a message sent after it arrived
 * (thesis §6.4). That shows that no newer leader existed when it arrived. The check tracks
 * causality, so it works however a node numbers its heartbeats.
 */
export const readsAreConfirmed = everyStep({
  name: 'A majority confirms a read',
  paper: '§8, thesis §6.4',
  says: 'Before a leader answers a read, a quorum must reply to messages that the leader sent after the read arrived, unless the read goes through the log or uses a lease. Only a leader can use a lease.',
  watch() {
    /**
     * The reads that still wait for a quorum, and the step in which each arrived. The key is the
     * node and the read's ID.
     */
    const unconfirmedReads = new Map<string, { readonly node: NodeId; readonly since: number }>();
    const confirmedReads = new Set<string>();
    const replies = new ReplyTracker();
    const updateLoggedIds = trackLoggedCommands();
    const recordNewLeaseRead = trackNewLeaseReads();

    /**
     * The node itself, and the voters that have replied to what it sent in step `since` or later.
     */
    const findConfirmers = (since: number, now: NodeStep, before: NodeStep | undefined) => {
      const voters = listStepConfigurations(now, before).flat(2);
      return new Set([now.node, ...replies.listRepliers(now.node, since, voters)]);
    };

    const recordNewRead = ({ step, node, event }: NodeStep) => {
      const request = clientRequestIn(event);
      // A request's `read` names the method that it asks for: 'index' (ReadIndex) or 'lease'.
      if (request?.read !== 'index' || !isRead(request.command)) return;

      const key = `${node} ${operationIdOf(request)}`;
      const isRetry = unconfirmedReads.has(key) || confirmedReads.has(key);
      if (!isRetry) unconfirmedReads.set(key, { node, since: step });
    };

    const confirmReads = (now: NodeStep, before: NodeStep | undefined) => {
      for (const [key, { node, since }] of unconfirmedReads) {
        if (node !== now.node) continue;

        // A follower may ask its leader for the read index (thesis §6.4), so it needs only one
        // confirmer besides itself.
        const confirmers = findConfirmers(since, now, before);
        const wasLeader = before?.state.role === 'leader';
        const isConfirmed = wasLeader
          ? isQuorumInStep(confirmers, now, before)
          : confirmers.size >= 2;
        if (!isConfirmed) continue;

        unconfirmedReads.delete(key);
        confirmedReads.add(key);
      }
    };

    const checkAnswerIsConfirmed = (
      answer: ClientAnswer,
      now: NodeStep,
      before: NodeStep | undefined,
    ): Contradiction | undefined => {
      const { node, state } = now;
      const read = unconfirmedReads.get(`${node} ${operationIdOf(answer)}`);
      if (!read) return undefined;

      // Answering an unconfirmed read is a violation, so the rest only chooses its wording. A sole
      // voter has a quorum without any reply. Its read is unconfirmed only if it was not leading.
      const confirmers = findConfirmers(read.since, now, before);
      if (isQuorumInStep(confirmers, now, before)) {
        return [`${node} was not the leader before this step`, `${node} answers ${answer.command}`];
      }

      // Nonvoters are included, so that the report can say that their replies don't count.
      return reportMissingQuorum(
        new Set([...confirmers, ...replies.listRepliers(node, read.since, state.peers)]),
        state,
        (others) =>
          `has received no reply from ${others} to a message that it sent after the read arrived`,
        `answers ${answer.command}`,
      );
    };

    return (now, before) => {
      // These are the commands that have entered any log, and the lease read that arrives now.
      const loggedIds = updateLoggedIds(now, before);
      const leaseReadId = recordNewLeaseRead(now);

      // Confirm before looking at answers: a reply may confirm a read that this same step answers.
      replies.recordArrival(now);
      recordNewRead(now);
      confirmReads(now, before);

      const { node, state, effects = [] } = now;
      for (const effect of effects) {
        if (effect.type === 'send') replies.recordSend(now, effect.message);
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;

        const readId = operationIdOf(effect);
        if (loggedIds.has(readId)) continue;

        const leads = state.role === 'leader' || before?.state.role === 'leader';
        if (readId === leaseReadId && !leads) {
          return [`${node} is a ${state.role}`, `${node} answers ${effect.command} using a lease`];
        }

        const contradiction = checkAnswerIsConfirmed(effect, now, before);
        if (contradiction) return contradiction;
      }
      return undefined;
    };
  },
});

/**
 * When a message was sent, and what it replies to. If A sends in step 5, and B replies in step 8,
 * the reply has `sentIn` 8 and `acknowledges` 5.
 */
interface MessageTiming {
  readonly sentIn: number;
  /** The step that sent the newest message that the sender had received from the recipient. */
  readonly acknowledges: number;
}

/**
 * Tracks who has replied to whom. Any message counts as a reply to all that its sender had received
 * from its recipient.
 */
class ReplyTracker {
  private readonly timings = new WeakMap<Message, MessageTiming>();
  /**
   * The highest `sentIn` of the messages that have arrived, by `receiver sender`. The default is
   * step 0, the start of the run, which is before any read.
   */
  private readonly latestSentIn = new Map<string, number>();
  /** The same for `acknowledges`. */
  private readonly latestAcknowledged = new Map<string, number>();

  recordSend({ step, node }: NodeStep, message: Message): void {
    const acknowledges = this.latestSentIn.get(`${node} ${message.to}`) ?? 0;
    this.timings.set(message, { sentIn: step, acknowledges });
  }

  /** Records the message that a step handles, even if the node crashes during that step. */
  recordArrival(now: NodeStep): void {
    const event = now.interrupted ?? now.event;
    if (!event || !isMessage(event)) return;

    const timing = this.timings.get(event);
    const link = `${now.node} ${event.from}`;
    keepMaximum(this.latestSentIn, link, timing?.sentIn ?? 0);
    keepMaximum(this.latestAcknowledged, link, timing?.acknowledges ?? 0);
  }

  /** The nodes of `among` that have replied to what `node` sent in step `since` or later. */
  listRepliers(node: NodeId, since: number, among: readonly NodeId[]): NodeId[] {
    return among.filter((id) => (this.latestAcknowledged.get(`${node} ${id}`) ?? 0) >= since);
  }
}

function keepMaximum(steps: Map<string, number>, key: string, step: number): void {
  steps.set(key, Math.max(steps.get(key) ?? 0, step));
}

type WaitingRead = Fact & { readonly id: string };

export const waitingReadsAreRefused = everyStep({
  name: 'A former leader turns away its reads',
  paper: 'thesis §6.2, §6.4; our own addition',
  says: 'A leader answers or refuses every read. It never drops a read, either on arrival or when stepping down.',
  watch() {
    /** By node and client: the latest unanswered read that the node received as the leader. */
    const waiting = new Map<NodeId, Map<string | undefined, WaitingRead>>();
    const updateLoggedIds = trackLoggedCommands();

    return (now, before) => {
      const loggedIds = updateLoggedIds(now, before);
      const { step, node, state, event, effects = [] } = now;
      const reads = waiting.get(node) ?? new Map<string | undefined, WaitingRead>();
      waiting.set(node, reads);

      // A step without an event is a crash or a start, which excuses the node from answering.
      if (!event) reads.clear();

      const request = clientRequestIn(event);
      if (request?.read && isRead(request.command) && state.role === 'leader') {
        const says = `the leader ${node} receives ${request.command} from ${request.client ?? 'a client'}`;
        reads.set(request.client, { step, says, id: operationIdOf(request) });
      }
      for (const effect of effects) {
        if (effect.type === 'answer') reads.delete(effect.client);
      }

      // Allow one more step after the one in which the leader steps down.
      if (state.role === 'leader' || before?.state.role === 'leader') return undefined;

      const unansweredRead = [...reads.values()].find(({ id }) => !loggedIds.has(id));
      reads.clear();
      if (!unansweredRead) return undefined;

      return [
        { step: unansweredRead.step, says: unansweredRead.says },
        `${node} is no longer the leader and has not answered that read`,
      ];
    };
  },
});
