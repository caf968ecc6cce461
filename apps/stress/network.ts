// The network of a stress run in real time. It carries messages among the nodes and clients, and
// loses, delays, duplicates, or holds back those between nodes, as nemesis.ts directs it.
//
// A message is identified by the line of the recording on which it was sent. The judge, which
// checks that recording, also parses each message for us, and pairs replies with their requests.

import type { Random } from '../../lib/cluster/random.ts';
import type { RecordedMessage } from './judge/message.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { StressNodes, MaelstromLine } from './nodes.ts';
import { serializeWithId } from './nodes.ts';
import type { StressRecorder } from './recorder.ts';

export interface Packet {
  readonly sent: RecordedMessage;
  /** The line that the receiver reads. */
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
/** With more than this in flight, the network is full, and loses messages. */
const maxInFlight = { bytes: 32_000_000, packets: 50_000 };
const maxOpenCalls = 1000;

type Filter = (packet: Packet) => boolean;

export class StressNetwork {
  conditions = faultlessConditions;
  /** Chooses the messages between nodes that are lost when they would be delivered. */
  loses: Filter | undefined;
  /** Chooses the messages between nodes that wait until they are released. */
  holds: Filter | undefined;
  onSend: (packet: Packet) => void = () => undefined;
  onDeliver: (packet: Packet) => void = () => undefined;
  /** Gets each message to a client. */
  onAnswer: (printed: MaelstromLine) => void = () => undefined;
  private readonly nodes: StressNodes;
  private readonly recorder: StressRecorder;
  private readonly random: Random;
  private held: Packet[] = [];
  private readonly inFlight = { bytes: 0, packets: 0 };
  /** The requests whose reply has been delivered. */
  private readonly answered = new WeakSet<RecordedMessage>();
  /** For each node, the line of the last message before it was killed. */
  private readonly killedAt = new Map<NodeId, number>();
  /**
   * For each node, its calls without a reply: `open` since it last started, and `stale` from
   * before. A call is written as its receiver and its message ID, such as `n2 17`.
   */
  private readonly calls = new Map<NodeId, { open: Set<string>; stale: Set<string> }>();
  private lastLine = 0;

  constructor(nodes: StressNodes, recorder: StressRecorder, random: Random) {
    this.nodes = nodes;
    this.recorder = recorder;
    this.random = random;
    nodes.onMessage = (printed) => this.send(printed);
  }

  /** Returns the line of the message in the recording. */
  send(printed: MaelstromLine): number {
    const { from, to, body, code } = printed;
    const line = this.recorder.record({ type: 'send', from, to, body, code });
    this.lastLine = line;
    // Recording the message has made the judge parse it.
    const { sent, request } = this.recorder.judge.inFlight.get(line) ?? {};
    if (!sent || this.recorder.isOver) return line;

    const isToClient = !this.nodes.all.has(to);
    if (isToClient) {
      this.recorder.record({ type: 'deliver', sent: line });
      this.onAnswer(printed);
      return line;
    }

    const packet = { sent, text: serializeWithId(printed, line), request };
    if (this.isBetweenNodes(packet)) {
      this.onSend(packet);
      this.carryWithFaults(packet);
    } else {
      this.carry(packet, 0);
    }
    return line;
  }

  private carryWithFaults(packet: Packet): void {
    const { sent } = packet;
    const { drop, duplicate, delay } = this.conditions;
    // Maelstrom never duplicates messages. Raft's own requests must cope with duplicates, but a
    // client's request that a node forwards would be executed twice.
    const isRaftRequest = !['Client', 'Unknown', 'Reply'].includes(sent.parsed.kind);
    if (isRaftRequest && this.random.chance(duplicate)) {
      this.recorder.record({ type: 'copy', sent: sent.line });
      this.carry(packet, this.drawDelayMs());
    }

    if (this.random.chance(drop)) this.drop(packet);
    else this.carry(packet, this.random.chance(delay) ? this.drawDelayMs() : latencyMs);
  }

  /** Delivers the messages that are held back, or some of them, whatever `holds` says. */
  release(isWanted: Filter = () => true): void {
    const packets = this.held;
    this.held = [];
    for (const packet of packets) {
      if (isWanted(packet) && this.isReceiverReady(packet)) this.deliver(packet);
      else this.held.push(packet);
    }
  }

  /** Delivers what has waited only because its receiver was paused or starting. */
  resume(): void {
    this.release((packet) => !(this.isBetweenNodes(packet) && this.holds?.(packet)));
  }

  /**
   * Call this when a node is killed. After a restart, it may number its messages from 1 again, so
   * it must not get the replies to its earlier calls.
   */
  forget(node: NodeId): void {
    this.killedAt.set(node, this.lastLine);
    const { open, stale } = this.callsOf(node);
    this.calls.set(node, {
      open: new Set(),
      stale: new Set([...stale, ...open].slice(-maxOpenCalls)),
    });
  }

  /** The network's faults spare a client's request, and a message that a node sends to itself. */
  private isBetweenNodes({ sent: { from, to } }: Packet): boolean {
    return from !== to && this.nodes.all.has(from);
  }

  /**
   * False if the message must wait, because its receiver is paused or starting. A node that is down
   * counts as ready, so that `deliver` drops the message at once.
   */
  private isReceiverReady({ sent }: Packet): boolean {
    const state = this.nodes.all.get(sent.to)?.state;
    return state === 'up' || state === 'down';
  }

  /**
   * Short delays reorder neighboring messages, and long ones carry a message into a later term. The
   * delay is log-uniform from 2 ms to `maxDelayMs`: 2–20 ms is as likely as 20–200 ms.
   */
  private drawDelayMs(): number {
    const exponent = this.random.between(0, 1000) / 1000;
    return 2 * Math.max(1, this.conditions.maxDelayMs / 2) ** exponent;
  }

  private carry(packet: Packet, ms: number): void {
    const { inFlight } = this;
    if (inFlight.bytes > maxInFlight.bytes || inFlight.packets > maxInFlight.packets) {
      return this.drop(packet);
    }
    inFlight.bytes += packet.text.length;
    inFlight.packets++;

    const arrive = () => {
      const isHeld = this.isBetweenNodes(packet) && this.holds?.(packet);
      if (isHeld || !this.isReceiverReady(packet)) this.held.push(packet);
      else this.deliver(packet);
    };
    if (ms === 0) arrive();
    else setTimeout(arrive, ms).unref();
  }

  private deliver(packet: Packet): void {
    const { sent, text } = packet;
    this.inFlight.bytes -= text.length;
    this.inFlight.packets--;

    const node = this.nodes.all.get(sent.to);
    if (node?.state !== 'up' || node.program?.isBackedUp) return this.drop(packet);

    const wasSenderKilled = sent.line <= (this.killedAt.get(sent.from) ?? 0);
    if (wasSenderKilled) return this.drop(packet);

    if (this.isBetweenNodes(packet)) {
      if (this.loses?.(packet)) return this.drop(packet);
      const callOutcome = this.trackCall(packet);
      if (callOutcome === 'unexpected-reply') return this.drop(packet);
    }
    if (this.recorder.isOver) return this.drop(packet);
    this.recorder.record({ type: 'deliver', sent: sent.line });
    node.program?.write(text);
    this.onDeliver(packet);
  }

  /**
   * Opens a call for a request, or closes one for a reply. A reply is unexpected if no RPC library
   * would hand it on: a second reply, or one to a call from before a restart.
   */
  private trackCall({ sent, request }: Packet): 'request' | 'reply' | 'unexpected-reply' {
    const isRequest = sent.inReplyTo === undefined || sent.inReplyTo === null;
    if (isRequest) {
      const { open } = this.callsOf(sent.from);
      if (sent.id !== undefined) open.add(`${sent.to} ${JSON.stringify(sent.id)}`);
      const [oldest = ''] = open;
      if (open.size > maxOpenCalls) open.delete(oldest);
      return 'request';
    }

    const { open, stale } = this.callsOf(sent.to);
    const call = `${sent.from} ${JSON.stringify(sent.inReplyTo)}`;
    open.delete(call);
    if (stale.has(call)) return 'unexpected-reply';
    if (request && this.answered.has(request)) return 'unexpected-reply';
    if (request) this.answered.add(request);
    return 'reply';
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
