// The network of a stress run: carries messages between the nodes, and loses, delays, copies, or holds them back as it is told.

import type { Random } from '../../lib/cluster/random.ts';
import type { RecordedMessage } from './judge/message.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { StressNodes, MaelstromLine } from './nodes.ts';
import { serializeWithId } from './nodes.ts';
import type { StressRecorder } from './recorder.ts';

export interface Packet {
  readonly sent: RecordedMessage;
  readonly text: string;
  /** The request that it answers, if the judge is sure of that. */
  readonly request: RecordedMessage | undefined;
}

/** The chances for each message between two nodes, and how late it can be. */
export interface LinkConditions {
  readonly drop: number;
  readonly duplicate: number;
  readonly delay: number;
  readonly maxDelayMs: number;
}

export const faultlessConditions: LinkConditions = {
  drop: 0,
  duplicate: 0,
  delay: 0,
  maxDelayMs: 0,
};

const latencyMs = 1;
/** Beyond this, the network is full, and loses messages. */
const maxCarried = { bytes: 32_000_000, packets: 50_000 };
const maxOpenCalls = 1000;

type Filter = (packet: Packet) => boolean;

export class StressNetwork {
  conditions = faultlessConditions;
  /** Messages that are lost, and messages that wait until they are released. */
  loses: Filter | undefined;
  holds: Filter | undefined;
  onSend: (packet: Packet) => void = () => undefined;
  onDeliver: (packet: Packet) => void = () => undefined;
  onAnswer: (printed: MaelstromLine) => void = () => undefined;
  private readonly nodes: StressNodes;
  private readonly recorder: StressRecorder;
  private readonly random: Random;
  private held: Packet[] = [];
  private readonly carried = { bytes: 0, packets: 0 };
  private readonly answered = new WeakSet<RecordedMessage>();
  /** For each node, the line of the last message before it was killed. */
  private readonly killedAt = new Map<NodeId, number>();
  /** For each node, the calls that have had no reply, in this life and in earlier ones. */
  private readonly calls = new Map<NodeId, { open: Set<string>; stale: Set<string> }>();
  private lastLine = 0;

  constructor(nodes: StressNodes, recorder: StressRecorder, random: Random) {
    [this.nodes, this.recorder, this.random] = [nodes, recorder, random];
    nodes.onMessage = (printed) => this.send(printed);
  }

  /** Returns the line of the message in the recording. */
  send(printed: MaelstromLine): number {
    const { from, to, body, code } = printed;
    const line = (this.lastLine = this.recorder.record({ type: 'send', from, to, body, code }));
    const { sent, request } = this.recorder.judge.inFlight.get(line) ?? {};
    if (!sent || this.recorder.isOver) return line;
    if (!this.nodes.all.has(to)) {
      this.recorder.record({ type: 'deliver', sent: line });
      this.onAnswer(printed);
      return line;
    }
    const packet = { sent, text: serializeWithId(printed, line), request };
    if (!this.isBetweenNodes(packet)) {
      this.carry(packet, 0);
      return line;
    }
    this.onSend(packet);
    const { drop, duplicate, delay } = this.conditions;
    // Maelstrom never duplicates. Raft must cope with it, but a request that a node passes on would be executed twice.
    const isRafts = !['Client', 'Unknown', 'Reply'].includes(sent.parsed.kind);
    if (isRafts && this.random.chance(duplicate)) {
      this.recorder.record({ type: 'copy', sent: line });
      this.carry(packet, this.delayMs());
    }
    if (this.random.chance(drop)) this.drop(packet);
    else this.carry(packet, this.random.chance(delay) ? this.delayMs() : latencyMs);
    return line;
  }

  /** Delivers the messages that are held back, or some of them, whatever `holds` says. */
  release(isWanted: Filter = () => true): void {
    const packets = this.held;
    this.held = [];
    for (const packet of packets) {
      if (isWanted(packet) && this.isReady(packet)) this.deliver(packet);
      else this.held.push(packet);
    }
  }

  /** Delivers what has waited only because its receiver was paused or starting. */
  resume(): void {
    this.release((packet) => !(this.isBetweenNodes(packet) && this.holds?.(packet)));
  }

  /** A restarted node may count its messages from 1 again, so it must not get the replies to its former life. */
  forget(node: NodeId): void {
    this.killedAt.set(node, this.lastLine);
    const { open, stale } = this.callsOf(node);
    this.calls.set(node, {
      open: new Set(),
      stale: new Set([...stale, ...open].slice(-maxOpenCalls)),
    });
  }

  private isBetweenNodes({ sent: { from, to } }: Packet): boolean {
    return from !== to && this.nodes.all.has(from);
  }

  private isReady({ sent }: Packet): boolean {
    const state = this.nodes.all.get(sent.to)?.state;
    return state === 'up' || state === 'down';
  }

  /** Short delays reorder neighbors, and long ones carry a message into a later term. Each magnitude is as likely. */
  private delayMs(): number {
    return 2 * Math.max(1, this.conditions.maxDelayMs / 2) ** (this.random.between(0, 1000) / 1000);
  }

  private carry(packet: Packet, ms: number): void {
    const { carried } = this;
    if (carried.bytes > maxCarried.bytes || carried.packets > maxCarried.packets) {
      return this.drop(packet);
    }
    carried.bytes += packet.text.length;
    carried.packets++;
    const arrive = () => {
      const isHeld = this.isBetweenNodes(packet) && this.holds?.(packet);
      if (isHeld || !this.isReady(packet)) this.held.push(packet);
      else this.deliver(packet);
    };
    if (ms === 0) arrive();
    else setTimeout(arrive, ms).unref();
  }

  private deliver(packet: Packet): void {
    const { sent, text } = packet;
    this.carried.bytes -= text.length;
    this.carried.packets--;
    const node = this.nodes.all.get(sent.to);
    const isLost =
      node?.state !== 'up' ||
      node.program?.isBackedUp ||
      sent.line <= (this.killedAt.get(sent.from) ?? 0) ||
      (this.isBetweenNodes(packet) && (this.loses?.(packet) || !this.isExpected(packet)));
    if (isLost || this.recorder.isOver) return this.drop(packet);
    this.recorder.record({ type: 'deliver', sent: sent.line });
    node.program?.write(text);
    this.onDeliver(packet);
  }

  /** False for a reply that no RPC library would hand on: a second one, or one to a former life. */
  private isExpected({ sent, request }: Packet): boolean {
    if (sent.inReplyTo === undefined || sent.inReplyTo === null) {
      const { open } = this.callsOf(sent.from);
      if (sent.id !== undefined) open.add(`${sent.to} ${JSON.stringify(sent.id)}`);
      const [oldest = ''] = open;
      if (open.size > maxOpenCalls) open.delete(oldest);
      return true;
    }
    const { open, stale } = this.callsOf(sent.to);
    const call = `${sent.from} ${JSON.stringify(sent.inReplyTo)}`;
    open.delete(call);
    if (stale.has(call) || (request && this.answered.has(request))) return false;
    if (request) this.answered.add(request);
    return true;
  }

  private callsOf(node: NodeId) {
    const calls = this.calls.get(node) ?? { open: new Set<string>(), stale: new Set<string>() };
    this.calls.set(node, calls);
    return calls;
  }

  private drop({ sent }: Packet): void {
    this.recorder.record({ type: 'drop', sent: sent.line });
  }
}
