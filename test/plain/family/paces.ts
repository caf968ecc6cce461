// Correct designs with all features that do as much as they can in one step, or as little.

import type { Design } from './design.ts';
import { hosts } from './hosts.ts';

/** The checks can read every field, so all of them have a say. */
const paced = (choices: Partial<Design>): Design => ({
  ...hosts['with-everything'],
  hidesOptionalFields: false,
  names: 'usual',
  noOp: 'applied',
  sendsAtOnce: true,
  commitsAt: 'reply',
  catchUp: 'onProgress',
  charactersPerChunk: Infinity,
  skipsKnownSnapshot: false,
  changes: 'joint',
  earlyChanges: 'wait',
  removedLeader: 'leavesAtOnce',
  reads: 'lease',
  ...choices,
});

export const paces = {
  'keeps entries behind a snapshot': paced({
    entriesPerSnapshot: 1,
    trailingEntries: 3,
    appliesPerStep: Infinity,
  }),
  'takes a snapshot in each step that commits': paced({
    entriesPerSnapshot: 1,
    trailingEntries: 0,
    appliesPerStep: Infinity,
    installs: 'withEntries',
  }),
  'applies one entry per step': paced({
    entriesPerSnapshot: 4,
    trailingEntries: 3,
    appliesPerStep: 1,
    installs: 'skippingAhead',
    leavesOnceApplied: true,
  }),
  'loads a snapshot in the next step': paced({
    entriesPerSnapshot: 4,
    trailingEntries: 0,
    appliesPerStep: 1,
    installs: 'inTwoSteps',
  }),
} satisfies Record<string, Design>;
