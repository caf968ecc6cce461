// The attacks on the exercise of chapter 11, in the order in which a student meets them.

import * as changes from './attacks/changes.ts';
import * as elections from './attacks/elections.ts';

export const attacks = [
  changes.secondChange,
  changes.rivalChange,
  changes.unawareVoters,
  elections.wrongMajority,
  changes.unknownRemoval,
  elections.disruptiveCandidate,
];
