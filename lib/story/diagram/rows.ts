// Puts the steps of a diagram into rows, each with the narrator's words for what happens in it.

import { worldsOf } from '../moment/worlds.ts';
import type { VerbPhrase } from '../narrator/changes.ts';
import { sayPhrases } from '../narrator/changes.ts';
import { gistOf } from '../narrator/messages.ts';
import { sayDisk, tell } from '../narrator/narrator.ts';
import { phrasesIn, sayAcknowledged, sayOutcome } from '../narrator/outcome.ts';
import { refusalIn } from '../narrator/refusals.ts';
import type { FactRecord } from '../../trace/trace.gen.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { crashesWithin, statesOf } from '../../trace/trace.ts';
import { list } from '../../trace/words.ts';
import type { SentMessage } from './messages.ts';
import type { Selection } from './selection.ts';

export interface Row {
  readonly steps: readonly TraceStep[];
  readonly says: string;
}

/** Steps that follow each other share a row if their order makes no difference. */
export function rowsOf(
  trace: Trace,
  { steps, messages }: Selection,
  facts: readonly FactRecord[],
): Row[] {
  const states = statesOf(trace);
  const arrivals = new Map(messages.map((sent) => [sent.id, sent]));
  const senders = new Set(messages.map(({ sentAt }) => sentAt));
  const sentIn = ({ message = 0 }: TraceStep) => arrivals.get(message);
  const isSilent = (record: TraceStep) => {
    const { step, node = '' } = record;
    const before = states[step - 1]?.[node];
    const after = states[step]?.[node];
    return !senders.has(step) && before && after && phrasesIn(record, before, after).length === 0;
  };
  const joins = (row: readonly TraceStep[], next: TraceStep) =>
    row.every((step) => {
      const one = sentIn(step);
      const other = sentIn(next);
      if (!one || !other || step.act.type !== next.act.type) return false;
      if (crashesWithin(step) || crashesWithin(next) || one.isCopy || other.isCopy) return false;
      return isBroadcast(one, other) || (areAlike(one, other) && isSilent(step));
    });
  const rows: TraceStep[][] = [];
  for (const step of steps) {
    const row = rows.at(-1);
    if (row && joins(row, step)) row.push(step);
    else rows.push([step]);
  }
  return rows.map((row) => {
    const found = facts
      .filter((fact) => row.some(({ step }) => step === fact.step))
      .map(({ step, says }) => `Step ${step}: ${says}.`);
    // The narrator has no words for a step that changes nothing, and that may be the point.
    const point = trace.header.turningPoints?.find(({ step }) => step === row.at(-1)?.step);
    const says = sayRow(trace, row, senders) || (point ? `${point.title}.` : '');
    return { steps: row, says: [says, ...found].filter(Boolean).join(' ') };
  });
}

const isBroadcast = (one: SentMessage, other: SentMessage): boolean =>
  one.sentAt === other.sentAt && one.message.to !== other.message.to;

/** True for the same word to one node from two others, such as their votes. */
const areAlike = ({ message: one }: SentMessage, { message: other }: SentMessage): boolean =>
  one.to === other.to &&
  one.from !== other.from &&
  one.term === other.term &&
  gistOf(one) === gistOf(other);

/** The arrows show who receives what, so only what comes of it is said: `B and C vote for A.` `senders` are the steps at which an arrow begins. */
function sayRow(trace: Trace, steps: readonly TraceStep[], senders: ReadonlySet<number>): string {
  const worlds = worldsOf(trace);
  const sentences: string[] = [];
  const doers = new Map<string, { readonly phrases: VerbPhrase[]; readonly nodes: string[] }>();
  // Of the replies that a node counts, the last has the result.
  const latest = new Map(steps.map((step) => [step.node, step]));
  for (const happened of latest.values()) {
    const { step, act, node = '' } = happened;
    const before = worlds[step - 1];
    const world = worlds[step];
    if (!before || !world) continue;
    const was = before.states[node];
    const is = world.states[node];
    const { what } = tell({ happened, before, world });
    if (act.type === 'drop') return steps.length > 1 ? 'These messages are lost.' : what;
    if (act.type !== 'deliver') sentences.push(what);
    if (!was || !is || act.type === 'observed') continue;
    const refusal = refusalIn(happened, is);
    // The lifeline shows a new term.
    const phrases = [...phrasesIn(happened, was, is), ...(refusal ? [refusal.phrase] : [])].filter(
      ([verb], _, all) => verb !== 'move' || all.length === 1,
    );
    const key = sayPhrases(phrases);
    if (act.type === 'timeout' && phrases.length > 0) sentences.push(sayOutcome(happened, was, is));
    else if (act.type !== 'deliver' && phrases.length > 0) sentences.push(`${node} ${key}.`);
    else if (refusal?.why && latest.size === 1) sentences.push(`${node} ${key}: ${refusal.why}.`);
    else if (phrases.length > 0)
      doers.set(key, { phrases, nodes: [...(doers.get(key)?.nodes ?? []), node] });
    else if (latest.size === 1)
      sentences.push(
        (senders.has(step) && sayAcknowledged(happened, is)) || sayOutcome(happened, was, is),
      );
    if (act.type === 'deliver' && crashesWithin(happened))
      sentences.push(`${node} crashes before it is done with this message.`);
    if (happened.disk) sentences.push(sayDisk(happened));
  }
  const done = [...doers.values()].map(
    ({ phrases, nodes }) => `${list(nodes.toSorted())} ${sayPhrases(phrases, nodes.length > 1)}.`,
  );
  const isIdle = steps.every(
    ({ changed = {}, effects = [] }) => Object.keys(changed).length + effects.length === 0,
  );
  return [...done, ...sentences].filter(Boolean).join(' ') || (isIdle ? 'Nothing changes.' : '');
}
