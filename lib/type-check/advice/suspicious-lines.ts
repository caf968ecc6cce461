// Patterns for lines of a student's code that may compile, and still not do what they seem to do.
// A match is only a suspicion: the fixer under the same key in misleading.ts has to confirm it.

export const suspiciousLinePatterns = {
  /** A statement that drops its result: `me.log.append(entries);` or `applyCommand(…);`. */
  unusedResult:
    /(?:^|[;{)]|\belse)[ \t]*(?:\w+\.\w+\.(?:append|upTo|compactedTo|concat)|applyCommand)\(/m,
  /** `if (me.role = 'leader')` */
  assignmentInTest: /\bif ?\(+\w+\.\w+ ?=[^=]/,
  /** `act.restartElectionTimer;` */
  missingCall: /\.\w+Timer[ \t]*(?:[;}]|$)/m,
  /** `id in me.votesGranted` or `for (const peer in me.peers)` */
  inOperatorOnList: /\bin \w+\.\w+[ \t]*(?:[),;&|?]|$)/m,
  /** `me.nextIndex[i]` or `me.matchIndex.length` */
  recordAsArray: /Index(?:\[(?:[ijkn]|\d+|idx|index)\]|\.(?:length|size)\b)/,
  /** `me.log.entriesFrom(1)[index]` or `me.log.toJSON()[index]` */
  logIndexInArray: /\.(?:entriesFrom\(1\)|toJSON\(\))\[/,
  /** `me.votedFor === undefined` or `me.log.entryAt(index) === null` */
  wrongNullish: /(?:votedFor|leaderId) [=!]== undefined|[=!]== null/,
  /** `indexes.sort()` */
  sortedAsText: /\.(?:sort|toSorted)\(\)/,
};
