// Explains a proof that was caused by a classic mistake in Go: a leader puts a slice of its log
// into an AppendEntries without copying it, and the log is overwritten before the request is sent.
// The recording marks such requests. A proof cites messages that contradict each other, its
// exhibits. If it is about a changed entry, this file adds the change and the line to fix.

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
  /** The term that each changed entry had when the slice was cut, by log index. */
  readonly originalTerms: ReadonlyMap<number, number | undefined>;
  /** By log index, the request that may have overwritten the entry in the sender's log. */
  readonly overwritingRequests: ReadonlyMap<
    number,
    RecordedMessage<ParsedAppendEntries> | undefined
  >;
  isDelivered: boolean;
}

const maxChanges = 200;

export class ChangedRequests {
  private readonly changes = new Map<RecordedMessage, Change>();
  private readonly finder: FieldFinder;
  private readonly recentAppends: RecentAppends;

  constructor(finder: FieldFinder, recentAppends: RecentAppends) {
    this.finder = finder;
    this.recentAppends = recentAppends;
  }

  send(sent: RecordedMessage<ParsedAppendEntries>, changed: ChangedSlice): void {
    const { prev } = sent.parsed;
    if (!prev) return;

    const originalTerms = new Map<number, number | undefined>();
    for (const [position, entry] of Object.entries(changed.was)) {
      const index = prev.index + 1 + Number(position);
      const term = this.finder.termOf(entry);
      originalTerms.set(index, typeof term === 'number' ? term : undefined);
    }
    const overwritingRequests = new Map(
      [...originalTerms.keys()].map((index) => [
        index,
        this.recentAppends.findCarrier(sent.from, index),
      ]),
    );

    this.changes.set(sent, {
      sent,
      changed,
      originalTerms,
      overwritingRequests,
      isDelivered: false,
    });
    const [oldest] = this.changes.keys();
    if (oldest && this.changes.size > maxChanges) this.changes.delete(oldest);
  }

  deliver(sent: RecordedMessage): void {
    const change = this.changes.get(sent);
    if (change) change.isDelivered = true;
  }

  /**
   * Looks for a request that changed one of the entries that the proof is about. The proof must
   * cite the request, or else a message from a node that received it. Returns undefined if there is
   * none.
   */
  addTo(proof: Proof): Proof | undefined {
    const cited = proof.exhibits.map(([sent]) => sent);
    const changes = [...this.changes.values()];
    const citedChanges = changes.filter(({ sent }) => cited.includes(sent));
    const receivedChanges = changes.filter(
      ({ sent, isDelivered }) => isDelivered && cited.some(({ from }) => from === sent.to),
    );

    for (const change of [...citedChanges, ...receivedChanges]) {
      const { sent, originalTerms } = change;
      const index = proof.indexes?.find((each) => originalTerms.has(each));
      if (index === undefined) continue;

      // If the entry was newer than the request's term from the start, the change explains nothing.
      const originalTerm = originalTerms.get(index) ?? 0;
      if (originalTerm <= sent.parsed.term) return explainChange(proof, change, index);
    }
    return undefined;
  }
}

function explainChange(proof: Proof, change: Change, index: number): Proof {
  const { sent, changed } = change;
  const location = `${changed.place.file}:${changed.place.line}`;
  const description = describeChange(change, index);
  const remedy = `A subslice shares memory with the original slice, so the entries can change before Call() reads them. Copy the entries at ${location} while you hold the lock.`;
  const changeEvidence: EvidenceItem = [
    sent,
    `entry ${index} has changed since ${sent.from} built this request at ${location}`,
  ];

  const isCited = proof.exhibits.some(([each]) => each === sent);
  // `onlyLeaders` fails when a request carries an entry of a later term than its own. Its sentence
  // would send the student to look at their handling of terms, which may well be right.
  const replacesProof = isCited && proof.rule === stressChecks.onlyLeaders;
  const keptExhibits = replacesProof ? [] : proof.exhibits;
  return {
    ...proof,
    ...(isCited && { wrong: 'A request changed after it was made' }),
    says: replacesProof
      ? `${description} No leader of term ${sent.parsed.term} can have such an entry.`
      : `${proof.says} ${description}`,
    exhibits: [...listOverwriteEvidence(change, index), ...keptExhibits, changeEvidence],
    remedy,
  };
}

function describeChange({ sent, changed, originalTerms }: Change, index: number): string {
  const { field, ms, place: location } = changed;
  const before = originalTerms.get(index);
  const after = findCarriedTerm(sent, index);
  const hasTermChanged = before !== undefined && after !== undefined && before !== after;
  const difference = hasTermChanged
    ? `entry ${index} had changed from term ${before} to term ${after}`
    : `the contents of entry ${index} had changed`;
  const delayMs = Number((sent.ms - ms).toFixed(3));
  return `At ${location.file}:${location.line} in ${location.name}, ${sent.from} filled a request's ${field} from a slice without making a copy. When the request was sent ${delayMs} ms later, ${difference}.`;
}

/** Cites the request with which a newer leader overwrote the sender's entry, if there is one. */
function listOverwriteEvidence(
  { sent, overwritingRequests }: Change,
  index: number,
): EvidenceItem[] {
  const request = overwritingRequests.get(index);
  const isFromNewerLeader = request?.to === sent.from && request.parsed.term > sent.parsed.term;
  if (!isFromNewerLeader) return [];

  const newTerm = findCarriedTerm(sent, index);
  if (findCarriedTerm(request, index) !== newTerm) return [];
  return [
    [request, `this request gives ${sent.from} an entry of term ${newTerm} for index ${index}`],
  ];
}
