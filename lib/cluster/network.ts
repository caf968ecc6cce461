// The simulated network: the messages in flight, and the links that are cut. A link has a
// direction, so A may reach B while B can't reach A. A message is named by its "address": its type,
// sender, and receiver, plus `nth` if it is not the oldest such message in flight.

import type { Effect, Message, NodeId } from '../node/contract.ts';
import type { Address, Envelope } from './step.ts';

/** Thrown for an act that is impossible in the current state. Its message says why. */
export class ImpossibleAct extends Error {}

export class SimulatedNetwork {
  /** Messages sent and neither delivered nor lost, oldest first. */
  readonly flight: Envelope[] = [];
  /** The links that are cut. `A>B` is the link from A to B. */
  readonly cutLinks = new Set<string>();
  private lastId = 0;

  /** False while a message from one node to the other would be lost. */
  connected(from: NodeId, to: NodeId): boolean {
    return !this.cutLinks.has(linkKey(from, to));
  }

  cut(from: NodeId, to: NodeId): void {
    this.cutLinks.add(linkKey(from, to));
  }

  /**
   * Cuts every link between nodes of different groups, and no other. Throws when a node is in no
   * group.
   */
  partition(nodes: readonly NodeId[], groups: readonly (readonly NodeId[])[]): void {
    const groupOf = new Map(groups.flatMap((group, index) => group.map((id) => [id, index])));
    const missing = nodes.find((id) => !groupOf.has(id));
    if (missing !== undefined) {
      throw new ImpossibleAct(`The partition does not put node ${missing} in any group`);
    }

    this.heal();
    for (const from of nodes) {
      for (const to of nodes) {
        if (groupOf.get(from) !== groupOf.get(to)) this.cut(from, to);
      }
    }
  }

  heal(): void {
    this.cutLinks.clear();
  }

  /** Puts a message in flight; over a cut link it is lost at once. */
  launch(message: Message, dueAt: number): Envelope {
    const lost = !this.connected(message.from, message.to);
    this.lastId += 1;
    const envelope = { id: this.lastId, message, dueAt, lost };
    if (!lost) this.flight.push(envelope);
    return envelope;
  }

  /** Takes a message out of flight. Throws ImpossibleAct when it is not in flight. */
  takeOut(envelope: Envelope): void {
    const index = this.flight.indexOf(envelope);
    if (index < 0) throw new ImpossibleAct(`Message ${envelope.id} is not in flight`);
    this.flight.splice(index, 1);
  }

  /** The message at an address. Throws ImpossibleAct when none is in flight there. */
  find(address: Address): Envelope {
    const { type, from, to, nth = 1 } = address;
    let seen = 0;
    for (const envelope of this.flight) {
      if (!sameRoute(envelope.message, address)) continue;
      seen += 1;
      if (seen === nth) return envelope;
    }

    const routes = this.flight.map(
      ({ message }) => `${message.type} ${message.from}→${message.to}`,
    );
    const inFlight = routes.join(', ') || 'nothing';
    const wanted = nth === 1 ? type : `${type} number ${nth}`;
    throw new ImpossibleAct(
      `No ${wanted} from ${from} to ${to} is in flight. Currently in flight: ${inFlight}`,
    );
  }

  /** The address of a message in flight. */
  addressOf({ id, message }: Envelope): Address {
    let nth = 1;
    for (const other of this.flight) {
      if (other.id === id) break;
      if (sameRoute(other.message, message)) nth++;
    }
    const address = { type: message.type, from: message.from, to: message.to };
    return nth === 1 ? address : { ...address, nth };
  }
}

export const linkKey = (from: NodeId, to: NodeId) => `${from}>${to}`;

const sameRoute = (message: Message, route: Address) =>
  message.type === route.type && message.from === route.from && message.to === route.to;

/** Throws when something is sent to a node that does not exist. */
export function assertReceiversExist(effects: readonly Effect[], nodes: readonly NodeId[]): void {
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { to } = effect.message;
    if (!nodes.includes(to)) {
      throw new Error(`There is no node ${to} to send to; the nodes are ${nodes.join(', ')}`);
    }
  }
}
