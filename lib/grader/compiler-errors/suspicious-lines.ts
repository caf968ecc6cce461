// Patterns for lines that may compile and still not do what they say.

export const suspiciousLinePatterns = {
  unused:
    /(?:^|[;{)]|\belse)[ \t]*(?:\w+\.\w+\.(?:append|upTo|compactedTo|concat)|applyCommand)\(/m,
  assignedInTest: /\bif ?\(+\w+\.\w+ ?=[^=]/,
  notCalled: /\.\w+Timer[ \t]*(?:[;}]|$)/m,
  inList: /\bin \w+\.\w+[ \t]*(?:[),;&|?]|$)/m,
  byPosition: /Index(?:\[(?:[ijkn]|\d+|idx|index)\]|\.(?:length|size)\b)/,
  listedEntry: /\.(?:entriesFrom\(1\)|toJSON\(\))\[/,
  wrongNothing: /(?:votedFor|leaderId) [=!]== undefined|[=!]== null/,
  sortedAsText: /\.(?:sort|toSorted)\(\)/,
};
