// Parses the event trace that etcd's Raft library writes for TLA+ validation. Each line has one
// event as JSON, either bare or in the field `event`, and becomes an Observation, which has the
// paper's names. The parser also notices missing lines, since the checks must not reason across
// them.

import { tryParseJson } from '../../lib/files/lines.ts';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';
import type { ObservationReader, LogMessage, Observation } from './observation.ts';

/** An event as the library writes it. */
interface TracingEvent {
  readonly name: string;
  /** The ID of the node, in decimal. */
  readonly nid: string;
  readonly state: { readonly term: number; readonly vote: string; readonly commit: number };
  readonly role: string;
  /** The last index of the log. */
  readonly log: number;
  /** The new voters, and then the old voters while the configuration is joint. */
  readonly conf?: readonly (readonly string[] | null)[] | null;
  readonly msg?: TracingMessage | null;
}

interface TracingMessage {
  readonly type: string;
  readonly term: number;
  readonly from: string;
  readonly to: string;
  readonly entries: number;
  readonly logTerm: number;
  readonly index: number;
  readonly commit: number;
  readonly reject: boolean;
}

const roles: Readonly<Record<string, NodeState['role']>> = {
  StateFollower: 'follower',
  StatePreCandidate: 'pre-candidate',
  StateCandidate: 'candidate',
  StateLeader: 'leader',
};

/** Every event that the library knows. */
const eventNames =
  /^(InitState|Become(Follower|Candidate|Leader)|Commit|Replicate|ChangeConf|ApplyConfChange|Ready|(Send|Receive)(AppendEntriesRe(quest|sponse)|RequestVoteRe(quest|sponse)|Snapshot))$/;

/** Matches the console format of zap, etcd's logger, in which a line without fields has no JSON. */
const consoleLine = /^\S+\t(debug|info|warn|error)\t/i;

/** Creates a parser for one file. `nameOf` turns the library's node IDs into names. */
export function createEtcdTraceReader(nameOf = createEtcdNodeNamer()): ObservationReader {
  const latestEvents = new Map<string, TracingEvent>();
  /** The nodes that have started, but are still loading their term, vote, and voters. */
  const loadingNodes = new Set<string>();
  const kindCache = new Map<string, Observation['event']>();
  const configurationCache = new Map<string, Configuration>();
  /** Loggers can number their lines in the field `n`, which reveals a missing line. */
  let lastSequence: number | undefined;

  return (text, line) => {
    if (text.trim() === '') return undefined;
    const record = parseJsonAfterPrefix(text);
    if (!isObject(record)) {
      const isPlainLogMessage = consoleLine.test(text) && !text.includes('{');
      if (isPlainLogMessage) return undefined;
      // The damaged line is reported here, so its number should not count as missing, too.
      if (lastSequence !== undefined) lastSequence++;
      const expected = text.startsWith('{')
        ? `expected a complete line of JSON, but it is cut off: ${excerpt(text)}`
        : `expected a line of JSON, but found ${excerpt(text)}`;
      return { line, expected };
    }

    const event = 'event' in record ? record.event : record;
    if (!isObject(event) || !('nid' in event)) return undefined;
    if (!isEvent(event)) {
      return {
        line,
        expected: 'expected an event with the fields name, nid, role, log, and state',
      };
    }

    const sequence = 'n' in record && typeof record.n === 'number' ? record.n : undefined;
    const skipsNumber =
      lastSequence !== undefined && sequence !== undefined && sequence > lastSequence + 1;
    lastSequence = sequence;
    return toObservation(event, line, skipsNumber);
  };

  function toObservation(event: TracingEvent, line: number, skipsNumber: boolean) {
    const { name, nid, state, log, conf, msg } = event;
    const role = roles[event.role];
    if (!role) return { line, expected: `expected a Raft role, but found ${event.role}` };
    const kind = kindOf(name);
    if (!kind) {
      return { line, expected: `expected an event from etcd's Raft library, but found ${name}` };
    }

    const node = nameOf(nid);
    // The library writes InitState before it has loaded the term, the vote, and the voters.
    if (kind === 'start') {
      latestEvents.delete(nid);
      loadingNodes.add(nid);
      return { line, isAfterGap: skipsNumber, node, event: kind, role, lastIndex: log };
    }
    // These events only load the stored voters, so they are no change of configuration.
    if (name === 'ApplyConfChange' && loadingNodes.has(nid)) return undefined;
    loadingNodes.delete(nid);

    const before = latestEvents.get(nid);
    latestEvents.set(nid, event);
    return {
      line,
      isAfterGap: skipsNumber || (before !== undefined && hasUnexplainedChange(before, event)),
      node,
      event: kind,
      message: msg ? messageOf(msg, nameOf) : undefined,
      role,
      currentTerm: state.term,
      votedFor: state.vote === '0' ? null : nameOf(state.vote),
      commitIndex: state.commit,
      lastIndex: log,
      configuration: configurationOf(conf),
    };
  }

  /** Returns the same object for the same voters, so that callers can compare with `===`. */
  function configurationOf(conf: TracingEvent['conf']): Configuration | undefined {
    const key = `${conf?.[0]?.join(' ')}, ${conf?.[1]?.join(' ')}`;
    const cached = configurationCache.get(key);
    if (cached) return cached;

    // A Configuration has the old voters first, which is the reverse of the library's order.
    const groups: NodeId[][] = [];
    for (const group of conf ?? []) {
      if (group?.length) groups.unshift(group.map(nameOf));
    }
    if (groups.length === 0) return undefined;
    configurationCache.set(key, groups);
    return groups;
  }

  function kindOf(name: string): Observation['event'] | undefined {
    if (!kindCache.has(name) && eventNames.test(name)) kindCache.set(name, classifyEvent(name));
    return kindCache.get(name);
  }
}

function classifyEvent(name: string): Observation['event'] {
  if (name === 'InitState') return 'start';
  if (name.startsWith('Send')) return 'send';
  if (name.startsWith('Receive')) return 'receive';
  return 'other';
}

/** True if a node has a new term or role without a "Become" event, so lines must be missing. */
function hasUnexplainedChange(before: TracingEvent, { name, state, role }: TracingEvent): boolean {
  if (name.startsWith('Become')) return false;
  // The library has no event for becoming a pre-candidate.
  const hasNewRole = role !== before.role && role !== 'StatePreCandidate';
  return state.term > before.state.term || hasNewRole;
}

function messageOf(
  message: TracingMessage,
  nameOf: (id: string) => NodeId,
): LogMessage | undefined {
  const { type, term, entries, logTerm, index, commit, reject } = message;
  const address = { from: nameOf(message.from), to: nameOf(message.to), term };
  switch (type) {
    case 'MsgVote':
      return { type: 'RequestVote', ...address, lastLogIndex: index, lastLogTerm: logTerm };
    case 'MsgVoteResp':
      return { type: 'RequestVoteReply', ...address, voteGranted: !reject };
    case 'MsgApp': {
      const previous = { prevLogIndex: index, prevLogTerm: logTerm };
      return { type: 'AppendEntries', ...address, ...previous, entries, leaderCommit: commit };
    }
    case 'MsgAppResp':
      return { type: 'AppendEntriesReply', ...address, success: !reject, matchIndex: index };
    case 'MsgHeartbeat':
      return { type: 'Heartbeat', ...address, leaderCommit: commit };
    case 'MsgHeartbeatResp':
      return { type: 'HeartbeatReply', ...address };
    case 'MsgSnap':
      // Some traces have the index of a snapshot in `entries`, and others in `index`.
      return { type: 'InstallSnapshot', ...address, lastIncludedIndex: entries || index };
    default:
      return undefined;
  }
}

/**
 * Creates a function that gives each node ID a short name, such as `N3` for 3. A long ID is cut to
 * its first hexadecimal digits, as etcd prints them, such as `N8e9e` for 8e9e05c52164694d.
 */
export function createEtcdNodeNamer(): (id: string) => NodeId {
  const names = new Map<string, NodeId>();
  const taken = new Set<NodeId>();
  return (id) => {
    const known = names.get(id);
    if (known !== undefined) return known;

    const isLongDecimal = /^\d{6,}$/.test(id);
    const digits = isLongDecimal ? BigInt(id).toString(16) : id.replaceAll(/[^A-Za-z0-9]/g, '');
    // An ID that needed no conversion is kept whole. Others get four digits, or more to be unique.
    let length = digits === id ? id.length : 4;
    while (taken.has(`N${digits.slice(0, length)}`) && length < digits.length) length++;
    const name = `N${digits.slice(0, length)}`;
    names.set(id, name);
    taken.add(name);
    return name;
  };
}

/** Parses the JSON in a line, even behind a prefix such as zap's or journald's. */
function parseJsonAfterPrefix(text: string): unknown {
  const start = text.indexOf('{');
  return start < 0 ? undefined : tryParseJson(text.slice(start));
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Checks the fields that every event has. */
function isEvent(event: object): event is TracingEvent {
  const { name, nid, role, log, state, msg }: Partial<Record<keyof TracingEvent, unknown>> = event;
  return (
    typeof name === 'string' &&
    typeof nid === 'string' &&
    typeof role === 'string' &&
    typeof log === 'number' &&
    isObject(state) &&
    'term' in state &&
    typeof state.term === 'number' &&
    'vote' in state &&
    typeof state.vote === 'string' &&
    'commit' in state &&
    typeof state.commit === 'number' &&
    (msg === undefined || msg === null || isMessage(msg))
  );
}

const isMessage = (message: unknown): boolean =>
  isObject(message) &&
  'type' in message &&
  'term' in message &&
  typeof message.term === 'number' &&
  'from' in message &&
  typeof message.from === 'string' &&
  'to' in message &&
  typeof message.to === 'string';

const excerpt = (text: string): string =>
  text.length > 40 ? `${text.slice(0, 40)}… (${text.length} characters)` : text;
