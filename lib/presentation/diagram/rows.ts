// Puts the steps of a diagram into rows, each with the narrator's words for what happens in it.

import { isNo } from '../../meaning/messages.ts';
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
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { crashesMidStep, computeStatesByStep } from '../../trace/trace.ts';
import { list } from '../../trace/format-values.ts';
import type { SentMessage } from './messages.ts';
import { collectSentMessages } from './messages.ts';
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
  readonly kind: 'told' | 'quiet' | 'fold';
  readonly says: string;
  /** Of the turning point that the row ends with. */
  readonly title: string | undefined;
  /** How long nothing has happened before the row. Zero unless that is a long time. */
  readonly silenceMs: number;
}

/** While a leader sends heartbeats, no pause between two steps is longer than their interval. */
function silenceBefore({ header, steps }: Trace, { step, time }: TraceStep): number {
  const ms = Math.round(time - (steps[step - 2]?.time ?? time));
  // A log has line numbers in place of times.
  return ms > heartbeatInterval && !header.log ? ms : 0;
}

/** Fewer steps are drawn one by one. */
const fewestFolded = 5;

/** Steps that follow each other share a row if their order makes no difference. */
export function buildDiagramRows(
  trace: Trace,
  { start, points, captioned: told, unfolded }: DiagramOutline,
  facts: readonly FactRecord[],
): DiagramRow[] {
  const states = computeStatesByStep(trace);
  const { log, violation } = trace.header;
  const isTold = ({ step }: TraceStep) => told.has(step);
  const steps = trace.steps.slice(start).filter((each) => !log || isTold(each));
  const senders = new Set(Array.from(collectSentMessages(trace).values(), ({ sentAt }) => sentAt));
  const sentIn = ({ message = 0 }: TraceStep) => collectSentMessages(trace).get(message);
  const isSilent = (record: TraceStep) => {
    const { step, node = '' } = record;
    const before = states[step - 1]?.[node];
    const after = states[step]?.[node];
    return (
      !senders.has(step) && before && after && listStepPhrases(record, before, after).length === 0
    );
  };
  const pointAt = (step?: TraceStep) => points.find((point) => point.step === step?.step);
  const joins = (row: readonly TraceStep[], next: TraceStep) =>
    row.every((step) => {
      const one = sentIn(step);
      const other = sentIn(next);
      if (!one || !other || step.act.type !== next.act.type) return false;
      if (step.act.type === 'duplicate' || silenceBefore(trace, next) > 0) return false;
      if (![...row, next].some(isTold)) {
        return other.sentAt !== step.step && (step.node !== next.node || !senders.has(step.step));
      }
      // A title is about the end of its row, and a refusal needs a row of its own for the reason.
      if (pointAt(step) || isRefusalStep(trace, step) !== isRefusalStep(trace, next)) return false;
      if (crashesMidStep(step) || crashesMidStep(next) || one.isCopy || other.isCopy) return false;
      return isBroadcast(one, other) || (areAlike(one, other) && isSilent(step));
    });
  const folded = new Set(
    grouped(steps, ([first], next) => !unfolded.has(first?.step ?? 0) && !unfolded.has(next.step))
      .filter(({ length }) => length >= fewestFolded)
      .flat(),
  );
  const isFold = ([first]: readonly TraceStep[]) => first !== undefined && folded.has(first);
  const rows = grouped(steps, (row, next) =>
    isFold(row) || folded.has(next) ? isFold(row) === folded.has(next) : joins(row, next),
  );
  const moments = listTraceMoments(trace);
  const broken = moments.find(({ contradiction }) => contradiction);
  return rows.map((row, place) => {
    const has = (step?: number) => row.some((each) => each.step === step);
    const found = facts
      .filter(({ step }) => has(step))
      .map(({ step, says }) => `Step ${step}: ${says}.`);
    const { title, stepsAgo, says: story } = pointAt(row.at(-1)) ?? {};
    // A mistake may be something that a node fails to do, which only the note on its step can tell.
    const note = row.at(-1)?.note;
    const mistake =
      (broken ?? violation) && !log && stepsAgo === 0 && note && story?.includes(note) && note;
    const kind = isFold(row) ? 'fold' : row.some(isTold) ? 'told' : 'quiet';
    const caption = kind === 'told' ? sayRow(trace, row, told, title !== undefined) : '';
    const says = [
      kind === 'fold' && sayFolded(trace, row),
      mistake || (title && !log ? withoutEcho(caption, title) : caption),
      facts.length === 0 && has(broken?.step) && broken?.contradiction?.says,
      ...found,
    ];
    const silenceMs = place > 0 && row[0] ? silenceBefore(trace, row[0]) : 0;
    return { steps: row, kind, says: says.filter(Boolean).join(' '), title, silenceMs };
  });
}

/** What a caption adds to the title above it. */
function withoutEcho(caption: string, title: string): string {
  const wordsOf = (text: string) =>
    text
      .toLowerCase()
      .split(/[ ,.:]+/)
      .filter(Boolean);
  const said = new Set(wordsOf(title));
  const sentences = caption.split(/(?<=\.) /).flatMap((sentence) => {
    if (wordsOf(sentence).every((word) => said.has(word))) return [];
    const [, clause = '', joint = '', rest = ''] =
      /^(\S+ \S+ .+?)(: |, because |,? and (?=[a-z]+s ))(.+)/.exec(sentence) ?? [];
    if (!clause || !title.includes(clause)) return sentence;
    if (joint.includes('and')) return `${clause.split(' ')[0]} ${rest}`;
    return rest.replace(/^[a-z](?=[a-z]+ )/, (first) => first.toUpperCase());
  });
  return sentences.join(' ');
}

function grouped<T>(all: readonly T[], joins: (group: readonly T[], next: T) => boolean): T[][] {
  const groups: T[][] = [];
  for (const each of all) {
    const group = groups.at(-1);
    if (group && joins(group, each)) group.push(each);
    else groups.push([each]);
  }
  return groups;
}

/** What comes of many steps, without how. */
function sayFolded(trace: Trace, steps: readonly TraceStep[]): string {
  const worlds = listTraceWorlds(trace);
  const [before, after] = [(steps[0]?.step ?? 1) - 1, steps.at(-1)?.step ?? 0];
  const done = trace.header.nodes.flatMap((node) => {
    const [was, is] = [before, after].map((step) => worlds[step]?.states[node]);
    if (!was || !is) return [];
    const answers = steps
      .flatMap((step) => (step.node === node && step.effects) || [])
      .filter((effect) => effect.type === 'answer');
    const phrases = [...listChangePhrases(was, is), ...listAnswerPhrases(answers, is)];
    return phrases.length > 0 ? `${node} ${formatVerbPhrases(phrases)}.` : [];
  });
  const { length } = steps.filter(({ effects = [] }) =>
    effects.some((effect) => effect.type === 'send' && isNo(effect.message)),
  );
  const refusals = length > 0 ? `, with ${length} ${length > 1 ? 'rejections' : 'rejection'}` : '';
  return [`${after - before} steps are folded${refusals}.`, ...done].join(' ');
}

const isBroadcast = (one: SentMessage, other: SentMessage): boolean =>
  one.sentAt === other.sentAt && one.message.to !== other.message.to;

/** True for the same word to one node from two others, such as their votes. */
const areAlike = ({ message: one }: SentMessage, { message: other }: SentMessage): boolean =>
  one.to === other.to &&
  one.from !== other.from &&
  one.term === other.term &&
  formatShortLabel(one) === formatShortLabel(other);

/** The arrows show who receives what, so only what comes of it is said: `B and C vote for A.` */
function sayRow(
  trace: Trace,
  steps: readonly TraceStep[],
  told: DiagramOutline['captioned'],
  isPoint: boolean,
): string {
  const worlds = listTraceWorlds(trace);
  const sentences: string[] = [];
  const doers = new Map<string, { readonly phrases: VerbPhrase[]; readonly nodes: string[] }>();
  const waiting: string[] = [];
  // Of the replies that a node counts, the last has the result.
  const latest = new Map(steps.map((step) => [step.node, step]));
  const lastRefusal = [...latest.values()].findLast((each) => isRefusalStep(trace, each));
  for (const happened of latest.values()) {
    const { step, act, node = '' } = happened;
    const before = worlds[step - 1];
    const world = worlds[step];
    if (!before || !world) continue;
    const was = before.states[node];
    const is = world.states[node];
    const { what } = narrateStep({ lastStep: happened, before, world });
    if (act.type === 'drop') return steps.length > 1 ? 'These messages are lost.' : what;
    if (act.type !== 'deliver') sentences.push(what);
    if (!was || !is || act.type === 'observed') continue;
    const refusal = findStepRefusal(happened, is);
    const reply = happened.effects?.find((effect) => effect.type === 'send');
    const replyStep = collectSentMessages(trace).get(reply?.id ?? 0)?.endsAt ?? 0;
    // The lifeline shows a new term.
    const phrases = [
      ...listStepPhrases(happened, was, is),
      ...(refusal ? [refusal.phrase] : []),
    ].filter(([verb], _, all) => verb !== 'move' || all.length === 1);
    const key = formatVerbPhrases(phrases);
    // If several nodes refuse, one reason stands for all.
    const isLast = happened === lastRefusal;
    if (act.type === 'timeout' && phrases.length > 0) {
      sentences.push(describeStepOutcome(happened, was, is));
    } else if (act.type !== 'deliver' && phrases.length > 0) {
      sentences.push(`${node} ${key}${refusal?.why ? `: ${refusal.why}` : ''}.`);
    } else if (refusal?.why && isLast) sentences.push(`${node} ${key}: ${refusal.why}.`);
    else if (phrases.length > 0) {
      doers.set(key, { phrases, nodes: [...(doers.get(key)?.nodes ?? []), node] });
    } else if (latest.size === 1) {
      sentences.push(
        (isPoint && act.type === 'deliver' && describeTooFewCopies(was, is)) ||
          describeIdleStep(happened, was, is) ||
          (told.has(replyStep) && describeAcknowledgment(happened, is)) ||
          describeStepOutcome(happened, was, is),
      );
    } else if (happened.effects?.some(({ type }) => type === 'restartTimer')) waiting.push(node);
    if (refusal ? isLast : latest.size === 1 && happened.event?.type === 'RequestVote') {
      sentences.push(describeCandidateAndVoterLogs(happened, was));
    }
    if (act.type === 'deliver' && crashesMidStep(happened)) {
      sentences.push(describeMidStepCrash(happened));
    }
    sentences.push(describeNextCatchUpRound(was, is));
    if (act.type === 'restart') sentences.push(describeRecoveredState(is));
    if (happened.disk) sentences.push(describeDiskFault(happened));
  }
  const done = [...doers.values()].map(
    ({ phrases, nodes }) =>
      `${list(nodes.toSorted())} ${formatVerbPhrases(phrases, nodes.length > 1)}.`,
  );
  const timers = waiting.length > 1 ? 'reset their election timers' : 'resets its election timer';
  if (waiting.length > 0) sentences.push(`${list(waiting.toSorted())} ${timers}.`);
  return [...done, ...sentences].filter(Boolean).join(' ') || sayOnlyArrows(steps);
}

/** For steps of which the narrator has nothing to say. */
function sayOnlyArrows(steps: readonly TraceStep[]): string {
  const { node, event, effects = [] } = steps.at(-1) ?? {};
  const [sent] = effects.filter((effect) => effect.type === 'send');
  if (sent) return `${node} sends “${formatShortLabel(sent.message)}”.`;
  return steps.some(({ changed = {} }) => Object.keys(changed).length > 0) &&
    event &&
    'from' in event
    ? `${node} hears from ${list([...new Set(steps.map((each) => String(fieldOf(each.event, 'from'))))])}.`
    : 'Nothing changes.';
}
