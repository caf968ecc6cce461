// Carries messages between the nodes: one connection in each direction, and one line for each message. A connection begins
// with a line from each end that says its version, and carries messages only if they agree.

import { timingSafeEqual } from 'node:crypto';
import type { Server, Socket } from 'node:net';
import { connect, createServer, isIP } from 'node:net';
import type { Message, NodeId } from '../../lib/node/contract.ts';
import type { NetworkAddress, ClusterFile } from './cluster-file.ts';
import type { MessageStamp } from './record.ts';
import type { PeerVersion } from './versions.ts';
import { describeVersionMismatch, parsePeerVersion } from './versions.ts';

/** A longer line is rejected, and a message is lost if more than this waits for a slow receiver. */
const maxBytes = 64_000_000;

/** Until it has said the secret, a connection gets this much time, and this much room besides the secret. */
const stranger = { ms: 2000, bytes: 1000 };

/** The system would wait longer and longer between its attempts to connect, and so be late to notice that a node is back. */
const connectMs = 2000;

/** After this much silence, the system checks that the other end of a connection still exists. */
const keepAliveMs = 5000;

/** How often a node asks a peer that it refuses whether it has been upgraded. */
const askAgainMs = 1000;

/** The first line of a connection. The answer is a `Version`. */
interface Hello {
  readonly secret: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * Releases without a version expect `life` and never answer. Without that field they hang up, which tells them from a node that
   * is only slow.
   */
  readonly sender?: PeerVersion & { readonly life: number };
}

/** A connection that this node has opened. */
interface Link {
  readonly socket: Socket;
  /** The messages that wait until the peer has said its version. */
  held: string | undefined;
}

export class PeerConnections {
  /** The nodes to which this one sends nothing, as if the network were broken. */
  cut: readonly NodeId[] = [];
  /** The bytes of all messages that have arrived. */
  receivedBytes = 0;
  readonly life: number;
  readonly version: PeerVersion;
  /** The running nodes that this one refuses, and what to do about each. */
  readonly refusals = new Map<NodeId, string>();
  private readonly id: NodeId;
  private readonly cluster: ClusterFile;
  private readonly warn: (text: string) => void;
  private readonly links = new Map<NodeId, Link>();
  /** The latest warning about each node since it last agreed. It outlasts a restart of that node. */
  private readonly warned = new Map<NodeId, string>();
  /** The nodes that have ended the latest connection without an answer. */
  private readonly hungUp = new Set<NodeId>();
  private number = 0;

  /** `warn` is called once for each node that is refused. */
  constructor(
    id: NodeId,
    cluster: ClusterFile,
    life: number,
    version: PeerVersion,
    warn: (text: string) => void,
  ) {
    this.id = id;
    this.cluster = cluster;
    this.life = life;
    this.version = version;
    this.warn = warn;
  }

  /** Sends a message, or loses it if the receiver cannot be reached, or is refused. */
  send(message: Message): void {
    this.number += 1;
    const { to } = message;
    if (this.cut.includes(to) || this.refusals.has(to)) return;
    const link = this.linkTo(to);
    if (!link || (link.held?.length ?? link.socket.writableLength) > maxBytes) return;
    const line = lineOf([this.number, message]);
    if (link.held === undefined) link.socket.write(line);
    else link.held += line;
  }

  /** Receives messages from the other nodes of this cluster. Whatever else arrives ends the connection. */
  listen(receive: (message: Message, sent: MessageStamp) => void): Server {
    return createServer((socket) => {
      let hello: Hello | undefined;
      let isRefused = false;
      socket.setKeepAlive(true, keepAliveMs);
      socket.on('error', () => socket.destroy());
      const timer = setTimeout(() => socket.destroy(), stranger.ms);
      socket.on('close', () => clearTimeout(timer));
      const helloBytes = stranger.bytes + Buffer.byteLength(JSON.stringify(this.cluster.secret));
      const limit = () => (hello ? maxBytes : helloBytes);
      readLines(socket, limit, (line) => {
        // If the connection ended, an earlier release would open another for each message.
        if (isRefused) return;
        const value: unknown = JSON.parse(line);
        if (!hello) {
          if (!this.isHello(value)) throw new Error('expected a node of this cluster');
          hello = value;
          clearTimeout(timer);
          if (hello.sender) socket.write(lineOf(this.version));
          isRefused = !this.agreesWith(hello.from, parsePeerVersion(hello.sender));
          return;
        }
        if (!isEnvelope(value)) throw new Error('expected a message and its number');
        const [number, message] = value;
        const { from, to, sender } = hello;
        if (message.from !== from || message.to !== to) throw new Error('expected its own name');
        this.receivedBytes += Buffer.byteLength(line) + 1;
        receive(message, [sender?.life ?? 0, number]);
      });
    });
  }

  /** Notes what a peer has said about its version. */
  private agreesWith(peer: NodeId, version: PeerVersion | undefined): boolean {
    const refusal = describeVersionMismatch(this.id, this.version, peer, version);
    if (refusal === undefined) {
      for (const each of [this.refusals, this.warned, this.hungUp]) each.delete(peer);
      return true;
    }
    if (this.warned.get(peer) !== refusal) this.warn(refusal);
    this.warned.set(peer, refusal);
    if (!this.refusals.has(peer)) this.keepAsking(peer);
    this.refusals.set(peer, refusal);
    // It may still lead to the process that ran there before.
    const socket = this.links.get(peer)?.socket;
    if (!socket?.connecting) socket?.destroy();
    return false;
  }

  /** Followers send each other nothing, so one wouldn't notice that another has been upgraded, or stopped. */
  private keepAsking(peer: NodeId): void {
    const timer = setInterval(() => {
      if (this.refusals.has(peer)) this.linkTo(peer);
      else clearInterval(timer);
    }, askAgainMs).unref();
  }

  private linkTo(peer: NodeId): Link | undefined {
    const address = this.cluster.nodes[peer]?.peers;
    return this.links.get(peer) ?? (address && this.open(peer, address));
  }

  private open(to: NodeId, { host, port }: NetworkAddress): Link {
    const socket = connect(port, host).setNoDelay(true).setKeepAlive(true, keepAliveMs);
    const limitTime = () =>
      setTimeout(() => socket.connecting && socket.destroy(), connectMs).unref();
    // Looking up a name has its own timeout, and may take longer than ours.
    if (isIP(host)) limitTime();
    else socket.once('lookup', limitTime);
    const link: Link = { socket, held: '' };
    this.links.set(to, link);
    // The next message opens a new connection.
    socket.on('close', () => this.links.delete(to)).on('error', () => socket.destroy());
    const sender = { ...this.version, life: this.life };
    const hello: Hello = { secret: this.cluster.secret, from: this.id, to, sender };
    socket.write(lineOf(hello));
    this.awaitVersion(to, link);
    return link;
  }

  private awaitVersion(peer: NodeId, link: Link): void {
    const { socket } = link;
    const noteDown = () => [this.refusals, this.hungUp].forEach((each) => each.delete(peer));
    socket.on('close', noteDown).on('connect', () => socket.off('close', noteDown));
    socket.on('end', () => {
      if (link.held === undefined) return;
      // The first time, it may just have crashed.
      if (this.hungUp.has(peer)) this.agreesWith(peer, undefined);
      this.hungUp.add(peer);
    });
    readLines(
      socket,
      () => stranger.bytes,
      (line) => {
        if (link.held === undefined || !this.agreesWith(peer, parsePeerVersion(JSON.parse(line)))) {
          return;
        }
        socket.write(link.held);
        link.held = undefined;
      },
    );
  }

  private isHello(value: unknown): value is Hello {
    if (typeof value !== 'object' || value === null) return false;
    const { secret, from, to } = value as Partial<Record<keyof Hello, unknown>>;
    const isKnown = typeof from === 'string' && Object.hasOwn(this.cluster.nodes, from);
    const isHere = to === this.id;
    return isKnown && isHere && typeof secret === 'string' && same(secret, this.cluster.secret);
  }
}

const lineOf = (value: unknown) => `${JSON.stringify(value)}\n`;

/** Compares secrets in a time that says nothing about where they differ. */
function same(left: string, right: string): boolean {
  const one = Buffer.from(left);
  const other = Buffer.from(right);
  return one.length === other.length && timingSafeEqual(one, other);
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

function isEnvelope(value: unknown): value is readonly [number, Message] {
  if (!isList(value)) return false;
  const [number, message] = value;
  if (typeof number !== 'number' || typeof message !== 'object' || message === null) return false;
  const { type, term = 0 } = message as Readonly<Record<string, unknown>>;
  return typeof type === 'string' && Number.isSafeInteger(term);
}

/** Calls back with each line. If that throws, or a line is too long, the connection ends. */
function readLines(socket: Socket, limit: () => number, each: (line: string) => void): void {
  let parts: Buffer[] = [];
  let length = 0;
  socket.on('data', (data) => {
    try {
      let start = 0;
      for (let end = data.indexOf(10); end >= 0; end = data.indexOf(10, start)) {
        each(Buffer.concat([...parts, data.subarray(start, end)]).toString());
        parts = [];
        length = 0;
        start = end + 1;
      }
      parts.push(data.subarray(start));
      length += data.length - start;
      if (length > limit()) throw new Error('expected a shorter line');
    } catch {
      socket.destroy();
    }
  });
}
