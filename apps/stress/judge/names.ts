// What programs call Raft's messages and their fields: the usual spellings, and a user's file for the others.

import { distance } from 'fastest-levenshtein';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UnusableLog } from '../../../lib/lines.ts';

const list = (words: string) => words.split(' ');

/** In lower case and without punctuation. If a message has two spellings of one field, the earlier one counts. */
const fieldSpellings = {
  term: list(
    'term currentterm curterm leaderterm candidateterm senderterm followerterm voterterm replyterm termid termnum termnumber cterm',
  ),
  lastLogIndex: list(
    'lastlogindex lastlogidx lastindex lastidx lastlogentryindex lastentryindex lastlogidindex candidatelastlogindex loglength loglen logsize cloglength',
  ),
  lastLogTerm: list(
    'lastlogterm lastterm lastlogentryterm lastentryterm lastlogidterm candidatelastlogterm logterm clogterm',
  ),
  prevLogIndex: list(
    'prevlogindex prevlogidx previndex previdx previouslogindex previousindex prevlogentryindex prevlogidindex prefixlen prefixlength prevlog',
  ),
  prevLogTerm: list(
    'prevlogterm prevterm previouslogterm previousterm prevlogentryterm prevlogidterm prefixterm',
  ),
  entries: list('entries logentries newentries entrylist logs log suffix entry logentry'),
  leaderCommit: list(
    'leadercommit leadercommitindex leadercommitidx leadercommitted commitindex commitidx committedindex commitlength committedlogs commit committed',
  ),
  voteGranted: list('votegranted granted grantvote isvotegranted isgranted grant voted vote'),
  success: list('success succeeded successful issuccess succeed succ accepted accept ok'),
  matchIndex: list('matchindex matchidx matchedindex ackindex lastappended match ack'),
  lastIncludedIndex: list(
    'lastincludedindex lastincludedidx lastincludedlogindex lastsnapshotindex snapshotlastindex snapshotindex',
  ),
  lastIncludedTerm: list(
    'lastincludedterm lastincludedlogterm lastsnapshotterm snapshotlastterm snapshotterm',
  ),
  preVote: list('prevote isprevote prevoting preelection ispre pre'),
  // `gob` is from our adapter for 6.5840. A vote after a transfer of leadership is a real one (thesis §4.2.3).
  ignore: list(
    'type msgid inreplyto gob transfer istransfer leadertransfer leadershiptransfer force',
  ),
} as const;

export type RaftFieldName = keyof typeof fieldSpellings;

const requests = ['RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'] as const;

export type RaftRequestKind = (typeof requests)[number];

/** `Heartbeat` is for a message of the leader that is no AppendEntries. `Client` is a request or answer that a node passes on. */
export type RaftMessageKind = RaftRequestKind | `${RaftRequestKind}Reply` | 'Heartbeat' | 'Client';

const kinds: readonly RaftMessageKind[] = [
  ...requests.flatMap((request) => [request, `${request}Reply` as const]),
  'Heartbeat',
  'Client',
];

const fields = Object.keys(fieldSpellings).filter((name): name is RaftFieldName => name !== '');

/** The first one that fits counts, so a pre-vote is no vote. */
const typeSpellings: readonly (readonly [RaftRequestKind, RegExp])[] = [
  ['PreVote', /prevot|preelect|prerequestvote|prereqvote/],
  ['RequestVote', /^((request|req|ask|askfor|get)?votes?|rv)$/],
  ['InstallSnapshot', /^(install|send)?snapshot$/],
  [
    'AppendEntries',
    /^((request|req)?append(entries|entry|entrys|logs?|logentries)?|ae|log|replicate(log)?)$/,
  ],
];

export const normalizeSpelling = (name: string): string =>
  name.toLowerCase().replace(/[^a-z0-9]/g, '');

/** A names file: what the program calls a type or a field, and what Figure 2 calls it. */
export interface NameMapping {
  readonly types: ReadonlyMap<string, RaftMessageKind>;
  /** By `field`, `type.field`, or `entries.field`. With `=value` after it, it says when a field of ours is true. */
  readonly fields: ReadonlyMap<string, RaftFieldName>;
}

/** Marks a line of a names file that is not used, such as a guess in our draft: `"term?"`, or only `"?"`. */
export const undecidedMark = '?';

/** Checks what a names file says. Throws UnusableLog. */
export function parseNameMapping(json: unknown = {}, file = 'The recording'): NameMapping {
  const wrong = (says: string) =>
    new UnusableLog(
      `${file}: ${says} See: npx raft-notebook notebook 'stress-reference#other-names'`,
    );
  if (!isRecord(json)) throw wrong('expected an object with "types" and "fields".');
  const other = Object.keys(json).find((key) => key !== 'types' && key !== 'fields');
  if (other !== undefined) throw wrong(`expected "types" or "fields", found "${other}".`);
  function table<Ours extends string>(key: string, theirs: unknown, known: readonly Ours[]) {
    if (!isRecord(theirs)) throw wrong(`"${key}" must be an object.`);
    return new Map(
      Object.entries(theirs).flatMap(([name, meant]): [string, Ours][] => {
        if (meant === undecidedMark) return [];
        const ours = known.find(
          (each) =>
            typeof meant === 'string' && normalizeSpelling(each) === normalizeSpelling(meant),
        );
        if (ours !== undefined) return String(meant).includes(undecidedMark) ? [] : [[name, ours]];
        throw wrong(
          `"${name}" must map to one of ${known.join(', ')}, not ${JSON.stringify(meant)}.`,
        );
      }),
    );
  }
  return {
    types: table('types', json.types ?? {}, kinds),
    fields: table('fields', json.fields ?? {}, fields),
  };
}

/** What a type usually means. */
export function inferMessageKind(type: string): RaftMessageKind | undefined {
  const name = normalizeSpelling(type);
  if (/^((read|write|cas|init)(ok)?|error)$/.test(name)) return 'Client';
  const bare = name.replace(/^(raft|handle|rpc|on|msg)+|(rpc|handler|msg|message|args)+$/g, '');
  const [, stem = '', ending] =
    /^(.+?)(?:request|req)?(response|resp|res|rsp|reply|results?|ok|n?ack|granted|accepted|denied|refused|rejected|fail(?:ed|ure)?)?$/.exec(
      bare,
    ) ?? [];
  if (stem === 'heartbeat') return ending ? 'AppendEntriesReply' : 'Heartbeat';
  const request =
    typeSpellings.find(([, spelling]) => spelling.test(stem))?.[0] ??
    requests.find((each) => each !== 'PreVote' && distance(normalizeSpelling(each), stem) <= 1);
  return request && (ending ? `${request}Reply` : request);
}

/** What the type of a reply says by itself. By Maelstrom's custom, a refusal can end with `_ok`, too. */
export const inferAnswerFromType = (type: string): boolean | undefined =>
  /(granted|accepted)$/i.test(type)
    ? true
    : /(denied|refused|rejected|nack|fail(ed|ure)?)$/i.test(type)
      ? false
      : undefined;

/** A field of ours, and how sure we are of it: the lower, the surer. */
export type FieldMatch = readonly [field: RaftFieldName, rank: number];

/** What a field usually means. Longer names may have a typo. */
export function inferRaftField(key: string): FieldMatch | undefined {
  const name = normalizeSpelling(key);
  const maxTypos = name.length >= 11 ? 2 : name.length >= 6 ? 1 : 0;
  const meanings = fields.flatMap((field) =>
    fieldSpellings[field].flatMap((spelling, place): FieldMatch[] => {
      const typos = distance(name, spelling);
      const isNear = typos === 0 || (typos <= maxTypos && spelling.length >= 7);
      return isNear ? [[field, 100 * typos + place]] : [];
    }),
  );
  return meanings.sort((a, b) => a[1] - b[1])[0];
}
