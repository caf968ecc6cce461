// The recorded runs of chapter 11.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import {
  changedAtOnce,
  jointConsensus,
  newLeaderWaits,
  wholeNewCluster,
} from './scenarios/joint.ts';
import {
  disregarded,
  disturbed,
  leadsFromOutside,
  stillNeeded,
  undisturbed,
} from './scenarios/leaders.ts';
import { doesNotCountYet, tooSlow } from './scenarios/learners.ts';
import {
  beginsAlone,
  machineReplaced,
  membersInTheSnapshot,
  oneAfterTheOther,
  unawareVoter,
} from './scenarios/one.ts';
import { noOwnEntryFirst, ownEntryFirst } from './scenarios/own-entry.ts';
import { handedOver, notHandedOver, notToAnybody } from './scenarios/transfer.ts';

export const scenarios: readonly Scenario[] = [
  machineReplaced,
  doesNotCountYet,
  changedAtOnce,
  wholeNewCluster,
  jointConsensus,
  oneAfterTheOther,
  noOwnEntryFirst,
  unawareVoter,
  membersInTheSnapshot,
  leadsFromOutside,
  disregarded,
  handedOver,
  beginsAlone,
  tooSlow,
  newLeaderWaits,
  ownEntryFirst,
  stillNeeded,
  disturbed,
  undisturbed,
  notHandedOver,
  notToAnybody,
];
