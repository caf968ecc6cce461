// HTTP for people and their programs: `PUT /x` sets x, `GET /x` reads it, and `GET /` tells how the node is.

import { randomBytes } from 'node:crypto';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type {
  ClientAnswer,
  ClientCommand,
  LocalEvent,
  NodeEvent,
  NodeId,
} from '../../lib/node/contract.ts';
import { isRead } from '../../lib/node/key-value.ts';
import { supportsMembershipChanges, fixedMembersMessage } from './abilities.ts';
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
import { latestSequenceOf, UsedSequenceNumbers } from './sequence-numbers.ts';
import { maxStoreBytes, usesLimits } from './store.ts';
import { findCrossOriginProblem, plainTextHeaders } from './cross-origin.ts';

// No node knows the logs of the others, so a refusal can speak only for its own attempt.
const writeRefused = 'This attempt changed nothing, but an earlier one may have, or still can.';
const changeRefused =
  'This attempt did not change the voters, but an earlier one may have, or still can.';

interface Reply {
  readonly status: number;
  readonly text: string;
  readonly location?: string;
  /** Leaves out the final line feed. */
  readonly isExact?: boolean;
}

export class HttpApi {
  private readonly id: NodeId;
  private readonly cluster: ClusterFile;
  private readonly host: Host;
  private readonly peers: PeerConnections;
  private readonly disk: DiskFile;
  /** False for a node of somebody's own, which knows neither our limits nor registered sessions. */
  private readonly isOurs: boolean;
  private readonly attempts = new PendingAttempts();
  /** Names for clients that have none. A name is used again, so that the nodes do not have to remember more and more of them. */
  private readonly unused: { readonly client: string; sequence: number }[] = [];
  private names = 0;
  /** What the status tells an operator to do. */
  warnings = (): readonly string[] => [];
  readonly usedSequenceNumbers = new UsedSequenceNumbers();

  constructor(
    id: NodeId,
    cluster: ClusterFile,
    host: Host,
    peers: PeerConnections,
    disk: DiskFile,
    isOurs: boolean,
  ) {
    this.id = id;
    this.cluster = cluster;
    this.host = host;
    this.peers = peers;
    this.disk = disk;
    this.isOurs = isOurs;
  }

  readonly listener: RequestListener = (request, response) => {
    this.reply(request).then(
      (reply) => send(response, reply),
      (error: Error) => {
        // The node handles its events elsewhere, so anything else is wrong with the request, too.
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
    const objection = findCrossOriginProblem(request.headers, this.cluster);
    if (objection) throw new HttpRefusal(403, objection);
    const { key, parameters } = parseRequestTarget(url);
    const body = await readRequestBody(request);
    if (key === undefined) {
      if (method === 'POST' && parameters.has('session')) return this.register(parameters);
      allowOnlyParameters(parameters, method === 'GET' ? ['all'] : []);
      if (method === 'POST') return this.administer(body, request);
      if (method !== 'GET') {
        throw new HttpRefusal(405, 'Expected GET, or POST from an administrator.');
      }
      const text = parameters.has('all') ? JSON.stringify(this.host.state) : this.status();
      return { status: 200, text };
    }
    const command = buildStoreCommand(method, key, body, parameters);
    const number = parseClientSequence(parameters);
    const path = buildRedirectPath(key, parameters);
    if (number) this.checkNumber({ command, ...number });
    // A read changes nothing, so it needs no session.
    const answer = await (number && method !== 'GET'
      ? this.executeNumbered({ command, ...number })
      : this.execute(command));
    return { ...this.replyTo(command, answer, path), isExact: parameters.has('exact') };
  }

  /** Each request gets a new name, so a session that is gone never comes back (thesis §6.3). */
  private async register(parameters: URLSearchParams): Promise<Reply> {
    allowOnlyParameters(parameters, ['session']);
    if (!this.isOurs) {
      throw new HttpRefusal(
        400,
        'This node registers no sessions. Choose a name: ?client=ann&sequence=1.',
      );
    }
    const client = `session-${randomBytes(16).toString('hex')}`;
    const answer = await this.execute(buildRegisterCommand(client));
    if (!answer) return { status: 504, text: 'No answer yet. Ask for another session.' };
    if (!answer.applied) return this.elsewhere(answer.leaderId, '/?session');
    return { status: 200, text: client };
  }

  /** Puts `useLimitsCommand` into the log before this leader's first write, unless it is known to be there. */
  private request(command: ClientCommand): Promise<ClientAnswer | undefined> {
    const { state } = this.host;
    if (this.isOurs && state.role === 'leader' && !isRead(command.command) && !usesLimits(state)) {
      this.host.handle({ type: 'ClientRequest', command: useLimitsCommand });
    }
    return this.ask({ type: 'ClientRequest', ...command }, requestKeyOf(command));
  }

  private checkNumber(command: Required<Omit<ClientCommand, 'read'>>): void {
    const latest = latestSequenceOf(this.host.state, command.client);
    if (latest > command.sequence) {
      throw new HttpRefusal(409, `This client is already at number ${latest}. ${writeRefused}`);
    }
    if (
      this.usedSequenceNumbers.isHeldByAnother(command) ||
      this.usedSequenceNumbers.isReused(this.host.state, command)
    ) {
      throw reused();
    }
  }

  /** Executes a write that its client has numbered. */
  private executeNumbered(command: ClientCommand): Promise<ClientAnswer | undefined> {
    // A node without sessions executes every attempt, perhaps with different results. Under a name
    // of its own, each attempt gets its own result.
    if (isAdapted(this.host.state)) {
      return this.usedSequenceNumbers.hold(command, () => this.execute(command.command));
    }
    return this.usedSequenceNumbers.hold(command, () => this.executeOnce(command));
  }

  private async executeOnce(command: ClientCommand): Promise<ClientAnswer | undefined> {
    const answer = await this.request(command);
    // Another command with this number may have been in the log, but not yet applied.
    const isOther =
      answer?.command !== command.command ||
      this.usedSequenceNumbers.isReused(this.host.state, command);
    if (answer?.applied && isOther) throw reused();
    return answer;
  }

  /** Executes a command under a name of this node. */
  private async execute(command: string): Promise<ClientAnswer | undefined> {
    const name = this.unused.pop() ?? {
      client: `${this.id}${this.peers.life}n${++this.names}`,
      sequence: 0,
    };
    name.sequence += 1;
    // A lease would not be safe here: a process that was paused does not notice that time has passed.
    const request = { command, ...name, ...(isRead(command) && ({ read: 'index' } as const)) };
    const answer = await this.request(request);
    this.unused.push(name);
    return answer;
  }

  private replyTo(command: string, answer: ClientAnswer | undefined, path: string): Reply {
    if (!answer) {
      return {
        status: 504,
        text: 'No answer yet. The command may have been executed, or may still be.',
      };
    }
    const { applied, result = null } = answer;
    if (!applied) {
      return this.elsewhere(answer.leaderId, path, isRead(command) ? undefined : writeRefused);
    }
    if (result === storeFullResult) {
      const text = `The store is full: it holds at most ${maxStoreBytes / 1e6} MB. This attempt changed nothing. Delete some keys.`;
      return { status: 507, text };
    }
    if (result === noSessionResult) {
      const text =
        'This session has expired, or never existed. If this command was sent before, it may have been executed then. Find out with GET, and register a new session.';
      return { status: 410, text };
    }
    const hasValue = result !== null && result !== deletedMarker;
    if (isRead(command) && !hasValue) return { status: 404, text: 'There is no such key.' };
    const isConditional = command.includes(' if ');
    if (isConditional && result === 'no') {
      return { status: 412, text: 'The key does not have that value.' };
    }
    return { status: 200, text: hasValue && !isConditional ? decodeURIComponent(result) : 'OK' };
  }

  /** Refuses an attempt, and names the leader if possible. `outcome` says what that leaves open. */
  private elsewhere(leader: NodeId | null, url: string, outcome?: string): Reply {
    const address = leader === null ? undefined : this.cluster.nodes[leader]?.clients;
    const { refusals } = this.peers;
    if (!address || leader === null || leader === this.id || refusals.has(leader)) {
      const reason =
        this.host.state.role === 'leader'
          ? 'This node leads, but is busy with a new term, a change of members, or a transfer.'
          : 'This node does not know who leads at the moment.';
      const text = [reason, outcome, 'Try again.'].filter(Boolean).join(' ');
      return { status: 503, text: [text, ...refusals.values()].join('\n') };
    }
    const location = `http://${address.host}:${address.port}${url}`;
    return { status: 307, text: `${leader} leads: ${location}`, location };
  }

  private ask(event: LocalEvent, key: string): Promise<ClientAnswer | undefined> {
    const answer = this.attempts.waitFor(key, event);
    this.host.handle(event);
    return answer;
  }

  private status(): string {
    const { id, role, currentTerm, commitIndex, lastApplied, configuration, ...others } =
      this.host.state;
    const leaderId: unknown = 'leaderId' in others ? others.leaderId : undefined;
    const voters = configuration?.at(-1) ?? this.cluster.voters;
    const { pid } = process;
    const { user, system } = process.cpuUsage();
    const used = {
      cpuMs: Math.round((user + system) / 1000),
      receivedBytes: this.peers.receivedBytes,
    };
    const status = {
      id,
      role,
      currentTerm,
      leaderId,
      commitIndex,
      lastApplied,
      voters,
      pid,
      ...used,
    };
    const { applyVersion } = this.peers.version;
    const warnings = [...this.peers.refusals.values(), ...this.warnings()];
    return JSON.stringify({ ...status, applyVersion, ...(warnings.length > 0 && { warnings }) });
  }

  /** What only somebody on this computer may ask for, and no website: other voters or another leader, or a fault. */
  private async administer(body: string, { socket, headers }: IncomingMessage): Promise<Reply> {
    const isHere = /^(::1|(::ffff:)?127\..*)$/.test(socket.remoteAddress ?? '');
    if (!isHere || headers.origin !== undefined) {
      throw new HttpRefusal(403, 'Expected an administrator on the same computer.');
    }
    const { voters, leader, cut, isFull } = parseAdminRequest(body, this.cluster);
    if ((voters ?? leader) && !supportsMembershipChanges(this.host.state)) {
      throw new HttpRefusal(400, fixedMembersMessage);
    }
    if (cut) this.peers.cut = cut;
    if (isFull) this.disk.isFull = true;
    if (leader !== undefined) this.host.handle({ type: 'TransferLeadership', target: leader });
    if (!voters) return { status: 200, text: 'OK' };
    const sorted = [...voters].sort();
    const command = `voters ${sorted.join(' ')}`;
    const answer = await this.ask({ type: 'ChangeConfiguration', voters: sorted }, command);
    if (!answer) return { status: 504, text: 'No answer yet. The change may still happen.' };
    if (!answer.applied) return this.elsewhere(answer.leaderId, '/', changeRefused);
    return { status: 200, text: command };
  }
}

const reused = () =>
  new HttpRefusal(
    409,
    'This client has used this number for another command. This attempt changed nothing.',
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
