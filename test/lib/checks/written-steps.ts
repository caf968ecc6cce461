// Builds the steps of a run by hand, so that a test can show a check (a graded property) exactly
// one situation. A step has one node's state after an event, and the effects that the node caused.

import { createChecker } from '../../../lib/checks/checker.ts';

/**
 * A step in which `node` handles `event`, and ends up with these `fields`. By default, it is a
 * follower in term 2 without peers. Nothing carries over from the node's previous step.
 */
export const step = (node, fields, event, ...effects) => ({
  node,
  state: { id: node, peers: [], role: 'follower', currentTerm: 2, ...fields },
  event,
  effects,
});

/** The effect of sending a message. */
export const send = (message) => ({ type: 'send', message });

/** Shows a property these steps, numbered from 0, and returns the first violation, if any. */
export function violationIn(property, ...steps) {
  const check = createChecker([property]);
  const results = steps.map((nodeStep, number) => check({ ...nodeStep, step: number }));
  return results.find(Boolean);
}

export const isViolated = (property, ...steps) => violationIn(property, ...steps) !== undefined;

/** One log entry for each of these terms: `entries(1, 1, 2)` has three. */
export const entries = (...terms: number[]) =>
  terms.map((term) => ({ term, command: `x=${term}` }));

/**
 * The fields of a node with a snapshot up to index `end`, and a log that has these entries after
 * index `base`. Both indexes are in term 2. `inSnapshot` adds or replaces fields of the snapshot.
 */
export const compactedLog = (end: number, base: number, entries: object[], inSnapshot = {}) => ({
  snapshot: { lastIncludedIndex: end, lastIncludedTerm: 2, machine: {}, ...inSnapshot },
  log: { lastIncludedIndex: base, lastIncludedTerm: 2, entries },
});

/** Adds a disk that holds `saved` both before and after the step, with nothing left to sync. */
export const withDisk = (step, saved = step.state) => {
  const disk = { synced: saved, latest: saved };
  return { ...step, diskBefore: disk, diskAfter: disk };
};
