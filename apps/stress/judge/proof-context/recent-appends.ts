// The latest requests with entries that each node has sent, or got and not refused.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { ParsedAppendEntries, RecordedMessage } from '../message.ts';

/** For each node. A snapshot is taken soon after its entries have come. */
const maxRequests = 2000;

/** The term of the entry that a request carries at an index. */
export function findCarriedTerm(
  { parsed: says }: RecordedMessage<ParsedAppendEntries>,
  index: number,
): number | undefined {
  const isBeyond = index > (says.prev?.index ?? 0) + says.count;
  return isBeyond ? undefined : says.termRanges?.findLast(({ from }) => from <= index)?.term;
}

export class RecentAppends {
  private readonly requests = new Map<NodeId, RecordedMessage<ParsedAppendEntries>[]>();

  add(node: NodeId, request: RecordedMessage<ParsedAppendEntries>): void {
    if (request.parsed.count === 0) return;
    const requests = this.requests.get(node) ?? [];
    this.requests.set(node, requests);
    if (requests.push(request) > 2 * maxRequests) requests.splice(0, maxRequests);
  }

  refuse(node: NodeId, request: RecordedMessage): void {
    const requests = this.requests.get(node) ?? [];
    const place = requests.findLastIndex((each) => each === request);
    if (place >= 0) requests.splice(place, 1);
  }

  /** The first one of the latest leader that has sent an entry for that index. */
  at(node: NodeId, index: number): RecordedMessage<ParsedAppendEntries> | undefined {
    let found: RecordedMessage<ParsedAppendEntries> | undefined;
    for (const each of this.requests.get(node) ?? []) {
      if (
        each.parsed.term > (found?.parsed.term ?? -Infinity) &&
        findCarriedTerm(each, index) !== undefined
      ) {
        found = each;
      }
    }
    return found;
  }
}
