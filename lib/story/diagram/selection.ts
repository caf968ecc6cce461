// Decides which steps and messages of a run matter. A diagram leaves out the rest.

import { fieldOf, isNo, recordIn } from '../moment/happened.ts';
import { changesOf } from '../narrator/changes.ts';
import { collected, hasGrown } from '../narrator/outcome.ts';
import { refusalIn } from '../narrator/refusals.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeState } from '../../node/contract.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { crashesWithin, cutsAfter, prologueOf, statesOf } from '../../trace/trace.ts';
import type { SentMessage } from './messages.ts';
import { messagesOf } from './messages.ts';

export interface Selection {
  readonly steps: readonly TraceStep[];
  readonly messages: readonly SentMessage[];
}

/** What matters by itself, and the chain of messages that has led to it. Of the steps before the start, only cut links are left. */
export function selectionOf(trace: Trace, facts: readonly FactRecord[] = []): Selection {
  const start = prologueOf(trace);
  const all = messagesOf(trace);
  const hasFact = (step: number) => step > start && facts.some((fact) => fact.step === step);
  const evidence = [...all.values()].filter(({ sentAt, isCopy }) => hasFact(sentAt) && !isCopy);
  const matters = judgeOf(trace);
  const isEvidence = (step: number) =>
    hasFact(step) || evidence.some(({ endsAt }) => endsAt === step);
  const shown = new Set(
    trace.steps.slice(start).filter((each) => matters(each) || isEvidence(each.step)),
  );
  const messages = evidence.filter(({ endsAt }) => endsAt === undefined);
  // A set also visits what is added on the way.
  for (const { act, message: id = 0 } of shown) {
    const sent = act.type === 'duplicate' ? undefined : all.get(id);
    if (!sent) continue;
    messages.push(sent);
    const sender = trace.steps[sent.sentAt - 1];
    if (sender && sent.sentAt > start) shown.add(sender);
  }
  const blocked = [...all.values()].filter(({ sentAt, endsAt }) => {
    const sender = trace.steps[sentAt - 1];
    return (
      endsAt === sentAt && sender && shown.has(sender) && (isCommented(sender) || hasFact(sentAt))
    );
  });
  return {
    steps: [...cutsAfter(trace, start), ...shown].sort((one, other) => one.step - other.step),
    messages: [...messages, ...blocked].sort((one, other) => one.id - other.id),
  };
}

/** A note on steps that only lead up to something is about all of them. */
const isCommented = ({ note, question, disk, prologue }: TraceStep): boolean =>
  disk !== undefined || (!prologue && (note ?? question) !== undefined);

/** Tells of each step in turn whether it matters by itself. */
function judgeOf(trace: Trace): (step: TraceStep) => boolean {
  const states = statesOf(trace);
  const points = new Set(trace.header.turningPoints?.map(({ step }) => step));
  const refused = new Set<string>();
  return (record) => {
    const { step, act, node = '', event, effects = [], message: id = 0, prologue } = record;
    if (act.type === 'duplicate') return false;
    if (isCommented(record) || crashesWithin(record)) return true;
    if (act.type === 'drop') return points.has(step);
    if (act.type !== 'deliver' && act.type !== 'timeout') return true;
    const before = states[step - 1]?.[node];
    const after = states[step]?.[node];
    if (!before || !after) return false;
    const answers = effects.some(({ type }) => type === 'answer');
    if (answers || record.others || changesOf(before, after, event).length > 0) return true;
    const sent = messagesOf(trace).get(id);
    if (!sent) return false;
    const { type, from, term = Infinity } = sent.message;
    // The step before a turning point is often just the last of many. But a late message may be what it is about.
    if (points.has(step) && (sent.isCopy || term < (before.currentTerm ?? 0))) return true;
    if (isCounted(before, after, from)) return true;
    // A refusal changes nothing where it arrives, but the story has just stopped for it.
    if (points.has(sent.sentAt) && isNo(sent.message)) return true;
    // That a node has no vote left is plain from the vote that it gave.
    const isSpent = type === 'RequestVote' && term === before.currentTerm && before.votedFor;
    if (prologue || isSpent || !refusalIn(record, after)) return false;
    // Nodes try again and again.
    const key = [type, from, node, term].join();
    return !refused.has(key) && Boolean(refused.add(key));
  };
}

/** True if a reply brings a node closer to a majority for which it waits. */
function isCounted(before: NodeState, after: NodeState, from: string): boolean {
  const known = Math.max(before.matchIndex?.[from] ?? 0, before.commitIndex ?? 0);
  const confirms =
    recordIn(before, 'waitingReads').length > 0 &&
    !sameContent(fieldOf(before, 'roundAnswered'), fieldOf(after, 'roundAnswered'));
  const isOpen = !fieldOf(before, 'chosen');
  return (
    (after.matchIndex?.[from] ?? 0) > known ||
    confirms ||
    (isOpen && Object.keys(collected).some((field) => hasGrown(field, before, after)))
  );
}
