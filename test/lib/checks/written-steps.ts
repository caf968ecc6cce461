// Steps that are written by hand, to show a check exactly one situation.

import { createChecker } from '../../../lib/checks/checker.ts';

export const step = (node, fields, event, ...effects) => ({
  node,
  state: { id: node, peers: [], role: 'follower', currentTerm: 2, ...fields },
  event,
  effects,
});

export const send = (message) => ({ type: 'send', message });

export function violationIn(property, ...steps) {
  const check = createChecker([property]);
  return steps.map((each, place) => check({ ...each, step: place })).find(Boolean);
}

export const isViolated = (property, ...steps) => violationIn(property, ...steps) !== undefined;

export const entries = (...terms: number[]) =>
  terms.map((term) => ({ term, command: `x=${term}` }));

/** A snapshot up to `end`, and a log that has these entries after `base`. Both indexes are in term 2. */
export const compactedLog = (end: number, base: number, entries: object[], inSnapshot = {}) => ({
  snapshot: { lastIncludedIndex: end, lastIncludedTerm: 2, machine: {}, ...inSnapshot },
  log: { lastIncludedIndex: base, lastIncludedTerm: 2, entries },
});

export const withDisk = (step, saved = step.state) => {
  const disk = { synced: saved, latest: saved };
  return { ...step, diskBefore: disk, diskAfter: disk };
};
