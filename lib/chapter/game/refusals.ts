// Tells the player of a challenge why a node refused a request, such as a vote. A refusal often
// changes no state, so the player would otherwise not learn why their move achieved nothing.
//
// That matters most in a talk, the move in which some nodes exchange messages until they are quiet,
// because only its last step is shown. A moment is a step with the cluster's states around it.

import { startedTermOf } from '../../node-readers/messages.ts';
import type { Message, NodeId, NodeState, RuleOutcome } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { formatVerbPhrases } from '../../presentation/narrator/changes.ts';
import { describeNodeChanges } from '../../presentation/narrator/outcome.ts';
import type { NarratedRefusal } from '../../presentation/narrator/refusals.ts';
import { findStepRefusal } from '../../presentation/narrator/refusals.ts';
import { list } from '../../trace/format-values.ts';
import type { Attempt } from './attempt.ts';
import { listAttemptMoments } from './attempt.ts';

/** A request that has reached a node, and the node's refusal, if it refused. */
interface Delivery {
  readonly request: Message;
  readonly refusal: NarratedRefusal | undefined;
}

/** A caption has room for this many different reasons. */
const maxReasons = 2;

/** Returns the moments of the talk that ends at this step, or none if no talk ends there. */
function listMomentsOfTalk(attempt: Attempt, step: number): readonly Moment[] {
  const { moves, setupStepCount, wonAt } = attempt;

  // `ends` is the number of a move's last step, but a winning move is cut off at the winning step.
  const lastStepOf = ({ ends }: Attempt['moves'][number]) => Math.min(ends, wonAt ?? Infinity);
  const index = moves.findIndex((move) => lastStepOf(move) === step);
  const isTalk = moves[index]?.name.startsWith('talk');
  if (!isTalk) return [];

  // The list of moments is indexed by step number. The first move follows the scripted setup.
  const stepsBefore = moves[index - 1]?.ends ?? setupStepCount;
  return listAttemptMoments(attempt).slice(stepsBefore + 1, step + 1);
}

function findDelivery({ lastStep, world }: Moment): Delivery | undefined {
  const request = lastStep?.event;
  if (!request || !isMessage(request) || isReply(request)) return undefined;

  const receiver = world.states[request.to];
  return receiver && { request, refusal: findStepRefusal(lastStep, receiver) };
}

/** A node refuses either because a rule's condition fails, or because a rule fires and says no. */
function describeDecidingRule({ rule, refused: failedCondition }: RuleOutcome): string {
  if (failedCondition === undefined) return `The rule ${rule} decides this.`;
  return `The condition “${failedCondition}” of the rule ${rule} is not met.`;
}

/**
 * Names the condition that failed if a node refuses a message at this moment, or else the rule that
 * refuses. Empty if nothing is refused.
 */
export function describeRefusalCondition(moment: Moment): string {
  const decider = findDelivery(moment)?.refusal?.decider;
  return decider ? describeDecidingRule(decider) : '';
}

/**
 * Returns the refusals to report when a talk is over. If the talk has changed no node, they all
 * still hold. Otherwise, a reason such as "it has already voted" may be out of date, so we keep
 * only the refused votes that `isStillRefused` confirms.
 */
function findLastingRefusals(moments: readonly Moment[]): Delivery[] {
  const before = moments[0]?.before.states ?? {};
  const after = moments.at(-1)?.world.states ?? {};
  const hasChanged = Object.keys(after).some((id) => hasNodeChanged(before[id], after[id]));

  // Of several refusals of the same kind of request between two nodes, the latest one counts.
  const latest = new Map<string, Delivery>();
  for (const moment of moments) {
    const delivery = findDelivery(moment);
    if (!delivery?.refusal) continue;

    const { request } = delivery;
    if (hasChanged && !isStillRefused(request, moment.world.states, after)) continue;
    latest.set(`${request.type} ${request.from} ${request.to}`, delivery);
  }
  return [...latest.values()];
}

type States = Moment['world']['states'];

/** True if the sender still wants this vote, and the voter has not changed since it refused. */
function isStillRefused(request: Message, atRefusal: States, atEnd: States): boolean {
  const { type, from, to } = request;
  const candidate = atEnd[from];
  const asksForVoteOrPreVote = type.endsWith('Vote');
  const isCampaigning = candidate?.role.endsWith('candidate');
  if (!asksForVoteOrPreVote || !candidate || !isCampaigning) return false;

  // A pre-vote request names a term that has not started, so take its sender's term at the time.
  const campaignTerm = startedTermOf(request) ?? atRefusal[from]?.currentTerm;
  const isSameCampaign = campaignTerm === candidate.currentTerm;
  return isSameCampaign && !hasNodeChanged(atRefusal[to], atEnd[to]);
}

/** Only the changes that a caption would mention count. */
function hasNodeChanged(before: NodeState | undefined, after: NodeState | undefined): boolean {
  return describeNodeChanges(before, after) !== '';
}

/**
 * Says who refused what in the talk that ends at this step, and why. Empty if no talk ends there,
 * or if it leaves no refusal.
 */
export function describeRefusalsInTalk(attempt: Attempt, step: number): string {
  // Nodes that refuse the same request for the same reason share an explanation.
  const byReason = new Map<string, { refusal: NarratedRefusal; refusers: NodeId[] }>();
  for (const { request, refusal } of findLastingRefusals(listMomentsOfTalk(attempt, step))) {
    if (!refusal) continue;
    const key = JSON.stringify([refusal.phrase, refusal.decider]);
    const group = byReason.get(key) ?? { refusal, refusers: [] };
    group.refusers.push(request.to);
    byReason.set(key, group);
  }

  return [...byReason.values()]
    .slice(-maxReasons)
    .map(({ refusal, refusers }) => describeSharedRefusal(refusal, refusers))
    .join(' ');
}

function describeSharedRefusal(refusal: NarratedRefusal, refusers: readonly NodeId[]): string {
  const { phrase, why, decider } = refusal;
  const [first, ...others] = refusers;

  const reason = why ? `: ${why}` : '';
  const sentences = [`${first} ${formatVerbPhrases([phrase])}${reason}.`];
  if (decider) sentences.push(describeDecidingRule(decider));
  if (others.length > 0) {
    const verb = others.length > 1 ? 'refuse' : 'refuses';
    sentences.push(`${list(others)} ${verb}, too.`);
  }
  return sentences.join(' ');
}
