// Reads the log that etcd's Raft library writes for TLA+ validation: one event a line, as JSON.

import { tryParseJson } from '../../lib/lines.ts';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';
import type { ObservationReader, LogMessage, Observation } from './observation.ts';

/** An event as the library writes it. */
interface TracingEvent {
  readonly name: string;
  readonly nid: string;
  readonly state: { readonly term: number; readonly vote: string; readonly commit: number };
  readonly role: string;
  /** The last index of the log. */
  readonly log: number;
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

/** zap's console format, in which a line without fields has no JSON. */
const consoleLine = /^\S+\t(debug|info|warn|error)\t/i;

/** Starts reading a log of etcd's library. */
export function createEtcdTraceReader(nameOf = createEtcdNodeNamer()): ObservationReader {
  /** What each node was in its latest event; nothing while it loads its term and its vote. */
  const known = new Map<string, TracingEvent | undefined>();
  const kinds = new Map<string, Observation['event']>();
  const configurations = new Map<string, Configuration>();
  let number: unknown;

  return (text, line) => {
    if (text.trim() === '') return undefined;
    const parsed = parse(text);
    if (!isObject(parsed)) {
      if (consoleLine.test(text) && !text.includes('{')) return undefined;
      if (typeof number === 'number') number++;
      return {
        line,
        expected: text.startsWith('{')
          ? `expected a whole line, but it is cut off: ${excerpt(text)}`
          : `expected a line of JSON, found ${excerpt(text)}`,
      };
    }
    const event = 'event' in parsed ? parsed.event : parsed;
    if (!isObject(event) || !('nid' in event)) return undefined;
    if (!isEvent(event)) {
      return { line, expected: 'expected an event with name, nid, role, log and state' };
    }
    // Loggers can number their lines. Then a missing line is noticed.
    const before = number;
    number = 'n' in parsed ? parsed.n : undefined;
    const isSkipped =
      typeof before === 'number' && typeof number === 'number' && number > before + 1;
    return observe(event, line, isSkipped);
  };

  function observe(event: TracingEvent, line: number, isSkipped: boolean) {
    const { name, nid, state, log, conf, msg } = event;
    const role = roles[event.role];
    const kind = kindOf(name);
    if (!role || !kind) {
      const expected = role
        ? `an event of the library, found ${name}`
        : `a role, found ${event.role}`;
      return { line, expected: `expected ${expected}` };
    }
    const node = nameOf(nid);
    // The library writes InitState before it has loaded the term, the vote and the voters.
    if (kind === 'start') {
      known.set(nid, undefined);
      return { line, isAfterGap: isSkipped, node, event: kind, role, lastIndex: log };
    }
    const before = known.get(nid);
    if (name === 'ApplyConfChange' && known.has(nid) && !before) return undefined;
    known.set(nid, event);
    return {
      line,
      isAfterGap: isSkipped || (before !== undefined && hasJumped(before, event)),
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

  /** The library names the new voters first, then the old ones. The same voters are the same object. */
  function configurationOf(conf: TracingEvent['conf']): Configuration | undefined {
    const key = `${conf?.[0]?.join(' ')}, ${conf?.[1]?.join(' ')}`;
    const seen = configurations.get(key);
    if (seen) return seen;
    const groups = (conf ?? []).flatMap((group) => (group?.length ? [group.map(nameOf)] : []));
    if (groups.length > 0) configurations.set(key, groups.reverse());
    return configurations.get(key);
  }

  function kindOf(name: string): Observation['event'] | undefined {
    const seen = kinds.get(name);
    if (seen || !eventNames.test(name)) return seen;
    const kind =
      name === 'InitState'
        ? 'start'
        : name.startsWith('Send')
          ? 'send'
          : name.startsWith('Receive')
            ? 'receive'
            : 'other';
    kinds.set(name, kind);
    return kind;
  }
}

/** True if a node has a new term or role without the event that tells of it, so that lines must be missing. */
const hasJumped = (before: TracingEvent, { name, state, role }: TracingEvent): boolean =>
  !name.startsWith('Become') &&
  (state.term > before.state.term || (role !== before.role && role !== 'StatePreCandidate'));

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
      // Some traces have the index of a snapshot in place of the number of entries, and others in `index`.
      return { type: 'InstallSnapshot', ...address, lastIncludedIndex: entries || index };
    default:
      return undefined;
  }
}

/**
 * Names nodes by their numbers: `N3`. Of a long number, it takes the first digits as etcd prints them: `N8e9e` for
 * 8e9e05c52164694d.
 */
export function createEtcdNodeNamer(): (id: string) => NodeId {
  const names = new Map<string, NodeId>();
  const taken = new Set<NodeId>();
  return (id) => {
    const known = names.get(id);
    if (known !== undefined) return known;
    const digits = /^\d{6,}$/.test(id)
      ? BigInt(id).toString(16)
      : id.replaceAll(/[^A-Za-z0-9]/g, '');
    let length = digits === id ? id.length : 4;
    while (taken.has(`N${digits.slice(0, length)}`) && length < digits.length) length++;
    const name = `N${digits.slice(0, length)}`;
    names.set(id, name);
    taken.add(name);
    return name;
  };
}

/** The JSON in a line, also behind a prefix such as that of zap's console format or journald. */
function parse(text: string): unknown {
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
