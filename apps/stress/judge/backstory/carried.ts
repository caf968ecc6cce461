// The latest requests with entries that each node has sent, or got and not refused.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { AppendEntries, Sent } from '../message.ts';

/** For each node. A snapshot is taken soon after its entries have come. */
const maxRequests = 2000;

/** The term of the entry that a request carries at an index. */
export function termIn({ says }: Sent<AppendEntries>, index: number): number | undefined {
  const isBeyond = index > (says.prev?.index ?? 0) + says.count;
  return isBeyond ? undefined : says.parts?.findLast(({ from }) => from <= index)?.term;
}

export class Carried {
  private readonly requests = new Map<NodeId, Sent<AppendEntries>[]>();

  add(node: NodeId, request: Sent<AppendEntries>): void {
    if (request.says.count === 0) return;
    const requests = this.requests.get(node) ?? [];
    this.requests.set(node, requests);
    if (requests.push(request) > 2 * maxRequests) requests.splice(0, maxRequests);
  }

  refuse(node: NodeId, request: Sent): void {
    const requests = this.requests.get(node) ?? [];
    const place = requests.findLastIndex((each) => each === request);
    if (place >= 0) requests.splice(place, 1);
  }

  /** The first one of the latest leader that has sent an entry for that index. */
  at(node: NodeId, index: number): Sent<AppendEntries> | undefined {
    let found: Sent<AppendEntries> | undefined;
    for (const each of this.requests.get(node) ?? [])
      if (each.says.term > (found?.says.term ?? -Infinity) && termIn(each, index) !== undefined)
        found = each;
    return found;
  }
}
