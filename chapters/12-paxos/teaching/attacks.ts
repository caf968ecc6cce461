// The attacks on the exercise of chapter 12, in the order in which a student meets them.

import * as acceptances from './attacks/acceptances.ts';
import * as promises from './attacks/promises.ts';

export const attacks = [
  promises.firstRequest,
  promises.twoProposers,
  promises.ownAcceptance,
  promises.forgottenPromise,
  promises.onlyWitness,
  promises.latePromise,
  promises.rivalValues,
  acceptances.lateProposal,
  acceptances.forgottenValue,
  acceptances.duplicateAcceptance,
  acceptances.minority,
  acceptances.missedPhases,
];
