// The HTTP API of a node: `PUT /x` sets x, `GET /x` reads it, `GET /` shows the node's status, and
// `POST /` is for administrators. A client may add `?client=ann&sequence=1` to a write, so that a
// retry is not executed twice. Each HTTP request is then one *attempt* at that write, and the
// client's *session* is the cluster's memory of its latest number and result.

import { randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import type {
  ClientAnswer,
  ClientCommand,
  LocalEvent,
  NodeEvent,
  NodeId,
} from '../../lib/node/contract.ts';
import { isRead } from '../../lib/node/key-value.ts';
import { logOf } from '../../lib/node/log.ts';
import { supportsMembershipChanges, fixedMembersMessage } from './abilities.ts';
import type { NumberedCommand } from './adapter-sessions.ts';
import { buildLabel, endsInLabel, hasReachedNumber, mayBeInSnapshot } from './adapter-sessions.ts';
import type { AdaptedState } from './adapter.ts';
import { isAdapted } from './adapter.ts';
import { PendingAttempts, requestKeyOf } from './attempts.ts';
import type { ClusterFile } from './cluster-file.ts';
import {
  deletedMarker,
  storeFullResult,
  noSessionResult,
  buildRegisterCommand,
  useLimitsCommand,
} from './commands.ts';
import type { DiskFile } from './disk.ts';
import type { Host } from './host.ts';
import type { PeerConnections } from './peers.ts';
import {
  allowOnlyParameters,
  readRequestBody,
  buildStoreCommand,
  parseClientSequence,
  parseAdminRequest,
  buildRedirectPath,
  HttpRefusal,
  parseRequestTarget,
} from './requests.ts';
import { sessionOf, UsedSequenceNumbers } from './sequence-numbers.ts';
import { maxStoreBytes, restoreHashedResult, usesLimits } from './store.ts';
import { findCrossOriginProblem, plainTextHeaders } from './cross-origin.ts';

// No node knows the logs of the others, so a refusal can speak only for its own attempt.
const writeRefused =
  'This attempt changed nothing, but an earlier attempt might have taken effect, or might still take effect.';
const changeRefused =
  'This attempt did not change the voters, but an earlier attempt might have taken effect, or might still take effect.';
const transferRefused =
  'This attempt did not transfer leadership, but an earlier attempt might have taken effect, or might still take effect.';

/** A read of a key that no client has. Only a leader answers it, and the others name the leader. */
const emptyRead = '<nothing>?';

/** How often a node that has handed over leadership checks who leads now. */
const leaderCheckMs = 25;

interface Reply {
  readonly status: number;
  readonly text: string;
  readonly location?: string;
  /** Leaves out the final line feed. */
  readonly isExact?: boolean;
}

interface AnonymousClient {
  readonly client: string;
  sequence: number;
}

export class HttpApi {
  private readonly id: NodeId;
  private readonly cluster: ClusterFile;
  private readonly host: Host;
  private readonly peers: PeerConnections;
  private readonly disk: DiskFile;
  /** False for a user's node, which has neither the store's limits nor registered sessions. */
  private readonly isBuiltIn: boolean;
  private readonly attempts = new PendingAttempts();
  /** Idle names for anonymous requests. Reusing them keeps the number of sessions small. */
  private readonly idleNames: AnonymousClient[] = [];
  private nameCount = 0;
  /** The numbered writes that an adapted node was given, and has not answered yet. */
  private readonly labeledWrites = new Set<NumberedCommand>();
  /** Supplies further warnings for the status. It can be replaced after construction. */
  warnings = (): readonly string[] => [];
  readonly usedSequenceNumbers = new UsedSequenceNumbers();

  constructor(
    id: NodeId,
    cluster: ClusterFile,
    host: Host,
    peers: PeerConnections,
    disk: DiskFile,
    isBuiltIn: boolean,
  ) {
    this.id = id;
    this.cluster = cluster;
    this.host = host;
    this.peers = peers;
    this.disk = disk;
    this.isBuiltIn = isBuiltIn;
  }

  readonly listener: RequestListener = (request, response) => {
    this.reply(request).then(
      (reply) => send(response, reply),
      (error: Error) => {
        // The node runs outside this promise, so any other error is the request's fault, too.
        const status = error instanceof HttpRefusal ? error.status : 400;
        send(response, { status, text: error.message });
      },
    );
  };

  /** Passes on what the node tells a client while it handles the event `cause`. */
  answer(answer: ClientAnswer, cause: NodeEvent): void {
    this.attempts.answer(answer, cause);
  }

  private async reply(request: IncomingMessage): Promise<Reply> {
    const { method = '', url = '/' } = request;
    const crossOriginProblem = findCrossOriginProblem(request.headers, this.cluster);
    if (crossOriginProblem) throw new HttpRefusal(403, crossOriginProblem);

    const { key, parameters } = parseRequestTarget(url);
    const body = await readRequestBody(request);
    if (key === undefined) return this.replyWithoutKey(request, parameters, body);

    const command = buildStoreCommand(method, key, body, parameters);
    const clientSequence = parseClientSequence(parameters);
    const path = buildRedirectPath(key, parameters);
    if (clientSequence) this.expectUsableNumber({ command, ...clientSequence });

    // A read changes nothing, so it doesn't need the client's session.
    const answer = await (clientSequence && method !== 'GET'
      ? this.executeNumbered({ command, ...clientSequence })
      : this.executeAnonymously(command));
    return { ...this.replyTo(command, answer, path), isExact: parameters.has('exact') };
  }

  /** Handles a request for `/`: a new session, an administrator's order, or the status. */
  private replyWithoutKey(
    request: IncomingMessage,
    parameters: URLSearchParams,
    body: string,
  ): Reply | Promise<Reply> {
    const { method } = request;
    if (method === 'POST' && parameters.has('session')) return this.register(parameters);

    allowOnlyParameters(parameters, method === 'GET' ? ['all'] : []);
    if (method === 'POST') return this.administer(body, request);
    if (method !== 'GET') {
      throw new HttpRefusal(
        405,
        'A request without a key must use GET (for the status) or POST (for sessions and administration).',
      );
    }

    const text = parameters.has('all') ? JSON.stringify(this.host.state) : this.formatStatus();
    return { status: 200, text };
  }

  /** Each request gets a new name, so a session that is gone never comes back (thesis §6.3). */
  private async register(parameters: URLSearchParams): Promise<Reply> {
    allowOnlyParameters(parameters, ['session']);
    if (!this.isBuiltIn) {
      throw new HttpRefusal(
        400,
        'This node does not support registering sessions. Choose your own client name, and send it with each command, as in `?client=ann&sequence=1`.',
      );
    }

    const client = `session-${randomBytes(16).toString('hex')}`;
    const answer = await this.executeAnonymously(buildRegisterCommand(client));
    if (!answer) {
      return { status: 504, text: 'The request for a session timed out. Request a new session.' };
    }
    if (!answer.applied) return this.redirectOrRefuse(answer.leaderId, '/?session');
    return { status: 200, text: client };
  }

  /** Gives a command to the node. `preface` goes into the log right before it. */
  private submitCommand(
    command: ClientCommand,
    preface = this.findPreface(command.command),
  ): Promise<ClientAnswer | undefined> {
    if (preface !== undefined) this.host.handle({ type: 'ClientRequest', command: preface });
    return this.submitEvent({ type: 'ClientRequest', ...command }, requestKeyOf(command));
  }

  /** The command that a leader has to append before this one, if any. */
  private findPreface(command: string): string | undefined {
    const { state } = this.host;
    if (state.role !== 'leader' || isRead(command)) return undefined;

    // The store enforces its size limits only after `useLimitsCommand` has been applied.
    if (this.isBuiltIn && !usesLimits(state)) return useLimitsCommand;
    // A label whose write was lost must not be taken for the label of this write.
    if (isAdapted(state) && endsInLabel(logOf(state))) return emptyRead;
    return undefined;
  }

  /** Refuses a sequence number that is outdated, or that belongs to another command. */
  private expectUsableNumber(command: NumberedCommand): void {
    const latest = sessionOf(this.host.state, command.client)?.sequence ?? 0;
    if (latest > command.sequence) {
      throw new HttpRefusal(
        409,
        `The sequence number is out of date: this client has already reached number ${latest}. ${writeRefused}`,
      );
    }
    if (this.usedSequenceNumbers.isReused(this.host.state, command)) {
      throw buildReusedNumberRefusal();
    }
  }

  /** Executes a write that its client has numbered. */
  private async executeNumbered(command: NumberedCommand): Promise<ClientAnswer | undefined> {
    const { state } = this.host;
    const answer = await (isAdapted(state)
      ? this.executeOnAdaptedNode(command, state)
      : this.submitCommand(command));
    if (!answer?.applied) return answer;

    // Check for a reused number again. When the request arrived, another command with this number
    // may have been in the log, but not yet applied. Then the answer has that command's result.
    if (this.usedSequenceNumbers.isReused(this.host.state, command)) {
      throw buildReusedNumberRefusal();
    }
    const { result = null } = answer;
    return { ...answer, result: result && restoreHashedResult(result, command.command) };
  }

  /**
   * Appends a write unless an earlier attempt has done so (see adapter-sessions.ts). The host
   * handles requests before other events, so only other requests can get between check and append.
   */
  private async executeOnAdaptedNode(
    command: NumberedCommand,
    state: AdaptedState,
  ): Promise<ClientAnswer | undefined> {
    const { client, sequence } = command;
    const isInSnapshot = mayBeInSnapshot(state.adapter, command);
    const isRepeated =
      isInSnapshot ||
      hasReachedNumber(state.adapter, logOf(state), command) ||
      [...this.labeledWrites].some(
        (other) => other.client === client && other.sequence >= sequence,
      );

    if (state.role === 'leader' && !isRepeated) {
      this.labeledWrites.add(command);
      const answer = await this.executeAnonymously(command.command, buildLabel(command));
      this.labeledWrites.delete(command);
      return answer;
    }

    // A read goes through the log, so once it is answered, the earlier attempt has been applied.
    const answer = await this.executeAnonymously(emptyRead);
    if (!answer?.applied) return answer;

    this.expectUsableNumber(command);
    const session = sessionOf(this.host.state, client);
    if (session?.sequence === sequence) return { ...answer, result: session.result };
    if (isInSnapshot) {
      throw new HttpRefusal(
        410,
        'This client has used this sequence number or a higher one, but the result was lost in a snapshot. This attempt changed nothing, but an earlier attempt might have been executed. Read the key with GET to check, and use a higher number for the next write.',
      );
    }

    // A change of leaders has discarded the earlier attempt, so the client has to try again.
    return { ...answer, applied: false };
  }

  /** Executes a command under a client name that this node makes up. */
  private async executeAnonymously(
    command: string,
    preface?: string,
  ): Promise<ClientAnswer | undefined> {
    const name = this.idleNames.pop() ?? this.createAnonymousClient();
    name.sequence += 1;

    // For a read, the leader confirms its leadership with a round of heartbeats (ReadIndex). A
    // lease would not be safe here, because a paused process does not notice that time has passed.
    const request = { command, ...name, ...(isRead(command) && ({ read: 'index' } as const)) };
    const answer = await this.submitCommand(request, preface);
    this.idleNames.push(name);
    return answer;
  }

  /** The name has this process's start time (`life`), so it is not used again after a restart. */
  private createAnonymousClient(): AnonymousClient {
    this.nameCount += 1;
    return { client: `${this.id}${this.peers.life}n${this.nameCount}`, sequence: 0 };
  }

  /** Translates the node's answer into HTTP. `answer` is undefined if none came in time. */
  private replyTo(command: string, answer: ClientAnswer | undefined, path: string): Reply {
    if (!answer) {
      return {
        status: 504,
        text: 'The request timed out. The command might have been executed already, or might still be executed later.',
      };
    }

    const { applied, result = null } = answer;
    if (!applied) {
      return this.redirectOrRefuse(
        answer.leaderId,
        path,
        isRead(command) ? undefined : writeRefused,
      );
    }

    if (result === storeFullResult) {
      const text = `The store is full: it holds at most ${maxStoreBytes / 1e6} MB. This attempt changed nothing. Delete some keys to make room.`;
      return { status: 507, text };
    }
    if (result === noSessionResult) {
      const text =
        'This session has expired, or never existed. If this command was sent before, the earlier attempt might have been executed. Read the key with GET to check, and then register a new session.';
      return { status: 410, text };
    }

    const hasValue = result !== null && result !== deletedMarker;
    if (isRead(command) && !hasValue) return { status: 404, text: 'There is no such key.' };

    // The result of a compare and set, such as `x=2 if x=1`, is `yes` or `no`.
    const isConditional = command.includes(' if ');
    if (isConditional && result === 'no') {
      return { status: 412, text: "The key's current value does not match the `if` parameter." };
    }
    // A deletion and a successful compare and set have no value to show.
    if (!hasValue || isConditional) return { status: 200, text: 'OK' };
    return { status: 200, text: decodeURIComponent(result) };
  }

  /** Redirects to the leader, or else refuses. `outcome` says what a refusal leaves open. */
  private redirectOrRefuse(leader: NodeId | null, url: string, outcome?: string): Reply {
    const address = leader === null ? undefined : this.cluster.nodes[leader]?.clients;
    // These are the peers with an incompatible version, each with advice for the operator.
    const { refusals } = this.peers;
    const isUsableLeader = leader !== null && leader !== this.id && !refusals.has(leader);
    // A redirect is pointless if the leader is unknown, is this very node, or is incompatible.
    if (!address || !isUsableLeader) {
      const reason =
        this.host.state.role === 'leader'
          ? 'This node is the leader, but it is still starting its term, or is busy with a membership change or a leadership transfer.'
          : 'This node does not currently know who the leader is.';
      const text = [reason, outcome, 'Try again.'].filter(Boolean).join(' ');
      return { status: 503, text: [text, ...refusals.values()].join('\n') };
    }

    const location = `http://${address.host}:${address.port}${url}`;
    return { status: 307, text: `The leader is ${leader}: ${location}`, location };
  }

  /** Gives an event to the node, and waits for the answer with this key. */
  private submitEvent(event: LocalEvent, key: string): Promise<ClientAnswer | undefined> {
    const answer = this.attempts.waitFor(key, event);
    this.host.handle(event);
    return answer;
  }

  private formatStatus(): string {
    const { id, role, currentTerm, commitIndex, lastApplied, configuration, ...others } =
      this.host.state;
    const leaderId: unknown = 'leaderId' in others ? others.leaderId : undefined;
    const voters = configuration?.at(-1) ?? this.cluster.voters;
    const { pid } = process;
    const { user, system } = process.cpuUsage();

    const status = {
      id,
      role,
      currentTerm,
      leaderId,
      commitIndex,
      lastApplied,
      voters,
      pid,
      cpuMs: Math.round((user + system) / 1000),
      receivedBytes: this.peers.receivedBytes,
    };

    const { applyVersion } = this.peers.version;
    const warnings = [...this.peers.refusals.values(), ...this.warnings()];
    return JSON.stringify({ ...status, applyVersion, ...(warnings.length > 0 && { warnings }) });
  }

  /**
   * Changes the voters or the leader, or injects a fault: cut links or a full disk. The request
   * must come from this computer, and not from a web page, which would send an Origin header.
   */
  private async administer(body: string, { socket, headers }: IncomingMessage): Promise<Reply> {
    // This matches ::1, 127.0.0.1, and ::ffff:127.0.0.1.
    const isLoopback = /^(::1|(::ffff:)?127\..*)$/.test(socket.remoteAddress ?? '');
    if (!isLoopback || headers.origin !== undefined) {
      throw new HttpRefusal(
        403,
        'Administrative requests must be sent to localhost, on the computer that this node runs on. They must not come from a web page.',
      );
    }

    const { voters, leader, cut, isFull } = parseAdminRequest(body, this.cluster);
    if ((voters ?? leader) && !supportsMembershipChanges(this.host.state)) {
      throw new HttpRefusal(400, fixedMembersMessage);
    }

    if (cut) this.peers.cut = cut;
    if (isFull !== undefined) this.disk.isFull = isFull;
    if (leader !== undefined) return this.transferLeadership(leader);
    if (voters) return this.changeVoters(voters);
    return { status: 200, text: 'OK' };
  }

  /** Answers 200 only once the target leads. */
  private async transferLeadership(target: NodeId): Promise<Reply> {
    const { role, configuration = [] } = this.host.state;
    if (role === 'leader' && target !== this.id && !configuration.flat().includes(target)) {
      throw new HttpRefusal(400, `Node ${target} is not a voter, so it cannot become the leader.`);
    }

    // If this node is the target, there is nothing to hand over. A read confirms that it leads.
    const isOwnLeadership = role === 'leader' && target === this.id;
    const answer = await (isOwnLeadership
      ? this.executeAnonymously(emptyRead)
      : this.submitTransfer(target));

    // Even if the leader has given up, its TimeoutNow may still arrive.
    if (!answer) {
      return {
        status: 504,
        text: `The request timed out before node ${target} was known to lead. The transfer might still take effect.`,
      };
    }
    if (!answer.applied) return this.redirectOrRefuse(answer.leaderId, '/', transferRefused);
    return { status: 200, text: 'OK' };
  }

  /** A node need not report that a transfer has succeeded, so this also watches who leads. */
  private async submitTransfer(target: NodeId): Promise<ClientAnswer | undefined> {
    const event = { type: 'TransferLeadership', target } as const;
    const answer = this.submitEvent(event, `leader ${target}`);

    for (;;) {
      const outcome = await Promise.race([answer, setTimeout(leaderCheckMs, 'waiting' as const)]);
      if (outcome !== 'waiting') return outcome;
      if (this.host.state.role === 'leader') continue;

      const redirect = await this.executeAnonymously(emptyRead);
      if (redirect?.leaderId === target) return { ...redirect, applied: true };
    }
  }

  private async changeVoters(voters: readonly NodeId[]): Promise<Reply> {
    const sorted = [...voters].sort();
    const command = `voters ${sorted.join(' ')}`;
    const answer = await this.submitEvent({ type: 'ChangeConfiguration', voters: sorted }, command);
    if (!answer) {
      return {
        status: 504,
        text: 'The request timed out. The membership change might still take effect.',
      };
    }
    if (!answer.applied) return this.redirectOrRefuse(answer.leaderId, '/', changeRefused);
    return { status: 200, text: command };
  }
}

const buildReusedNumberRefusal = () =>
  new HttpRefusal(
    409,
    'This client has already used this sequence number for a different command. This attempt changed nothing.',
  );

function send(response: ServerResponse, { status, text, location, isExact }: Reply): void {
  const body = isExact ? text : `${text}\n`;
  response.writeHead(status, {
    ...plainTextHeaders,
    'Content-Length': Buffer.byteLength(body),
    ...(location !== undefined && { Location: location }),
  });
  response.end(body);
}
