// The outline of a diagram: where its setup ends, which step gets each title, which steps are quiet, and what a long run folds.

import { isNo } from '../../meaning/messages.ts';
import { fieldOf, listFieldEntries } from '../moment/step-summary.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { isHeartbeat } from '../narrator/messages.ts';
import { majorityFieldLabels, hasFieldGrown, listStepPhrases } from '../narrator/outcome.ts';
import { findStepRefusal } from '../narrator/refusals.ts';
import { runEndTitle, listTurningPoints } from '../narrator/turning-points.ts';
import type { NodeState } from '../../node/contract.ts';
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
import { collectSentMessages } from './messages.ts';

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

export function buildDiagramOutline(trace: Trace, facts: readonly FactRecord[]): DiagramOutline {
  const named = listTurningPoints(trace, listTraceMoments(trace)).filter(
    ({ title }) => title !== runEndTitle,
  );
  const start = startOf(trace, [...named.slice(1), ...facts]);
  const steps = trace.steps.slice(start);
  const events = steps.filter((each) => isEvent(trace, each));
  // An author names a turning point once the messages have settled, which may be some steps after its event.
  const points = named.map((point, place) => {
    const since = named[place - 1]?.step ?? 0;
    if (point.stepsAgo !== undefined && point.step - point.stepsAgo > since) {
      return { ...point, step: point.step - point.stepsAgo };
    }
    const event = events.findLast(({ step }) => step > since && step <= point.step);
    return event && trace.header.turningPoints?.length ? { ...point, step: event.step } : point;
  });
  const noted = steps.filter(isCommented);
  const hasLease = steps.some(({ event }) => fieldOf(event, 'read') === 'lease');
  const contacts = steps.filter((each) => changesContact(trace, each, hasLease));
  const sentIn = (step: number) =>
    collectSentMessages(trace).get(trace.steps[step - 1]?.message ?? 0);
  // A title on one heartbeat is about its whole round.
  const rounds = points.map(({ step }) => sentIn(step)?.sentAt);
  const beats = steps.filter(({ step }) => {
    const sent = sentIn(step);
    return sent && !sent.isLost && isHeartbeat(sent.message) && rounds.includes(sent.sentAt);
  });
  // Of like refusals in a row, the first shows why an election fails. The others have only their labels.
  const refusals = steps
    .filter((each) => !trace.header.log && isRefusalStep(trace, each))
    .map(({ step, event }) => ({ step, kind: [event?.type, fieldOf(event, 'term')].join() }))
    .filter(({ kind }, place, all) => kind !== all[place - 1]?.kind);
  const told = new Set<number>();
  // A step with a caption needs its cause, so the steps that sent the messages leading to it get one, too.
  for (let { step } of [
    ...events,
    ...refusals,
    ...contacts,
    ...beats,
    ...noted,
    ...points,
    ...facts,
  ]) {
    while (step > start && !told.has(step)) {
      told.add(step);
      step = sentIn(step)?.sentAt ?? 0;
    }
  }
  const unfolded = unfoldedOf(trace, steps, [...points, ...facts, ...noted.slice(-1)]);
  const moments = listTraceMoments(trace).slice(countPrologueSteps(trace));
  const topics = detectRunFeatures(moments, hasDisks(trace), trace.header.shows);
  return { start, points, captioned: told, unfolded, features: topics };
}

type Labeled = readonly { readonly step: number }[];

/** The labeled steps, the end of the run, and as many of the steps right before them as fit. The end gets twice as many. */
function unfoldedOf(trace: Trace, steps: readonly TraceStep[], labeled: Labeled): Set<number> {
  const all = steps.map(({ step }) => step);
  // The steps of a log are a summary already.
  if (trace.header.log) return new Set(all);
  const kept = labeled.map(({ step }) => step).sort((one, other) => one - other);
  const leadOf = (step: number) =>
    Math.min(
      (trace.steps.length - step) / 2,
      (kept.find((each) => each >= step) ?? Infinity) - step,
    );
  all.sort((one, other) => leadOf(one) - leadOf(other));
  return new Set([...kept, ...all.slice(0, maxUnfoldedSteps)]);
}

/** The setup is the prologue and the cuts around it. A step outside the first prologue keeps its row if it has a label. */
function startOf(trace: Trace, labeled: Labeled): number {
  const prologue = countPrologueSteps(trace);
  const first = Math.min(...labeled.map(({ step }) => step).filter((step) => step > prologue));
  const leadsUp = (each: TraceStep) =>
    ['cut', 'partition'].includes(each.act.type) || (prologue === 0 && each.prologue);
  const more = trace.steps
    .slice(prologue)
    .findIndex((each) => each.step >= first || !leadsUp(each));
  return prologue + Math.max(0, more);
}

export function isRefusalStep(trace: Trace, record: TraceStep): boolean {
  const after = computeStatesByStep(trace)[record.step]?.[record.node ?? ''];
  return Boolean(after && findStepRefusal(record, after));
}

/** A note on steps that only lead up to something is about all of them. */
const isCommented = ({ note, question, prologue }: TraceStep): boolean =>
  !prologue && (note ?? question) !== undefined;

const statesAround = (trace: Trace, { step, node = '' }: TraceStep): (NodeState | undefined)[] =>
  [step - 1, step].map((each) => computeStatesByStep(trace)[each]?.[node]);

/** True for a fault or a request, and if a node changes, answers, refuses, or gets closer to a majority for which it waits. */
function isEvent(trace: Trace, record: TraceStep): boolean {
  const { act, disk, others, changed = {}, message: id = 0 } = record;
  if (disk || others || crashesMidStep(record)) return true;
  if (act.type !== 'timeout' && isCommented(record)) return true;
  if (act.type !== 'deliver' && act.type !== 'timeout') return act.type !== 'drop';
  const [before, after] = statesAround(trace, record);
  if (!before || !after) return false;
  if (listStepPhrases(record, before, after).length > 0) return true;
  if (act.type === 'timeout') return act.timer === 'election';
  const { message } = collectSentMessages(trace).get(id) ?? {};
  if (!message) return false;
  const { type, from, term } = message;
  const isCurrent = term === before.currentTerm;
  // That a node has no vote left is plain from the vote that it gave.
  if (!isReply(message)) {
    return (
      isRefusalStep(trace, record) && !(type === 'RequestVote' && isCurrent && before.votedFor)
    );
  }
  if (isNo(message)) return 'nextIndex' in changed;
  // A user's node may keep its count to itself.
  if (isCurrent && before.role === 'candidate') return true;
  const match = after.matchIndex?.[from] ?? Number(fieldOf(message, 'lastIndex'));
  const known = Math.max(before.matchIndex?.[from] ?? 0, before.commitIndex ?? 0);
  return (
    (after.role === 'leader' && match > known) ||
    ('roundAnswered' in changed && listFieldEntries(before, 'waitingReads').length > 0) ||
    (!fieldOf(before, 'chosen') &&
      Object.keys(majorityFieldLabels).some((field) => hasFieldGrown(field, before, after)))
  );
}

/** True if a leader counts a reply for CheckQuorum or for its lease, or if a follower finds or loses its leader. */
function changesContact(trace: Trace, record: TraceStep, hasLease: boolean): boolean {
  const [before, after] = statesAround(trace, record);
  if (!before || !after) return false;
  return (
    hasFieldGrown('heardFrom', before, after) ||
    before.hearsLeader !== after.hearsLeader ||
    (hasLease && 'roundAnswered' in (record.changed ?? {}))
  );
}
