// The judge can't see a node's log, so to show which term an entry had, it cites an AppendEntries
// that carried the entry. This file remembers the latest such requests that each node has sent,
// or has received and not refused.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';

/** Each node keeps at least this many, enough because a snapshot soon follows its entries. */
const maxRequests = 2000;

/**
 * Returns the term of the entry at `index`, or undefined if the request does not show that entry.
 */
export function findCarriedTerm(
  { parsed }: RecordedMessage<ParsedAppendEntries>,
  index: number,
): number | undefined {
  const isBeyond = index > (parsed.prev?.index ?? 0) + parsed.count;
  return isBeyond ? undefined : parsed.termRanges?.findLast(({ from }) => from <= index)?.term;
}

export class RecentAppends {
  private readonly requests = new Map<NodeId, RecordedMessage<ParsedAppendEntries>[]>();

  add(node: NodeId, request: RecordedMessage<ParsedAppendEntries>): void {
    if (request.parsed.count === 0) return;
    const requests = this.requests.get(node) ?? [];
    this.requests.set(node, requests);
    requests.push(request);

    // Trimming in batches avoids moving the whole array for each request.
    if (requests.length > 2 * maxRequests) requests.splice(0, maxRequests);
  }

  /** Forgets a request that the node has refused, because its entries did not reach the log. */
  refuse(node: NodeId, request: RecordedMessage): void {
    const requests = this.requests.get(node) ?? [];
    const position = requests.findLastIndex((each) => each === request);
    if (position >= 0) requests.splice(position, 1);
  }

  /**
   * Among the requests that carry an entry for `index`, finds the first one of the highest term.
   */
  findCarrier(node: NodeId, index: number): RecordedMessage<ParsedAppendEntries> | undefined {
    let carrier: RecordedMessage<ParsedAppendEntries> | undefined;
    for (const request of this.requests.get(node) ?? []) {
      const isNewer = request.parsed.term > (carrier?.parsed.term ?? -Infinity);
      if (isNewer && findCarriedTerm(request, index) !== undefined) carrier = request;
    }
    return carrier;
  }
}
