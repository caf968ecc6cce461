// Tells when a proof is about an entry that changed in a request, between the line that made it and the call that sent it.

import type { EvidenceItem, Proof } from '../checks.ts';
import { stressChecks } from '../checks.ts';
import type { FieldFinder } from '../fields.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';
import type { ChangedSlice } from '../recording.ts';
import type { RecentAppends } from './recent-appends.ts';
import { findCarriedTerm } from './recent-appends.ts';

interface Change {
  readonly sent: RecordedMessage<ParsedAppendEntries>;
  readonly changed: ChangedSlice;
  /** The term that each changed entry had, by its index. */
  readonly terms: ReadonlyMap<number, number | undefined>;
  /** The requests that have brought the sender other entries for those indexes. */
  readonly brought: ReadonlyMap<number, RecordedMessage<ParsedAppendEntries> | undefined>;
  isDelivered: boolean;
}

const maxChanges = 200;

export class ChangedRequests {
  private readonly changes = new Map<RecordedMessage, Change>();
  private readonly finder: FieldFinder;
  private readonly carried: RecentAppends;

  constructor(finder: FieldFinder, carried: RecentAppends) {
    [this.finder, this.carried] = [finder, carried];
  }

  send(sent: RecordedMessage<ParsedAppendEntries>, changed: ChangedSlice): void {
    const { prev } = sent.parsed;
    if (!prev) return;
    const terms = new Map(
      Object.entries(changed.was).map(([place, entry]) => {
        const term = this.finder.termOf(entry);
        return [prev.index + 1 + Number(place), typeof term === 'number' ? term : undefined];
      }),
    );
    const brought = new Map([...terms.keys()].map((at) => [at, this.carried.at(sent.from, at)]));
    this.changes.set(sent, { sent, changed, terms, brought, isDelivered: false });
    const [oldest = sent] = this.changes.keys();
    if (this.changes.size > maxChanges) this.changes.delete(oldest);
  }

  deliver(sent: RecordedMessage): void {
    const change = this.changes.get(sent);
    if (change) change.isDelivered = true;
  }

  /** Undefined unless a request with a changed entry of the proof is in it, or has reached a node that is. */
  addTo(proof: Proof): Proof | undefined {
    const shown = proof.exhibits.map(([sent]) => sent);
    const changes = [...this.changes.values()];
    const reached = changes.filter(
      ({ sent, isDelivered }) => isDelivered && shown.some(({ from }) => from === sent.to),
    );
    for (const change of [...changes.filter(({ sent }) => shown.includes(sent)), ...reached]) {
      const { sent, terms } = change;
      const index = proof.indexes?.find((each) => terms.has(each));
      // If the entry was too new from the start, the change explains nothing.
      if (index !== undefined && (terms.get(index) ?? 0) <= sent.parsed.term) {
        return told(proof, change, index);
      }
    }
    return undefined;
  }
}

function told(proof: Proof, { sent, changed, terms, brought }: Change, index: number): Proof {
  const { field, ms, place } = changed;
  const before = terms.get(index);
  const after = findCarriedTerm(sent, index);
  const how =
    before === after || before === undefined || after === undefined
      ? `the contents of entry ${index} had changed`
      : `entry ${index} had changed from term ${before} to term ${after}`;
  const story = `${sent.from} took the ${field} of a request from a slice without copying them, at ${place.file}:${place.line} in ${place.name}. When it sent the request ${Number((sent.ms - ms).toFixed(3))} ms later, ${how}.`;
  const other = brought.get(index);
  const meanwhile: EvidenceItem[] =
    other?.to === sent.from &&
    other.parsed.term > sent.parsed.term &&
    findCarriedTerm(other, index) === after
      ? [[other, `this brings ${sent.from} an entry of term ${after} for index ${index}`]]
      : [];
  const remedy = `Copy the entries at ${place.file}:${place.line}, while you hold the lock. A slice shares its memory with the one that it is cut from, and Call reads it later.`;
  const own: EvidenceItem = [
    sent,
    `entry ${index} is no longer what ${sent.from} put into this request at ${place.file}:${place.line}`,
  ];
  const isShown = proof.exhibits.some(([each]) => each === sent);
  // The rule's own words would send the student to look at terms, which may well be right.
  const isAll = isShown && proof.rule === stressChecks.onlyLeaders;
  return {
    ...proof,
    ...(isShown && { wrong: 'A request changed after it was made' }),
    says: isAll
      ? `${story} No leader of term ${sent.parsed.term} can have such an entry.`
      : `${proof.says} ${story}`,
    exhibits: [...meanwhile, ...(isAll ? [] : proof.exhibits), own],
    remedy,
  };
}
