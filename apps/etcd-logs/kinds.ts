// Tells what kind of log a file is: a trace of etcd's library, an ordinary log of etcd, or something else.

import { createEtcdTraceReader } from './trace-reader.ts';
import type { LineSource } from '../../lib/lines.ts';
import { cleanLogLine, parseLogPhrase } from './server-logs/phrases.ts';

export type LogFileKind =
  | { readonly is: 'trace' | 'ordinary' }
  /** `quiet` is an ordinary log of etcd without a line about elections. */
  | { readonly is: 'quiet' | 'other'; readonly says: string };

/** These log in the words of etcd's library, but for many Raft groups at once, whose terms have nothing to do with each other. */
const manyGroups: readonly (readonly [string, RegExp])[] = [
  ['CockroachDB', /\[(?:T\w+,(?:V\w+,)?)?n\d+,s\d+,r\d+\//],
  ['TiKV', /\[(?:raft_id|region_id)=\d+\]|\[region \d+\]/],
];

const others: readonly (readonly [string, RegExp])[] = [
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

const client = /"logger": ?"etcd-client"|\bleaderelection\.go:/;

/** Only a member writes these. It may also be a client, as in k3s, and a client quotes errors that begin with "etcdserver:". */
const member =
  /"(?:local-member-id|remote-peer-id)"|\b(?:etcdserver|rafthttp|mvcc|wal)\/\w+\.go:\d+["\t]/;

const etcd = /\b(?:etcdserver|etcdmain|rafthttp)[:/]|"local-member-id"|\betcd\[\d+\]:/;

/** A trace can share its file with ordinary lines, and shows more than they do. So only a trace ends the search. */
export async function detectLogFileKind(source: LineSource): Promise<LogFileKind> {
  const read = createEtcdTraceReader();
  let isOrdinary = false;
  let isEtcd = false;
  let isEmpty = true;
  let line = 0;
  let isClient = false;
  let isMember = false;
  let system: string | undefined;
  let damaged = '';
  for await (const some of source.lines()) {
    for (const text of some) {
      line++;
      const found = text.includes('"nid"') ? read(text, line) : undefined;
      if (found && 'node' in found) return { is: 'trace' };
      if (found) damaged ||= ` Line ${line}: ${found.expected}.`;
      if (isOrdinary) continue;
      const shared = manyGroups.find(([, mark]) => mark.test(text))?.[0];
      if (shared !== undefined) return foreign(`${shared}, which runs many Raft groups at once`);
      isOrdinary = parseLogPhrase(cleanLogLine(text))?.term !== undefined;
      isEmpty &&= text.trim() === '';
      isEtcd ||= etcd.test(text);
      isClient ||= client.test(text);
      isMember ||= member.test(text);
      system ??= others.find(([, mark]) => mark.test(text))?.[0];
    }
  }
  if (isOrdinary) return { is: 'ordinary' };
  if (isClient && !isMember) system ??= 'a client of etcd, not of a member';
  if ((isEtcd || isMember) && system === undefined) {
    return {
      is: 'quiet',
      says: 'this seems to be a log of etcd, but it has no line about an election. etcd logs those at the level "info", and only when something changes.',
    };
  }
  if (system !== undefined) return foreign(system);
  const expected = "expected events of etcd's Raft library, or a log of etcd";
  return {
    is: 'other',
    says: `${expected}, but ${isEmpty ? 'it is empty' : 'found neither'}.${damaged}`,
  };
}

const foreign = (system: string): LogFileKind => ({
  is: 'other',
  says: `this seems to be a log of ${system}. Only the logs of etcd and the traces of its Raft library can be read.`,
});
