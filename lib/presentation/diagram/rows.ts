// Groups the steps of a run into the rows of its space-time diagram, and writes each row's caption.
// Consecutive steps share a row if their order makes no difference, as when two followers receive
// the same broadcast. The outline (outline.ts) has already chosen which steps deserve a caption,
// and which may be folded away. Most of the wording comes from ../narrator/.
// A "turning point" is a step with a title. A step's `act` is what happens in it, such as a
// delivery or a timeout. Its `event` is what the node handles, and its `effects` are the response.

import { isNo } from '../../node-readers/messages.ts';
import { heartbeatInterval } from '../../cluster/random.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { listTraceWorlds } from '../moment/worlds.ts';
import type { VerbPhrase } from '../narrator/changes.ts';
import { listChangePhrases, formatVerbPhrases } from '../narrator/changes.ts';
import { describeTooFewCopies } from '../narrator/consequence.ts';
import { formatShortLabel } from '../narrator/messages.ts';
import { describeDiskFault, narrateStep } from '../narrator/narrator.ts';
import {
  listAnswerPhrases,
  listStepPhrases,
  describeAcknowledgment,
  describeStepOutcome,
} from '../narrator/outcome.ts';
import { findStepRefusal } from '../narrator/refusals.ts';
import type { NodeState } from '../../node/contract.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { crashesMidStep, computeStatesByStep } from '../../trace/trace.ts';
import { list } from '../../trace/format-values.ts';
import type { SentMessage } from './messages.ts';
import { collectSentMessages, noMessageId } from './messages.ts';
import type { DiagramOutline } from './outline.ts';
import { isRefusalStep } from './outline.ts';
import {
  describeMidStepCrash,
  describeIdleStep,
  describeCandidateAndVoterLogs,
  describeNextCatchUpRound,
} from './reasons.ts';
import { describeRecoveredState } from './setup.ts';

export interface DiagramRow {
  readonly steps: readonly TraceStep[];
  /** A `told` row has a caption, a `quiet` row is routine, and a `fold` summarizes many steps. */
  readonly kind: 'told' | 'quiet' | 'fold';
  /** The caption, which may be empty. */
  readonly says: string;
  /** The title of the turning point at the row's last step. */
  readonly title: string | undefined;
  /** How long nothing has happened before the row. Zero unless that is a long time. */
  readonly silenceMs: number;
}

/** A shorter series of steps is not worth folding. */
const minFoldedSteps = 5;

/** Each of the `facts` is a remark on a step, and is added to the caption of that step's row. */
export function buildDiagramRows(
  trace: Trace,
  outline: DiagramOutline,
  facts: readonly FactRecord[],
): DiagramRow[] {
  const { start, captioned, unfolded } = outline;
  const isCaptioned = ({ step }: TraceStep) => captioned.has(step);
  // A trace of a real system's log shows just the steps that have a caption.
  const steps = trace.steps.slice(start).filter((step) => !trace.header.log || isCaptioned(step));

  const folded = findFoldedSteps(steps, unfolded);
  const isFold = ([first]: readonly TraceStep[]) => first !== undefined && folded.has(first);
  const canJoin = createRowJoinTest(trace, outline);
  const groups = groupConsecutive(steps, (row, next) => {
    if (isFold(row)) return folded.has(next);
    return !folded.has(next) && canJoin(row, next);
  });

  const kindOf = (row: readonly TraceStep[]): DiagramRow['kind'] => {
    if (isFold(row)) return 'fold';
    return row.some(isCaptioned) ? 'told' : 'quiet';
  };
  const writeCaption = createCaptionWriter(trace, outline, facts);
  return groups.map((row, position) => {
    const kind = kindOf(row);
    const title = findPointAt(outline, row.at(-1))?.title;
    const silenceMs = position > 0 && row[0] ? measureSilenceMs(trace, row[0]) : 0;
    return { steps: row, kind, says: writeCaption(row, kind), title, silenceMs };
  });
}

const findPointAt = ({ points }: DiagramOutline, record?: TraceStep) =>
  points.find((point) => point.step === record?.step);

/** Returns the pause before a step, if it is longer than a leader's heartbeats would allow. */
function measureSilenceMs({ header, steps }: Trace, { step, time }: TraceStep): number {
  // A log has line numbers in place of times.
  if (header.log) return 0;
  // Steps are numbered from 1, so the previous step is at position `step - 2`.
  const pauseMs = Math.round(time - (steps[step - 2]?.time ?? time));
  return pauseMs > heartbeatInterval ? pauseMs : 0;
}

function findFoldedSteps(
  steps: readonly TraceStep[],
  unfolded: ReadonlySet<number>,
): Set<TraceStep> {
  // A step that must stay unfolded ends up in a series by itself, which is too short to fold.
  const mayFold = ({ step }: TraceStep) => !unfolded.has(step);
  const series = groupConsecutive(
    steps,
    ([first], next) => first !== undefined && mayFold(first) && mayFold(next),
  );
  return new Set(series.filter(({ length }) => length >= minFoldedSteps).flat());
}

function groupConsecutive<T>(
  items: readonly T[],
  canJoin: (group: readonly T[], next: T) => boolean,
): T[][] {
  const groups: T[][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    if (group && canJoin(group, item)) group.push(item);
    else groups.push([item]);
  }
  return groups;
}

/** Returns a function that tests whether the next step can share a row with the steps in it. */
function createRowJoinTest(trace: Trace, outline: DiagramOutline) {
  const states = computeStatesByStep(trace);
  const messages = collectSentMessages(trace);
  const sendingSteps = new Set(Array.from(messages.values(), ({ sentAt }) => sentAt));

  const hasNoVisibleEffect = (record: TraceStep) => {
    const { step, node = '' } = record;
    const before = states[step - 1]?.[node];
    const after = states[step]?.[node];
    if (sendingSteps.has(step) || !before || !after) return false;
    return listStepPhrases(record, before, after).length === 0;
  };

  const canShareCaption = (earlier: TraceStep, next: TraceStep) => {
    // A title is about the last step of its row.
    if (findPointAt(outline, earlier)) return false;
    // Refusals need a separate row, which gives their reason.
    if (isRefusalStep(trace, earlier) !== isRefusalStep(trace, next)) return false;
    return !crashesMidStep(earlier) && !crashesMidStep(next);
  };

  return (row: readonly TraceStep[], next: TraceStep): boolean => {
    const nextMessage = messages.get(next.message ?? noMessageId);
    if (!nextMessage || next.act.type === 'duplicate') return false;
    if (measureSilenceMs(trace, next) > 0) return false;
    const hasCaption = [...row, next].some(({ step }) => outline.captioned.has(step));

    return row.every((earlier) => {
      const earlierMessage = messages.get(earlier.message ?? noMessageId);
      if (!earlierMessage || earlier.act.type !== next.act.type) return false;

      // Routine steps may share a row, unless that would hide which of them came first.
      if (!hasCaption) {
        const causesNext = nextMessage.sentAt === earlier.step;
        const sendsBeforeNext = earlier.node === next.node && sendingSteps.has(earlier.step);
        return !causesNext && !sendsBeforeNext;
      }

      // One caption must fit all steps: a broadcast arrives, or like messages reach one node and
      // the earlier ones make no difference yet.
      if (!canShareCaption(earlier, next)) return false;
      if (earlierMessage.isCopy || nextMessage.isCopy) return false;
      if (isSameBroadcast(earlierMessage, nextMessage)) return true;
      return areAlike(earlierMessage, nextMessage) && hasNoVisibleEffect(earlier);
    });
  };
}

const isSameBroadcast = (one: SentMessage, other: SentMessage): boolean =>
  one.sentAt === other.sentAt && one.message.to !== other.message.to;

/** True if two nodes tell a third the same thing, as when both vote for it. */
const areAlike = ({ message: one }: SentMessage, { message: other }: SentMessage): boolean =>
  one.to === other.to &&
  one.from !== other.from &&
  one.term === other.term &&
  formatShortLabel(one) === formatShortLabel(other);

/** Returns a function that says what happens in a row, and what is found to be wrong there. */
function createCaptionWriter(trace: Trace, outline: DiagramOutline, facts: readonly FactRecord[]) {
  const { log, violation } = trace.header;
  const firstBroken = listTraceMoments(trace).find(({ contradiction }) => contradiction);
  const goesWrong = Boolean(firstBroken ?? violation);

  // A mistake may be something that a node fails to do, which narration can't see. So in a run that
  // goes wrong, a step's note replaces its caption if a turning point about that step quotes it.
  const findMistakeNote = (record?: TraceStep) => {
    const note = record?.note;
    if (!goesWrong || log || !note) return undefined;
    const point = findPointAt(outline, record);
    const isAboutThisStep = point?.stepsAgo === 0;
    return isAboutThisStep && point.says?.includes(note) ? note : undefined;
  };

  return (row: readonly TraceStep[], kind: DiagramRow['kind']): string => {
    const title = findPointAt(outline, row.at(-1))?.title;
    const narration =
      kind === 'told' ? describeRow(trace, row, outline.captioned, title !== undefined) : '';
    const caption = title && !log ? removeEchoOfTitle(narration, title) : narration;

    const sentences = kind === 'fold' ? [describeFold(trace, row)] : [];
    sentences.push(findMistakeNote(row.at(-1)) ?? caption);

    const isInRow = (step?: number) => row.some((record) => record.step === step);
    // Without facts from the caller, the row of the first broken guarantee says what is wrong.
    if (facts.length === 0 && isInRow(firstBroken?.step)) {
      sentences.push(firstBroken?.contradiction?.says ?? '');
    }
    for (const { step, says } of facts) {
      if (isInRow(step)) sentences.push(`Step ${step}: ${says}.`);
    }
    return sentences.filter(Boolean).join(' ');
  };
}

/** Drops the sentences and opening clauses of a caption that repeat the title above it. */
function removeEchoOfTitle(caption: string, title: string): string {
  const splitWords = (text: string) =>
    text
      .toLowerCase()
      .split(/[ ,.:]+/)
      .filter(Boolean);
  const titleWords = new Set(splitWords(title));
  return caption
    .split(/(?<=\.) /)
    .filter((sentence) => splitWords(sentence).some((word) => !titleWords.has(word)))
    .map((sentence) => removeEchoedClause(sentence, title))
    .join(' ');
}

/**
 * Under the title "A becomes leader", "A becomes leader and appends x." turns into "A appends x.",
 * and "A becomes leader: it has 2 votes." turns into "It has 2 votes."
 */
function removeEchoedClause(sentence: string, title: string): string {
  // The clause has at least three words. An "and" counts only before a verb, which ends in "s".
  const match = /^(\S+ \S+ .+?)(: |, because |,? and (?=[a-z]+s ))(.+)/.exec(sentence);
  const [, clause = '', conjunction = '', rest = ''] = match ?? [];
  if (!clause || !title.includes(clause)) return sentence;

  const [subject] = clause.split(' ');
  if (conjunction.includes('and')) return `${subject} ${rest}`;
  // Capitalize an ordinary word, but not a name such as `commitIndex` or `x=1`.
  return rest.replace(/^[a-z](?=[a-z]+ )/, (letter) => letter.toUpperCase());
}

/** Summarizes the net effect of folded steps on each node. */
function describeFold(trace: Trace, steps: readonly TraceStep[]): string {
  const worlds = listTraceWorlds(trace);
  const stepBefore = (steps[0]?.step ?? 1) - 1;
  const lastStep = steps.at(-1)?.step ?? 0;

  const rejections = steps.filter(({ effects = [] }) =>
    effects.some((effect) => effect.type === 'send' && isNo(effect.message)),
  ).length;
  const noun = rejections > 1 ? 'rejections' : 'rejection';
  const withRejections = rejections > 0 ? `, with ${rejections} ${noun}` : '';
  const sentences = [`${lastStep - stepBefore} steps are folded${withRejections}.`];

  for (const node of trace.header.nodes) {
    const before = worlds[stepBefore]?.states[node];
    const after = worlds[lastStep]?.states[node];
    if (!before || !after) continue;
    const answers = steps
      .filter((step) => step.node === node)
      .flatMap((step) => step.effects ?? [])
      .filter((effect) => effect.type === 'answer');
    const phrases = [...listChangePhrases(before, after), ...listAnswerPhrases(answers, after)];
    if (phrases.length > 0) sentences.push(`${node} ${formatVerbPhrases(phrases)}.`);
  }
  return sentences.join(' ');
}

/** The parts of a caption, while the steps of its row are being read. */
interface CaptionDraft {
  /** The nodes that do the same thing, by the text of that action. They share a sentence. */
  readonly sharedActions: Map<string, { readonly phrases: VerbPhrase[]; readonly nodes: string[] }>;
  readonly sentences: string[];
  /** The nodes that do nothing but reset their election timers. */
  readonly timerResets: string[];
}

/** One node's last step in a row. */
interface NodeStep {
  readonly record: TraceStep;
  readonly before: NodeState;
  readonly after: NodeState;
  /** Whether no other node takes a step in the row. */
  readonly isAlone: boolean;
  /** If several nodes refuse, the reason of the last stands for all. */
  readonly isLastRefusal: boolean;
}

/** The arrows show who receives what, so a caption gives the result: `B and C vote for A.` */
function describeRow(
  trace: Trace,
  steps: readonly TraceStep[],
  captioned: ReadonlySet<number>,
  hasTitle: boolean,
): string {
  const worlds = listTraceWorlds(trace);
  // If a node counts several replies in one row, its last step has the result.
  const lastSteps = [...new Map(steps.map((step) => [step.node, step])).values()];
  const lastRefusal = lastSteps.findLast((step) => isRefusalStep(trace, step));
  const isAlone = lastSteps.length === 1;

  const draft: CaptionDraft = { sharedActions: new Map(), sentences: [], timerResets: [] };
  for (const record of lastSteps) {
    const { step, act, node = '' } = record;
    const worldBefore = worlds[step - 1];
    const world = worlds[step];
    if (!worldBefore || !world) continue;

    const { what } = narrateStep({ lastStep: record, before: worldBefore, world });
    if (act.type === 'drop') return steps.length > 1 ? 'These messages are lost.' : what;
    // A delivery needs no introduction, because its arrow shows it.
    if (act.type !== 'deliver') draft.sentences.push(what);

    const before = worldBefore.states[node];
    const after = world.states[node];
    if (!before || !after) continue;
    // A step that was observed in a real system's log is fully described by its own words.
    if (act.type === 'observed') continue;

    const nodeStep = { record, before, after, isAlone, isLastRefusal: record === lastRefusal };
    const phrases = listActionPhrases(nodeStep);
    if (phrases.length > 0) addAction(draft, nodeStep, phrases);
    else if (isAlone) draft.sentences.push(describeInaction(trace, nodeStep, captioned, hasTitle));
    else if (record.effects?.some(({ type }) => type === 'restartTimer')) {
      draft.timerResets.push(node);
    }
    draft.sentences.push(...listDetails(nodeStep));
  }
  return formatDraft(draft) || describeMessagesOnly(steps);
}

function listActionPhrases({ record, before, after }: NodeStep): VerbPhrase[] {
  const phrases = [...listStepPhrases(record, before, after)];
  const refusal = findStepRefusal(record, after);
  if (refusal) phrases.push(refusal.phrase);
  // The lifeline shows the move to a new term, so it is mentioned only if nothing else happens.
  return phrases.length === 1 ? phrases : phrases.filter(([verb]) => verb !== 'move');
}

function addAction(draft: CaptionDraft, nodeStep: NodeStep, phrases: VerbPhrase[]): void {
  const { record, before, after, isLastRefusal } = nodeStep;
  const { act, node = '' } = record;
  if (act.type === 'timeout') {
    draft.sentences.push(describeStepOutcome(record, before, after));
    return;
  }

  const action = formatVerbPhrases(phrases);
  const reason = findStepRefusal(record, after)?.why;
  // Receivers that do the same share a sentence, except for the one that gives a refusal's reason.
  const givesReason = Boolean(reason) && isLastRefusal;
  if (act.type !== 'deliver' || givesReason) {
    draft.sentences.push(reason ? `${node} ${action}: ${reason}.` : `${node} ${action}.`);
    return;
  }

  const earlierNodes = draft.sharedActions.get(action)?.nodes ?? [];
  draft.sharedActions.set(action, { phrases, nodes: [...earlierNodes, node] });
}

/** Finds the most specific sentence for a step in which the node does nothing notable. */
function describeInaction(
  trace: Trace,
  { record, before, after }: NodeStep,
  captioned: ReadonlySet<number>,
  hasTitle: boolean,
): string {
  if (hasTitle && record.act.type === 'deliver') {
    const tooFewCopies = describeTooFewCopies(before, after);
    if (tooFewCopies) return tooFewCopies;
  }

  const explanation = describeIdleStep(record, before, after);
  if (explanation) return explanation;

  // An acknowledgment is worth mentioning if its arrival has a caption, too.
  const reply = record.effects?.find((effect) => effect.type === 'send');
  const replyEndsAt = collectSentMessages(trace).get(reply?.id ?? noMessageId)?.endsAt;
  const isArrivalCaptioned = replyEndsAt !== undefined && captioned.has(replyEndsAt);
  const acknowledgment = isArrivalCaptioned ? describeAcknowledgment(record, after) : '';
  return acknowledgment || describeStepOutcome(record, before, after);
}

/** Returns the sentences that follow a node's action. Some of them may be empty. */
function listDetails({ record, before, after, isAlone, isLastRefusal }: NodeStep): string[] {
  const { act, event, disk } = record;
  // The logs are compared for one voter at most: the last that refuses, or the row's only voter.
  const isLoneVote = isAlone && event?.type === 'RequestVote';
  const comparesLogs = findStepRefusal(record, after) ? isLastRefusal : isLoneVote;

  const details: string[] = [];
  if (comparesLogs) details.push(describeCandidateAndVoterLogs(record, before));
  if (act.type === 'deliver' && crashesMidStep(record)) details.push(describeMidStepCrash(record));
  details.push(describeNextCatchUpRound(before, after));
  if (act.type === 'restart') details.push(describeRecoveredState(after));
  if (disk) details.push(describeDiskFault(record));
  return details;
}

function formatDraft({ sharedActions, sentences, timerResets }: CaptionDraft): string {
  const actions = [...sharedActions.values()].map(
    ({ phrases, nodes }) =>
      `${list(nodes.toSorted())} ${formatVerbPhrases(phrases, nodes.length > 1)}.`,
  );
  const all = [...actions, ...sentences];
  if (timerResets.length > 0) {
    const reset =
      timerResets.length > 1 ? 'reset their election timers' : 'resets its election timer';
    all.push(`${list(timerResets.toSorted())} ${reset}.`);
  }
  return all.filter(Boolean).join(' ');
}

/** Writes a fallback caption, for a row about which there is nothing else to say. */
function describeMessagesOnly(steps: readonly TraceStep[]): string {
  const { node, event, effects = [] } = steps.at(-1) ?? {};
  const sent = effects.find((effect) => effect.type === 'send');
  if (sent) return `${node} sends “${formatShortLabel(sent.message)}”.`;

  const hasChanges = steps.some(({ changed = {} }) => Object.keys(changed).length > 0);
  const isDelivery = event && 'from' in event;
  if (!hasChanges || !isDelivery) return 'Nothing changes.';
  const senders = new Set(steps.map((step) => String(fieldOf(step.event, 'from'))));
  return `${node} hears from ${list([...senders])}.`;
}
