// Decides how much attention each step of a run gets in its space-time diagram. The first steps are
// the "setup", which is summarized instead of drawn. Each "turning point" (a moment with a title)
// labels a row. Other steps get a caption if they matter, and are "quiet" if they don't. In a long
// run, steps far from any label may be "folded" into a single row.
// If `header.log` is set, the trace comes from a real system's log instead of a simulation.

import { isNo } from '../../node-readers/messages.ts';
import { fieldOf, listFieldEntries } from '../moment/step-summary.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { isHeartbeat } from '../narrator/messages.ts';
import { majorityFieldLabels, hasFieldGrown, listStepPhrases } from '../narrator/outcome.ts';
import { findStepRefusal } from '../narrator/refusals.ts';
import { runEndTitle, listTurningPoints } from '../narrator/turning-points.ts';
import type { Message, NodeState } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import {
  crashesMidStep,
  hasDisks,
  countPrologueSteps,
  computeStatesByStep,
} from '../../trace/trace.ts';
import type { RunFeatures } from '../picture/run-features.ts';
import { detectRunFeatures } from '../picture/run-features.ts';
import { collectSentMessages, noMessageId } from './messages.ts';

export interface DiagramOutline {
  /** The step after which the diagram begins. */
  readonly start: number;
  /** The turning points, each moved to the step whose row gets its title. */
  readonly points: readonly TurningPoint[];
  /** The steps that get a caption. The others are quiet. */
  readonly captioned: ReadonlySet<number>;
  /** The steps that no fold may hide. */
  readonly unfolded: ReadonlySet<number>;
  readonly features: RunFeatures;
}

const maxUnfoldedSteps = 50;

/** Steps that are labeled, by a turning point or by a fact, for example. */
type Labeled = readonly { readonly step: number }[];

/** Each of the `facts` is a remark on a step, which therefore must be visible. */
export function buildDiagramOutline(trace: Trace, facts: readonly FactRecord[]): DiagramOutline {
  const moments = listTraceMoments(trace);
  const titled = listTurningPoints(trace, moments).filter(({ title }) => title !== runEndTitle);
  // The first turning point describes the setup, so it does not cut the setup short.
  const start = findSetupEnd(trace, [...titled.slice(1), ...facts]);
  const steps = trace.steps.slice(start);

  const notable = steps.filter((step) => isNotable(trace, step));
  const points = moveTitlesToEvents(trace, titled, notable);
  const commented = steps.filter(isCommented);
  const hasLease = steps.some(({ event }) => fieldOf(event, 'read') === 'lease');
  const captioned = collectWithCauses(trace, start, [
    ...notable,
    ...listFirstRefusals(trace, steps),
    ...steps.filter((step) => changesContact(trace, step, hasLease)),
    ...listTitledHeartbeats(trace, steps, points),
    ...commented,
    ...points,
    ...facts,
  ]);
  const unfolded = chooseUnfolded(trace, steps, [...points, ...facts, ...commented.slice(-1)]);

  const afterPrologue = moments.slice(countPrologueSteps(trace));
  const features = detectRunFeatures(afterPrologue, hasDisks(trace), trace.header.shows);
  return { start, points, captioned, unfolded, features };
}

/**
 * Returns the last step of the setup. A prologue is a series of steps that the run's author marked
 * as leading up to the story. The setup is the prologue that opens the run, if any, plus the
 * preparations that follow it, up to the first labeled step.
 */
function findSetupEnd(trace: Trace, labeled: Labeled): number {
  const prologueEnd = countPrologueSteps(trace);
  const firstLabeled = Math.min(
    ...labeled.map(({ step }) => step).filter((step) => step > prologueEnd),
  );
  const isPreparation = ({ act, prologue }: TraceStep) => {
    if (act.type === 'cut' || act.type === 'partition') return true;
    // A run may cut its links first, and begin its prologue only then.
    const opensWithPrologue = prologueEnd !== 0;
    return !opensWithPrologue && prologue;
  };

  const firstDrawn = trace.steps
    .slice(prologueEnd)
    .findIndex((record) => record.step >= firstLabeled || !isPreparation(record));
  // If the preparations are all there is, they are drawn, so that the diagram isn't empty.
  return firstDrawn === -1 ? prologueEnd : prologueEnd + firstDrawn;
}

/**
 * An author names a turning point once the messages have settled, which may be some steps after
 * the event in its title. This moves it back by `stepsAgo`, or else to the last notable step.
 * A title never moves as far back as the previous turning point.
 */
function moveTitlesToEvents(
  trace: Trace,
  points: readonly TurningPoint[],
  notable: Labeled,
): TurningPoint[] {
  return points.map((point, position) => {
    const previousStep = points[position - 1]?.step ?? 0;
    if (point.stepsAgo !== undefined && point.step - point.stepsAgo > previousStep) {
      return { ...point, step: point.step - point.stepsAgo };
    }
    const isByAuthor = Boolean(trace.header.turningPoints?.length);
    const event = notable.findLast(({ step }) => step > previousStep && step <= point.step);
    return isByAuthor && event ? { ...point, step: event.step } : point;
  });
}

/** Returns the message that a step delivers, drops, or duplicates. */
const findHandledMessage = (trace: Trace, step: number) =>
  collectSentMessages(trace).get(trace.steps[step - 1]?.message ?? noMessageId);

/** A title on one heartbeat is about all the heartbeats that were sent with it. */
function listTitledHeartbeats(trace: Trace, steps: readonly TraceStep[], points: Labeled): Labeled {
  const sendingSteps = points.map(({ step }) => findHandledMessage(trace, step)?.sentAt);
  return steps.filter(({ step }) => {
    const sent = findHandledMessage(trace, step);
    return sent && !sent.isLost && isHeartbeat(sent.message) && sendingSteps.includes(sent.sentAt);
  });
}

/**
 * In a series of refusals of the same type of message in the same term, the first is enough to
 * show why an election fails, for example. The others have the labels on their arrows.
 */
function listFirstRefusals(trace: Trace, steps: readonly TraceStep[]): Labeled {
  if (trace.header.log) return [];
  const refusals = steps
    .filter((step) => isRefusalStep(trace, step))
    .map(({ step, event }) => ({ step, kind: [event?.type, fieldOf(event, 'term')].join() }));
  return refusals.filter(({ kind }, position) => kind !== refusals[position - 1]?.kind);
}

/** A caption needs its cause, so this follows each step's chain of messages back to the setup. */
function collectWithCauses(trace: Trace, start: number, labeled: Labeled): Set<number> {
  const collected = new Set<number>();
  for (const { step } of labeled) {
    let cause = step;
    while (cause > start && !collected.has(cause)) {
      collected.add(cause);
      const sent = findHandledMessage(trace, cause);
      if (!sent) break;
      cause = sent.sentAt;
    }
  }
  return collected;
}

/** Keeps the labeled steps, and the steps that come most closely before a label or the end. */
function chooseUnfolded(trace: Trace, steps: readonly TraceStep[], labeled: Labeled): Set<number> {
  const stepNumbers = steps.map(({ step }) => step);
  // The steps of a log are a summary already.
  if (trace.header.log) return new Set(stepNumbers);

  const labeledSteps = labeled.map(({ step }) => step).sort((one, other) => one - other);
  const distanceAhead = (step: number) => {
    const nextLabeled = labeledSteps.find((other) => other >= step) ?? Infinity;
    // Halving the distance to the end of the run keeps twice as many steps there.
    return Math.min((trace.steps.length - step) / 2, nextLabeled - step);
  };
  stepNumbers.sort((one, other) => distanceAhead(one) - distanceAhead(other));
  return new Set([...labeledSteps, ...stepNumbers.slice(0, maxUnfoldedSteps)]);
}

export function isRefusalStep(trace: Trace, record: TraceStep): boolean {
  const after = computeStatesByStep(trace)[record.step]?.[record.node ?? ''];
  return Boolean(after && findStepRefusal(record, after));
}

/** A note in a prologue does not count, because it is about the whole prologue. */
const isCommented = ({ note, question, prologue }: TraceStep): boolean =>
  !prologue && (note ?? question) !== undefined;

/** Returns the state of the step's node before and after the step. */
const statesAround = (trace: Trace, { step, node = '' }: TraceStep): (NodeState | undefined)[] =>
  [step - 1, step].map((each) => computeStatesByStep(trace)[each]?.[node]);

/**
 * True for a client's request, for a fault other than a lost message, and if a node changes,
 * answers, refuses, or gets closer to a majority that it is waiting for.
 */
function isNotable(trace: Trace, record: TraceStep): boolean {
  const { act, disk, others } = record;
  if (disk || crashesMidStep(record)) return true;
  // A step that stands for many events of a log lists what has changed on the other nodes.
  if (others) return true;
  if (act.type !== 'timeout' && isCommented(record)) return true;
  if (act.type === 'drop') return false;
  // Requests and the remaining faults always matter. Deliveries and timeouts depend on the result.
  if (act.type !== 'deliver' && act.type !== 'timeout') return true;

  const [before, after] = statesAround(trace, record);
  if (!before || !after) return false;
  if (listStepPhrases(record, before, after).length > 0) return true;
  if (act.type === 'timeout') return act.timer === 'election';

  const message = collectSentMessages(trace).get(record.message ?? noMessageId)?.message;
  if (!message) return false;
  if (isReply(message)) return isNotableReply(message, record, before, after);
  return isRefusalStep(trace, record) && !hasAlreadyVoted(message, before);
}

/** This refusal needs no caption, because the diagram shows the earlier vote. */
const hasAlreadyVoted = (request: Message, voter: NodeState) =>
  request.type === 'RequestVote' &&
  fieldOf(request, 'term') === voter.currentTerm &&
  Boolean(voter.votedFor);

function isNotableReply(
  reply: Message,
  { changed = {} }: TraceStep,
  before: NodeState,
  after: NodeState,
): boolean {
  // A rejection matters if it makes the leader back up in the follower's log.
  if (isNo(reply)) return 'nextIndex' in changed;
  // Any other reply in a candidate's term may be a vote, which a user's node may count in a field
  // that we don't know.
  if (fieldOf(reply, 'term') === before.currentTerm && before.role === 'candidate') return true;
  if (after.role === 'leader' && acknowledgesUncommitted(reply, before, after)) return true;

  // A leader answers reads once a majority has replied to a round of its heartbeats.
  const hasWaitingReads = listFieldEntries(before, 'waitingReads').length > 0;
  if ('roundAnswered' in changed && hasWaitingReads) return true;
  // Once Paxos has chosen a value, further replies decide nothing.
  if (fieldOf(before, 'chosen')) return false;
  // These fields list the nodes that count toward some majority, such as `votesGranted`.
  return Object.keys(majorityFieldLabels).some((field) => hasFieldGrown(field, before, after));
}

/** True if a reply newly acknowledges an entry that the leader had not yet committed. */
function acknowledgesUncommitted(reply: Message, before: NodeState, after: NodeState): boolean {
  // A leader that keeps no matchIndex is judged by the index in the reply.
  const matchIndex = after.matchIndex?.[reply.from] ?? Number(fieldOf(reply, 'lastIndex'));
  return matchIndex > Math.max(before.matchIndex?.[reply.from] ?? 0, before.commitIndex ?? 0);
}

/**
 * True if a leader counts a reply for CheckQuorum or for its lease, or if a follower finds or
 * loses its leader.
 */
function changesContact(trace: Trace, record: TraceStep, hasLease: boolean): boolean {
  const [before, after] = statesAround(trace, record);
  if (!before || !after) return false;
  return (
    hasFieldGrown('heardFrom', before, after) ||
    before.hearsLeader !== after.hearsLeader ||
    (hasLease && 'roundAnswered' in (record.changed ?? {}))
  );
}
