// Every program has its own names for Raft's messages and fields, such as `append_entries_ok` or
// `prevIdx`. This file guesses what a name means in Figure 2 from the common spellings. For names
// that it can't guess, the user writes a *names file*, which is parsed here, too.

import { distance } from 'fastest-levenshtein';
import { isRecord } from '../../../lib/node/canonical.ts';
import { UnusableLog } from '../../../lib/files/lines.ts';

const list = (words: string) => words.split(' ');

/**
 * The common spellings of each field, in lower case and without punctuation. If a message has two
 * spellings of one field, the earlier one counts.
 */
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
  // These fields don't affect the checks. `gob` is from our adapter for MIT 6.5840. A vote after a
  // transfer of leadership is a real one (thesis §4.2.3).
  ignore: list(
    'type msgid inreplyto gob transfer istransfer leadertransfer leadershiptransfer force',
  ),
} as const;

export type RaftFieldName = keyof typeof fieldSpellings;

const requests = ['RequestVote', 'PreVote', 'AppendEntries', 'InstallSnapshot'] as const;

export type RaftRequestKind = (typeof requests)[number];

/**
 * `Heartbeat` is a leader's message that the program keeps apart from AppendEntries. `Client` is a
 * client's request, or its answer, that one node passes on to another.
 */
export type RaftMessageKind = RaftRequestKind | `${RaftRequestKind}Reply` | 'Heartbeat' | 'Client';

const kinds: readonly RaftMessageKind[] = [
  ...requests.flatMap((request) => [request, `${request}Reply` as const]),
  'Heartbeat',
  'Client',
];

/** The filter removes nothing; it only narrows the type of the keys. */
const fields = Object.keys(fieldSpellings).filter((name): name is RaftFieldName => name !== '');

/** The first match counts, so that a pre-vote is not taken for a vote. */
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
  /**
   * A key is `field`, `type.field`, or `entries.field`. A key such as `status=ok` means that the
   * Raft field is true when `status` has that value.
   */
  readonly fields: ReadonlyMap<string, RaftFieldName>;
}

/** Marks a line of a names file as unused, such as a guess in our draft: `"term?"` or `"?"`. */
export const undecidedMark = '?';

/** Validates the contents of a names file. Throws UnusableLog. */
export function parseNameMapping(json: unknown = {}, file = 'The recording'): NameMapping {
  if (!isRecord(json)) throw buildError(file, 'expected an object with "types" and "fields".');
  const unknownKey = Object.keys(json).find((key) => key !== 'types' && key !== 'fields');
  if (unknownKey !== undefined) {
    throw buildError(file, `expected the key "types" or "fields", but got "${unknownKey}".`);
  }

  return {
    types: parseSection(file, 'types', json.types ?? {}, kinds),
    fields: parseSection(file, 'fields', json.fields ?? {}, fields),
  };
}

function parseSection<RaftName extends string>(
  file: string,
  key: 'types' | 'fields',
  section: unknown,
  raftNames: readonly RaftName[],
): Map<string, RaftName> {
  if (!isRecord(section)) throw buildError(file, `"${key}" must be an object.`);

  const mapping = new Map<string, RaftName>();
  for (const [name, target] of Object.entries(section)) {
    if (target === undecidedMark) continue;
    const raftName = raftNames.find(
      (each) => typeof target === 'string' && normalizeSpelling(each) === normalizeSpelling(target),
    );
    if (raftName === undefined) {
      throw buildError(
        file,
        `"${name}" must map to one of ${raftNames.join(', ')}, not ${JSON.stringify(target)}.`,
      );
    }

    // A guess such as "term?" has been validated like any other line, but is not used.
    const isUndecided = String(target).includes(undecidedMark);
    if (!isUndecided) mapping.set(name, raftName);
  }
  return mapping;
}

const buildError = (file: string, problem: string) =>
  new UnusableLog(
    `${file}: ${problem}\nTo read about the format, run:\n  npx raft-notebook notebook 'stress-reference#other-names'`,
  );

/** Guesses what a message's type means. */
export function inferMessageKind(type: string): RaftMessageKind | undefined {
  const name = normalizeSpelling(type);
  if (/^((read|write|cas|init)(ok)?|error)$/.test(name)) return 'Client';

  // Strip the words that mean nothing: `raftappendentriesargs` becomes `appendentries`.
  const bare = name.replace(/^(raft|handle|rpc|on|msg)+|(rpc|handler|msg|message|args)+$/g, '');

  // Split off a suffix that marks a reply: `appendentriesres` has the stem `appendentries`.
  const [, stem = '', replySuffix] =
    /^(.+?)(?:request|req)?(response|resp|res|rsp|reply|results?|ok|n?ack|granted|accepted|denied|refused|rejected|fail(?:ed|ure)?)?$/.exec(
      bare,
    ) ?? [];
  if (stem === 'heartbeat') return replySuffix ? 'AppendEntriesReply' : 'Heartbeat';

  // If no common spelling fits, allow one typo in the paper's name.
  const request =
    typeSpellings.find(([, spelling]) => spelling.test(stem))?.[0] ??
    requests.find((each) => each !== 'PreVote' && distance(normalizeSpelling(each), stem) <= 1);
  return request && (replySuffix ? `${request}Reply` : request);
}

/**
 * Returns the yes or no in a reply's type, such as `vote_denied`. The suffix `_ok` is no answer,
 * because by Maelstrom's custom a refusal can have it, too.
 */
export function inferAnswerFromType(type: string): boolean | undefined {
  if (/(granted|accepted)$/i.test(type)) return true;
  if (/(denied|refused|rejected|nack|fail(ed|ure)?)$/i.test(type)) return false;
  return undefined;
}

/** A Raft field that a name may mean. The lower the rank, the better the match. */
export type FieldMatch = readonly [field: RaftFieldName, rank: number];

/** Guesses what a field's name means. */
export function inferRaftField(key: string): FieldMatch | undefined {
  const name = normalizeSpelling(key);
  const maxTypos = countAllowedTypos(name);

  const matches: FieldMatch[] = [];
  for (const field of fields) {
    for (const [position, spelling] of fieldSpellings[field].entries()) {
      const typos = distance(name, spelling);
      const isLongSpelling = spelling.length >= 7;
      const isNear = typos === 0 || (isLongSpelling && typos <= maxTypos);
      // No list has 100 spellings, so the position only breaks ties between equally many typos.
      if (isNear) matches.push([field, 100 * typos + position]);
    }
  }
  return matches.sort(([, a], [, b]) => a - b)[0];
}

/** A short name must be exact, because one changed letter easily makes another word. */
function countAllowedTypos(name: string): number {
  if (name.length >= 11) return 2;
  return name.length >= 6 ? 1 : 0;
}
