// Detects what kind of log a user has given us. We can check an event trace of etcd's Raft library,
// and an ordinary log of an etcd server. For anything else, we try to name the system that wrote
// it, so that the error message helps.

import { createEtcdTraceReader } from './trace-reader.ts';
import type { LineSource } from '../../lib/files/lines.ts';
import { cleanLogLine, parseLogPhrase } from './server-logs/phrases.ts';

export type LogFileKind =
  | { readonly is: 'trace' | 'ordinary' }
  /** `quiet` is an ordinary log without a line about elections. `says` is the error message. */
  | { readonly is: 'quiet' | 'other'; readonly says: string };

/** These systems log like etcd, but for many Raft groups at once, whose terms are unrelated. */
const multiGroupSystems: readonly (readonly [string, RegExp])[] = [
  ['CockroachDB', /\[(?:T\w+,(?:V\w+,)?)?n\d+,s\d+,r\d+\//],
  ['TiKV', /\[(?:raft_id|region_id)=\d+\]|\[region \d+\]/],
];

const otherSystems: readonly (readonly [string, RegExp])[] = [
  ["Vault, which uses HashiCorp's Raft library", /\bstorage\.raft: /],
  ["Consul, which uses HashiCorp's Raft library", /\bagent\.server(?:\.raft)?: /],
  ["Nomad, which uses HashiCorp's Raft library", /\bnomad(?:\.raft)?: /],
  [
    "a program that uses HashiCorp's Raft library",
    /entering (?:follower|candidate|leader) state|heartbeat timeout (?:reached|from)|failed to contact quorum/i,
  ],
  ['Kafka', /\[RaftManager |org\.apache\.kafka|\[(?:Kafka|Broker|Controller)Server /],
  ['ZooKeeper, which does not use Raft', /QuorumPeer|FastLeaderElection|org\.apache\.zookeeper/],
  ['MongoDB', /"c": ?"(?:REPL|ELECTION)"|\b[IWE] +(?:REPL|ELECTION) +\[/],
  ['RabbitMQ', /\] <\d+\.\d+\.\d+> /],
  ['NATS', /\] RAFT \[|JetStream cluster/],
];

const clientPattern = /"logger": ?"etcd-client"|\bleaderelection\.go:/;

/**
 * Matches what only a member of the cluster writes. A member may also be a client, as in k3s. The
 * prefix "etcdserver:" is not enough, because a client quotes errors that begin with it.
 */
const memberPattern =
  /"(?:local-member-id|remote-peer-id)"|\b(?:etcdserver|rafthttp|mvcc|wal)\/\w+\.go:\d+["\t]/;

const etcdPattern = /\b(?:etcdserver|etcdmain|rafthttp)[:/]|"local-member-id"|\betcd\[\d+\]:/;

/** What the lines so far suggest about a file that is neither a trace nor an ordinary log. */
interface Clues {
  isEmpty: boolean;
  mentionsEtcd: boolean;
  isClient: boolean;
  isMember: boolean;
  otherSystem: string | undefined;
  /** A sentence about the first line that looks like a trace event but cannot be parsed. */
  parseError: string;
}

/** A trace can share its file with ordinary lines, and shows more, so a trace takes precedence. */
export async function detectLogFileKind(source: LineSource): Promise<LogFileKind> {
  const readEvent = createEtcdTraceReader();
  const clues: Clues = {
    isEmpty: true,
    mentionsEtcd: false,
    isClient: false,
    isMember: false,
    otherSystem: undefined,
    parseError: '',
  };
  let isOrdinary = false;
  let line = 0;

  for await (const batch of source.lines()) {
    for (const text of batch) {
      line++;
      // Every trace event has a node ID, "nid".
      const parsed = text.includes('"nid"') ? readEvent(text, line) : undefined;
      const isTraceEvent = parsed !== undefined && 'node' in parsed;
      if (isTraceEvent) return { is: 'trace' };
      if (parsed) clues.parseError ||= ` Line ${line}: ${parsed.expected}.`;

      // Once the log is known to be ordinary, only a trace event can change the answer.
      if (isOrdinary) continue;

      const system = multiGroupSystems.find(([, pattern]) => pattern.test(text))?.[0];
      if (system !== undefined) {
        return rejectSystem(`${system}, which runs many Raft groups at once`);
      }
      isOrdinary = parseLogPhrase(cleanLogLine(text))?.term !== undefined;
      collectClues(clues, text);
    }
  }
  return isOrdinary ? { is: 'ordinary' } : explainUnusableLog(clues);
}

function collectClues(clues: Clues, text: string): void {
  clues.isEmpty &&= text.trim() === '';
  clues.mentionsEtcd ||= etcdPattern.test(text);
  clues.isClient ||= clientPattern.test(text);
  clues.isMember ||= memberPattern.test(text);
  clues.otherSystem ??= otherSystems.find(([, pattern]) => pattern.test(text))?.[0];
}

function explainUnusableLog(clues: Clues): LogFileKind {
  if (clues.otherSystem !== undefined) return rejectSystem(clues.otherSystem);
  if (clues.isClient && !clues.isMember) {
    return rejectSystem('an etcd client, not from a cluster member');
  }
  if (clues.mentionsEtcd || clues.isMember) {
    return {
      is: 'quiet',
      says: 'this looks like an etcd log, but it has no lines about elections. etcd logs elections at the "info" level, and only when something changes.',
    };
  }

  const expected = "expected an etcd log or trace events from etcd's Raft library";
  const actual = clues.isEmpty ? 'the input is empty' : 'found neither';
  return { is: 'other', says: `${expected}, but ${actual}.${clues.parseError}` };
}

const rejectSystem = (system: string): LogFileKind => ({
  is: 'other',
  says: `this looks like a log from ${system}. Only etcd server logs and traces from etcd's Raft library are supported.`,
});
