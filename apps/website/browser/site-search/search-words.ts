// Turns a text into the words that the search compares: without fillers and endings, and with one word for all its synonyms.

/** Words that make a question of its topic. "Raft" is on every page. */
export const stopWords = new Set(
  `a about actually algorithm also am an and any are as at be because been being between but by can cannot cant could deal deals did difference
  do does doesnt dont explain for from get gets handle handles happen happens has have how i if in into is isnt it its just me mean means might mine must my
  necessary need needed needs not of on or our possible purpose question raft really required should so some still than that the
  their them then there they this to too us use used versus vs was we were what whats when where whether which who why will with wont work works would you your`.split(
    /\s+/,
  ),
);

/** Each line has words that mean the same in this field, or forms of a word that no ending explains. */
const synonyms = [
  'node server replica peer instance host',
  'leader master primary',
  'follower slave secondary standby',
  'majority quorum',
  'crash fail failure die died dies dying dead death kill offline',
  'restart reboot',
  'partition isolate disconnect unreachable netsplit',
  'rejoin reconnect',
  'byzantine bft malicious hacked dishonest',
  'persist persistent durable save',
  'memory ram',
  'apply execute',
  'commit commitment',
  'replicate propagate',
  'message rpc packet',
  'reply response respond answer',
  'reject refuse deny',
  'retry resend resubmit',
  'redirect forward proxy',
  'tell told inform notify',
  'delete discard erase truncate',
  'choose chose chosen select pick',
  'prefer priority prioritize',
  'stale outdated',
  'delay late',
  'behind lag',
  'drift skew',
  'faster quicker speed performance throughput',
  'long longer longest',
  'slow slower slowest',
  'large larger largest big bigger biggest',
  'small smaller smallest minimum',
  'limit maximum max',
  'higher highest greater',
  'older old previous prior earlier',
  'configuration config',
  'lose lost loss',
  'send sent',
  'write written wrote',
  'win won winner',
  'keep kept',
  'tie tied',
  'know known knew',
  'safe safety',
  'two 2 pair',
  'one 1 single',
  'three 3',
  'four 4',
  'five 5',
];

/** The same for what takes several words, or depends on its neighbors. */
const phrases: readonly (readonly [RegExp, string])[] = [
  [/\b(2pc|atomic commit)\b/gi, 'two-phase commit'],
  [/\bfsm\b/gi, 'state machine'],
  [/(?<!state[ -])\bmachines?\b/gi, 'node'],
  [/\bntp\b/gi, 'synchronized clocks'],
  [/\b(go|goes|going|went|is|are|was|were) down\b/gi, 'crashes'],
  [/\bcut off\b/gi, 'isolated'],
  [/\b(comes?|coming|came) back\b/gi, 'rejoins'],
  [/\btim(e|es|ed|ing) out\b/gi, 'timeout'],
  [/\broll(s|ed|ing)? back\b/gi, 'rollback'],
  [/\bnon-?leaders?\b/gi, 'follower'],
];

/** A word without its ending, so that "crashes" finds "crash", and "expiration" finds "expire". */
const withoutEnding = (word: string): string =>
  word
    .replace(/(?<=..)i(es|ed)$/, 'y')
    .replace(/(?<=..[^su])s$/, '')
    .replace(
      /(?<=.{4})(ability|able|ation|ated?|ating|ion(ed|ing)?|ence|ency|ent|ly)$|(?<=.{3})(ing|ed|e)$/,
      '',
    )
    .replace(/(?<=.{4})iz$/, '')
    .replace(/(?<=..)(.)\1$/, '$1');

const sameAs = new Map(
  synonyms.flatMap((line) => {
    const stems = line.split(' ').map(withoutEnding);
    return stems.map((stem) => [stem, stems[0] ?? stem] as const);
  }),
);

/** What all forms of a word and of its synonyms have in common. */
export function stemWord(word: string): string {
  const stem = withoutEnding(word);
  return sameAs.get(stem) ?? stem;
}

/** The index keeps the whole word, too, so that one that is half typed or mistyped is found. */
export const listIndexTerms = (word: string): string[] => [stemWord(word), `=${word}`];

/** The words of a text as they are written. A name such as `commitIndex` or `no-op` is one. */
export const splitIntoWords = (text: string): string[] =>
  phrases
    .reduce((sofar, [phrase, usual]) => sofar.replace(phrase, usual), text)
    .replace(/['’]s\b|['’]/g, '')
    .match(/[\p{L}\d]+(-[\p{L}\d]+)*/gu) ?? [];

export const splitIdentifier = (name: string): string[] =>
  name.split(/-|(?<=[a-z])(?=[A-Z])/).map((part) => part.toLowerCase());

/** A name is found as a whole, and by its parts. */
export const tokenizeForSearch = (text: string): string[] =>
  splitIntoWords(text).flatMap((name) => {
    const parts = splitIdentifier(name);
    return parts.length > 1 ? [parts.join(''), ...parts] : parts;
  });

/** The stems of the words that are no fillers, in their order. */
export const extractKeywords = (text: string): string[] =>
  splitIntoWords(text)
    .flatMap(splitIdentifier)
    .filter((word) => !stopWords.has(word))
    .map(stemWord);
