// Recognizes the phrases about elections and leadership in etcd's ordinary logs, such as
// "8e9e05c52164694d became leader at term 2". A phrase is the same in plain text, in JSON, and
// behind any prefix, so the patterns search the whole line. A "member" is a node of the cluster.

export type PhraseKind = (typeof phrases)[number][0];

export interface ServerLogPhrase {
  readonly kind: PhraseKind;
  /** The member that writes it, if it says so. */
  readonly node: string | undefined;
  /** The term that the member is in afterward, if it says so. */
  readonly term: number | undefined;
  /** The member that it is about. */
  readonly other: string | undefined;
  /** The leader that the member followed before. */
  readonly former: string | undefined;
  /** The term that the member was in before. */
  readonly previousTerm: number | undefined;
  /** Depends on `kind`: a message type, a list of voters, a cluster's ID, or a forced member. */
  readonly detail: string | undefined;
  /** What a member says when it refuses a vote. */
  readonly refusal?: LoggedVoteRefusal;
}

/** The term and the index of the last entry of a log. */
export type LogEnd = readonly [term: number, index: number];

export interface LoggedVoteRefusal {
  readonly voterLog: LogEnd;
  readonly candidateLog: LogEnd;
  /** Who has the vote of the member in its current term. */
  readonly votedFor: string | undefined;
  /** True if it says that its leader's lease has not expired. */
  readonly hasLeader: boolean;
}

// Pieces of the patterns. Their named groups become the fields of a ServerLogPhrase.
const id = (name: string) => String.raw`\b(?<${name}>[0-9a-f]{1,16})\b`;
const node = id('node');
const other = id('other');
const former = id('former');
const term = String.raw`(?<term>\d+)`;
const log = String.raw`\[logterm: [^\]]{0,100}\]`;
const request = String.raw`(?<detail>MsgPreVote|MsgVote|vote) from ${other} \[logterm: (?<lastTerm>\d+), index: (?<lastIndex>\d+)\] at term ${term}`;
const voter = String.raw`${node} \[logterm: (?<ownTerm>\d+), index: (?<ownIndex>\d+), vote: ${id('vote')}\]`;
/** Skips other fields. Without a limit, a long line would be rescanned from each of its words. */
const fields = '.{0,4000}';

/**
 * Pairs each kind with its pattern, and the first match wins. etcd 3.0 and earlier say "vote" where
 * later versions name the type of the message.
 */
const phrases = [
  ['leads', `${node} became leader at term ${term}`],
  ['candidate', `${node} became candidate at term ${term}`],
  ['pre-candidate', `${node} became pre-candidate at term ${term}`],
  ['follower', `${node} became follower at term ${term}`],
  ['campaigns', `${node} is starting a new election at term ${term}`],
  ['follows', `${node} elected leader ${other} at term ${term}`],
  ['follows', `${node} changed leader from ${former} to ${other} at term ${term}`],
  ['loses', `${node} lost leader ${former} at term ${term}`],
  ['gets vote', `${node} received (?:MsgVoteResp|vote) from ${other} at term ${term}`],
  [
    // This is a granted pre-vote, or any rejection. Only a rejection has a `detail`.
    'gets answer',
    `${node} received (?:MsgPreVoteResp|(?<detail>MsgPreVoteResp|MsgVoteResp|vote) rejection) from ${other} at term ${term}`,
  ],
  ['asks', `${node} ${log} sent (?:MsgPreVote|MsgVote|vote) request to ${other} at term ${term}`],
  ['pre-votes', `${node} ${log} cast MsgPreVote for ${other} ${log} at term ${term}`],
  ['votes', `${node} ${log} (?:cast MsgVote|voted) for ${other} ${log} at term ${term}`],
  ['rejects', `${voter} rejected ${request}`],
  ['ignores', `${voter} ignored ${request}(?<lease>: lease is not expired)?`],
  [
    'newer term',
    String.raw`${node} \[term: (?<was>\d+)\] received an? (?<detail>\w+) message with higher term from ${other} \[term: ${term}\]`,
  ],
  ['no majority', `${node} stepped down to follower since quorum is not active`],
  ['transfers', String.raw`${node} \[term ${term}\] starts to transfer leadership to ${other}`],
  ['takes over', String.raw`${node} \[term ${term}\] received MsgTimeoutNow from ${other}`],
  ['starts', String.raw`newRaft ${node} \[peers: \[[^\]]{0,4000}\], term: ${term}`],
  [
    'voters',
    String.raw`${node} switched to configuration voters=(?<detail>\([\d ]*\)(?:&&\([\d ]*\))?)`,
  ],
  ['removes', `removed member ${other} from cluster`],
  // "removed remote peer" has the same field, but a member logs that for every peer when it
  // installs a snapshot.
  ['removes', `(?<!already )removed member${fields}"removed-remote-peer-id": ?"${other}"`],
  // At startup, k3s runs a temporary etcd on a copy of the data (see temporary-etcd.ts).
  ['temporary starts', 'Starting temporary etcd'],
  [
    'temporary starts',
    String.raw`(?:starting an etcd server|opened backend db)${fields}[/\\]etcd-tmp\b`,
  ],
  ['temporary ends', String.raw`closing etcd server${fields}[/\\]etcd-tmp\b`],
  // With --force-new-cluster, a member makes itself the only voter.
  ['forced', 'forcing restart of member (?<detail>[0-9a-f]+) in'],
  ['forced', `forcing restart member${fields}"local-member-id": ?"(?<detail>[0-9a-f]+)"`],
  ['forced', 'forcing restart (?:of )?member'],
  ['shuts down', String.raw`received (?:\w+ signal,|signal;) shutting down|closing etcd server`],
  ['cluster', `starting member ${node} in cluster (?<detail>[0-9a-f]+)`],
  ['cluster', `starting local member${fields}"cluster-id": ?"(?<detail>[0-9a-f]+)"`],
] as const;

const patterns = phrases.map(([kind, pattern]) => [kind, new RegExp(pattern)] as const);

/** Most lines are about something else, and one test is enough to skip them. */
const quickFilter = /term|quorum|voters=|remove|shutting|closing|[sS]tarting|forcing|etcd-tmp/;

// eslint-disable-next-line no-control-regex
const color = /\u001b\[[\d;]*m/g;

/** Removes terminal colors, and the non-breaking spaces of text copied from a web page. */
export const cleanLogLine = (line: string): string =>
  line.replace(color, '').replaceAll('\u00a0', ' ');

/** What a line says about leadership, if anything. */
export function parseLogPhrase(line: string): ServerLogPhrase | undefined {
  if (!quickFilter.test(line)) return undefined;

  // Docker and journald nest JSON in JSON, which escapes quotes and tabs. Go escapes ampersands.
  const text = line.replaceAll('\\"', '"').replaceAll('\\u0026', '&').replaceAll('\\t', ' ');
  for (const [kind, pattern] of patterns) {
    const match = pattern.exec(text);
    if (!match) continue;

    const { node, other, former, detail, term, was } = match.groups ?? {};
    const phrase = {
      kind,
      node,
      other,
      former,
      detail,
      term: parseNumber(term),
      previousTerm: parseNumber(was),
    };
    const isRefusal = kind === 'rejects' || kind === 'ignores';
    return isRefusal ? { ...phrase, refusal: parseRefusal(match.groups ?? {}) } : phrase;
  }
  return undefined;
}

const parseRefusal = (groups: Readonly<Record<string, string | undefined>>): LoggedVoteRefusal => ({
  voterLog: [Number(groups.ownTerm), Number(groups.ownIndex)],
  candidateLog: [Number(groups.lastTerm), Number(groups.lastIndex)],
  // etcd writes the ID 0 for "nobody".
  votedFor: groups.vote === '0' ? undefined : groups.vote,
  hasLeader: groups.lease !== undefined,
});

const parseNumber = (digits: string | undefined) =>
  digits === undefined ? undefined : Number(digits);
