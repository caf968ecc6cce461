// Turns a text into the terms that the website's search compares. A reader rarely uses the same
// words as the page, so both the query and the pages are reduced to stems: a stem is a word without
// its ending, and synonyms share one stem. "Servers died" thus finds "a node crashes".

/** Words that say nothing about the topic of a question. That includes "Raft", on this website. */
export const stopWords = new Set(
  `a about actually algorithm also am an and any are as at be because been being between but by can cannot cant could deal deals did difference
  do does doesnt dont explain for from get gets handle handles happen happens has have how i if in into is isnt it its just me mean means might mine must my
  necessary need needed needs not of on or our possible purpose question raft really required should so some still than that the
  their them then there they this to too us use used versus vs was we were what whats when where whether which who why will with wont work works would you your`.split(
    /\s+/,
  ),
);

/** Each line has words that mean the same here, or irregular forms of a word. */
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

/** Replacements for synonyms that take several words, or that depend on the word before them. */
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
  [/\b(higher|greater|larger|bigger)(?= terms?\b)/gi, 'newer'],
  [/\b(lower|smaller)(?= terms?\b)/gi, 'older'],
  [/\bnon-?leaders?\b/gi, 'follower'],
];

/**
 * Makes "crashes" find "crash", and "expiration" find "expire". The result need not be a word. Each
 * lookbehind demands a minimum length of the rest, so that short words such as "red" stay intact.
 */
const stripEnding = (word: string): string =>
  word
    // "retries" and "retried" become "retry".
    .replace(/(?<=..)i(es|ed)$/, 'y')
    // "votes" becomes "vote", but this step leaves "loss" and "status" alone.
    .replace(/(?<=..[^su])s$/, '')
    // "election" becomes "elect", and "voting" and "vote" become "vot".
    .replace(
      /(?<=.{4})(ability|able|ation|ated?|ating|ion(ed|ing)?|ence|ency|ent|ly)$|(?<=.{3})(ing|ed|e)$/,
      '',
    )
    // "synchroniz" becomes "synchron".
    .replace(/(?<=.{4})iz$/, '')
    // "committ", which is left of "committed", becomes "commit".
    .replace(/(?<=..)(.)\1$/, '$1');

/** Maps the stem of each synonym to the stem of the first word on its line. */
const canonicalStems = new Map(
  synonyms.flatMap((line) => {
    const stems = line.split(' ').map(stripEnding);
    return stems.map((stem) => [stem, stems[0] ?? stem] as const);
  }),
);

/** Returns the stem that all forms of a lowercase word and of its synonyms have in common. */
export function stemWord(word: string): string {
  const stem = stripEnding(word);
  return canonicalStems.get(stem) ?? stem;
}

/**
 * Besides the stem, the index keeps the exact word, marked with `=`. That term is what a half-typed
 * or mistyped word can match.
 */
export const listIndexTerms = (word: string): string[] => [stemWord(word), `=${word}`];

/** Splits a text into words, and keeps their case. `commitIndex` and `no-op` are one word each. */
export function splitIntoWords(text: string): string[] {
  let normalized = text;
  for (const [phrase, replacement] of phrases) normalized = normalized.replace(phrase, replacement);

  // "leader's" becomes "leader", and "can't" becomes "cant".
  const withoutApostrophes = normalized.replace(/['’]s\b|['’]/g, '');
  return withoutApostrophes.match(/[\p{L}\d]+(-[\p{L}\d]+)*/gu) ?? [];
}

/** Splits `commitIndex` into "commit" and "index", and `no-op` into "no" and "op". */
export const splitIdentifier = (name: string): string[] =>
  name.split(/-|(?<=[a-z])(?=[A-Z])/).map((part) => part.toLowerCase());

/** Lists lowercase tokens. `commitIndex` gives three: "commitindex", "commit", and "index". */
export const tokenizeForSearch = (text: string): string[] =>
  splitIntoWords(text).flatMap((word) => {
    const parts = splitIdentifier(word);
    return parts.length > 1 ? [parts.join(''), ...parts] : parts;
  });

/** Lists the stems of a text in their order, without the stop words. */
export const extractKeywords = (text: string): string[] =>
  splitIntoWords(text)
    .flatMap(splitIdentifier)
    .filter((word) => !stopWords.has(word))
    .map(stemWord);
