// Carries messages between the nodes over TCP, with one connection in each direction, and one line
// of JSON for each message. The sender opens with a `Hello`, and the receiver replies with its
// version. If the versions differ (see versions.ts), the nodes *refuse* each other: they exchange
// no messages, and warn the operator.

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

/**
 * A caller must send its `Hello`, which has the secret, within this time. The size limits both the
 * `Hello`, not counting the secret, and the reply to it.
 */
const handshakeLimit = { ms: 2000, bytes: 1000 };

/**
 * The timeout for connecting. The system would wait longer and longer between its attempts, and so
 * be late to notice that a node is back.
 */
const connectMs = 2000;

/** After this much silence, the system checks that the other end of a connection still exists. */
const keepAliveMs = 5000;

/** How often a node asks a peer that it refuses whether it has been upgraded. */
const askAgainMs = 1000;

/** The first line of a connection. The answer is a `PeerVersion`. */
interface Hello {
  readonly secret: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /**
   * Releases without a version expect `life` at the top level, and never answer. Since it is nested
   * here, they hang up, which tells them from a node that is only slow.
   */
  readonly sender?: PeerVersion & { readonly life: number };
}

/** A connection that this node has opened. */
interface Link {
  readonly socket: Socket;
  /** The lines that wait for the peer's version; undefined once the handshake is over. */
  held: string | undefined;
}

type Receiver = (message: Message, sent: MessageStamp) => void;

export class PeerConnections {
  /** The nodes to which this one sends nothing, as if the network were broken. */
  cut: readonly NodeId[] = [];
  /** The bytes of all messages that have arrived. */
  receivedBytes = 0;
  /** The time when this process started, which tells it from other runs of the same node. */
  readonly life: number;
  readonly version: PeerVersion;
  /** The running nodes that this one refuses, and what to do about each. */
  readonly refusals = new Map<NodeId, string>();
  private readonly id: NodeId;
  private readonly cluster: ClusterFile;
  private readonly warn: (text: string) => void;
  private readonly links = new Map<NodeId, Link>();
  /** The latest warning about each node, kept until its version matches, even if it restarts. */
  private readonly warned = new Map<NodeId, string>();
  /** The nodes that have ended the latest connection without an answer. */
  private readonly hungUp = new Set<NodeId>();
  /** Counts dropped messages, too, because a replay numbers all messages that the node sends. */
  private messageCount = 0;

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
    this.messageCount += 1;
    const { to } = message;
    if (this.cut.includes(to) || this.refusals.has(to)) return;
    const link = this.linkTo(to);
    if (!link) return;

    // During the handshake, the backlog is in `held`. Afterward, it is in the socket's buffer.
    const backlogBytes = link.held?.length ?? link.socket.writableLength;
    if (backlogBytes > maxBytes) return;

    const line = toJsonLine([this.messageCount, message]);
    if (link.held === undefined) link.socket.write(line);
    else link.held += line;
  }

  /** Creates the server for messages from peers. Any other input ends its connection. */
  listen(receive: Receiver): Server {
    return createServer((socket) => this.accept(socket, receive));
  }

  private accept(socket: Socket, receive: Receiver): void {
    socket.setKeepAlive(true, keepAliveMs);
    socket.on('error', () => socket.destroy());
    const handshakeTimer = setTimeout(() => socket.destroy(), handshakeLimit.ms);
    socket.on('close', () => clearTimeout(handshakeTimer));

    let hello: Hello | undefined;
    let isRefused = false;
    const secretBytes = Buffer.byteLength(JSON.stringify(this.cluster.secret));
    const maxLineBytes = () => (hello ? maxBytes : handshakeLimit.bytes + secretBytes);

    readLines(socket, maxLineBytes, (line) => {
      // A refused connection stays open, or an earlier release would open one for each message.
      if (isRefused) return;

      const value: unknown = JSON.parse(line);
      if (!hello) {
        if (!this.isHello(value)) throw new Error('expected a node of this cluster');
        hello = value;
        clearTimeout(handshakeTimer);
        // A release without a version sends no `sender`, and expects no reply.
        if (hello.sender) socket.write(toJsonLine(this.version));
        this.notePeerVersion(hello.from, parsePeerVersion(hello.sender));
        isRefused = this.refusals.has(hello.from);
        return;
      }

      if (!isEnvelope(value)) throw new Error('expected a message and its number');
      const [number, message] = value;
      const { from, to, sender } = hello;
      if (message.from !== from || message.to !== to) throw new Error('expected its own name');
      this.receivedBytes += Buffer.byteLength(line) + 1;
      // The sender's start time and the number identify the message in a recording. `sender` is
      // always there, because a peer without it was refused above.
      receive(message, [sender?.life ?? 0, number]);
    });
  }

  /** Adds a peer to `refusals`, or removes it, according to the version that it has announced. */
  private notePeerVersion(peer: NodeId, version: PeerVersion | undefined): void {
    const refusal = describeVersionMismatch(this.id, this.version, peer, version);
    if (refusal === undefined) {
      this.refusals.delete(peer);
      this.warned.delete(peer);
      this.hungUp.delete(peer);
      return;
    }

    if (this.warned.get(peer) !== refusal) this.warn(refusal);
    this.warned.set(peer, refusal);
    if (!this.refusals.has(peer)) this.keepAsking(peer);
    this.refusals.set(peer, refusal);

    // An established link may still lead to the process that ran at that address before.
    const socket = this.links.get(peer)?.socket;
    if (socket && !socket.connecting) socket.destroy();
  }

  /**
   * Keeps reconnecting to a refused peer. Followers send each other nothing, so one would not
   * notice otherwise that another has been upgraded, or stopped.
   */
  private keepAsking(peer: NodeId): void {
    const timer = setInterval(() => {
      if (this.refusals.has(peer)) this.linkTo(peer);
      else clearInterval(timer);
    }, askAgainMs).unref();
  }

  /** Opens a link if there is none. Returns undefined if the peer's address is unknown. */
  private linkTo(peer: NodeId): Link | undefined {
    const address = this.cluster.nodes[peer]?.peers;
    return this.links.get(peer) ?? (address && this.open(peer, address));
  }

  private open(to: NodeId, { host, port }: NetworkAddress): Link {
    const socket = connect(port, host).setNoDelay(true).setKeepAlive(true, keepAliveMs);
    const startConnectTimer = () =>
      setTimeout(() => {
        if (socket.connecting) socket.destroy();
      }, connectMs).unref();
    // Looking up a name has its own timeout, and may take longer than ours.
    if (isIP(host)) startConnectTimer();
    else socket.once('lookup', startConnectTimer);

    const link: Link = { socket, held: '' };
    this.links.set(to, link);
    // The next message opens a new connection.
    socket.on('close', () => this.links.delete(to)).on('error', () => socket.destroy());

    const sender = { ...this.version, life: this.life };
    const hello: Hello = { secret: this.cluster.secret, from: this.id, to, sender };
    socket.write(toJsonLine(hello));
    this.awaitVersion(to, link);
    return link;
  }

  /** Waits for the reply to the `Hello`, and sends the held messages if the versions agree. */
  private awaitVersion(peer: NodeId, link: Link): void {
    const { socket } = link;

    // If the socket closes without ever connecting, the peer is down, so it is no longer refused.
    const noteDown = () => {
      this.refusals.delete(peer);
      this.hungUp.delete(peer);
    };
    socket.on('close', noteDown).on('connect', () => socket.off('close', noteDown));

    // A peer that hangs up twice in a row has no version. The first time, it may just have crashed.
    socket.on('end', () => {
      const isHandshakeOver = link.held === undefined;
      if (isHandshakeOver) return;
      if (this.hungUp.has(peer)) this.notePeerVersion(peer, undefined);
      this.hungUp.add(peer);
    });

    const maxLineBytes = () => handshakeLimit.bytes;
    readLines(socket, maxLineBytes, (line) => {
      if (link.held === undefined) return;

      this.notePeerVersion(peer, parsePeerVersion(JSON.parse(line)));
      if (this.refusals.has(peer)) return;

      socket.write(link.held);
      link.held = undefined;
    });
  }

  private isHello(value: unknown): value is Hello {
    if (typeof value !== 'object' || value === null) return false;
    const { secret, from, to } = value as Partial<Record<keyof Hello, unknown>>;
    const isKnown = typeof from === 'string' && Object.hasOwn(this.cluster.nodes, from);
    const isForThisNode = to === this.id;
    return (
      isKnown &&
      isForThisNode &&
      typeof secret === 'string' &&
      isSameSecret(secret, this.cluster.secret)
    );
  }
}

const toJsonLine = (value: unknown) => `${JSON.stringify(value)}\n`;

/** Compares secrets in a time that says nothing about where they differ. */
function isSameSecret(left: string, right: string): boolean {
  const one = Buffer.from(left);
  const other = Buffer.from(right);
  return one.length === other.length && timingSafeEqual(one, other);
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** Checks for a message's number and the message. Its term, if it has one, must be an integer. */
function isEnvelope(value: unknown): value is readonly [number, Message] {
  if (!isList(value)) return false;
  const [number, message] = value;
  if (typeof number !== 'number' || typeof message !== 'object' || message === null) return false;
  const { type, term = 0 } = message as Readonly<Record<string, unknown>>;
  return typeof type === 'string' && Number.isSafeInteger(term);
}

/** Calls back with each line. If that throws, or a line is too long, the connection ends. */
function readLines(
  socket: Socket,
  maxLineBytes: () => number,
  onLine: (line: string) => void,
): void {
  let parts: Buffer[] = [];
  let length = 0;
  socket.on('data', (data: Buffer) => {
    try {
      let start = 0;
      for (let end = data.indexOf('\n'); end >= 0; end = data.indexOf('\n', start)) {
        onLine(Buffer.concat([...parts, data.subarray(start, end)]).toString());
        parts = [];
        length = 0;
        start = end + 1;
      }
      parts.push(data.subarray(start));
      length += data.length - start;
      if (length > maxLineBytes()) throw new Error('expected a shorter line');
    } catch {
      socket.destroy();
    }
  });
}
