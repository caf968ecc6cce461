// Checks what leaders and followers commit, as far as a log shows it.

import { followersNeverCommitAhead } from '../../../lib/checks/properties/follower.ts';
import { commitNeedsMajority, commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import {
  commitIndexNeverDecreases,
  leaderCompleteness,
  stateMachineSafety,
} from '../../../lib/checks/properties/log.ts';
import { isMajority, describeVoterCount } from '../../../lib/checks/quorums.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { LogCheck } from '../check.ts';
import { onlyTermsLimitation } from '../check.ts';
import type { ObservedLeader, ObservedLeaders } from '../leaders.ts';
import { knownTermAt } from '../log-terms.ts';
import type { LogMessage, Observation } from '../observation.ts';
import { listDifferingRangeStarts, unknownTermRange } from '../term-ranges.ts';
import { binarySearchFirst } from '../binary-search.ts';

/** The leader that has raised its commitIndex since the observation before, if its election was seen. */
function committer(
  { node, role, currentTerm = 0, commitIndex = 0 }: Observation,
  before: Observation | undefined,
  leaders: ObservedLeaders,
): ObservedLeader | undefined {
  if (role !== 'leader' || before?.role !== 'leader') return undefined;
  if (commitIndex <= (before.commitIndex ?? commitIndex)) return undefined;
  const leader = leaders.of(currentTerm);
  return leader?.node === node && leader.lastIndexAtElection !== undefined ? leader : undefined;
}

const sayCommits = ({ node, committed, term }: ObservedLeader) =>
  `${node} commits up to ${committed} in term ${term}`;

const storedByMajority: LogCheck = {
  property: commitNeedsMajority,
  watch:
    () =>
    (now, before, { leaders }) => {
      const leader = committer(now, before, leaders);
      const { configuration } = now;
      if (!leader || !configuration || leader.committed <= leader.unsureUpToIndex) return undefined;
      const { node, committed, stored } = leader;
      const storers = new Set([...stored].flatMap(([id, upTo]) => (upTo >= committed ? [id] : [])));
      // A leader may have counted just before it changed the configuration.
      const groups = [configuration, before?.configuration ?? configuration];
      if (groups.some((each) => isMajority(each, storers))) return undefined;
      const share = describeVoterCount(configuration, 'nodes', storers);
      const says = `${share} have told ${node} that they store the entry at ${committed}`;
      return [{ step: before?.line ?? now.line, says }, sayCommits(leader)];
    },
};

const ofOwnTerm: LogCheck = {
  property: commitNeedsOwnTerm,
  watch:
    () =>
    (now, before, { leaders }) => {
      const leader = committer(now, before, leaders);
      if (
        leader?.lastIndexAtElection === undefined ||
        leader.committed > leader.lastIndexAtElection
      ) {
        return undefined;
      }
      const begins = `the entries of term ${leader.term} begin after ${leader.lastIndexAtElection}`;
      return [{ step: leader.line, says: begins }, sayCommits(leader)];
    },
};

const followersLearn: LogCheck = {
  property: followersNeverCommitAhead,
  watch:
    () =>
    (now, before, { logs, leaders }) => {
      const { node, role, commitIndex = 0, event, message, currentTerm } = now;
      if (event === 'send' && message?.type === 'Heartbeat') {
        const leader = leaders.of(currentTerm ?? 0);
        const stored = leader?.stored.get(message.to) ?? 0;
        const isSure = message.leaderCommit > Math.max(stored, leader?.unsureUpToIndex ?? 0);
        if (leader?.lastIndexAtElection === undefined || leader.node !== node || !isSure) {
          return undefined;
        }
        return [
          `${node} knows that ${message.to} stores its log up to ${stored}`,
          `${node} tells ${message.to} to commit up to ${message.leaderCommit}`,
        ];
      }
      const known = before?.commitIndex;
      if (role === 'leader' || before?.role === 'leader' || known === undefined) return undefined;
      const cause = logs.lastReceivedBy(node);
      // A node that founds its cluster commits the first configuration without any message.
      if (commitIndex <= known || !cause) return undefined;
      const allowed = committedIn(cause.message);
      if (commitIndex <= allowed) return undefined;
      const learns = `${node} learns that its log is committed up to ${Math.max(known, allowed)}`;
      return [{ step: cause.line, says: learns }, `${node} commits up to ${commitIndex}`];
    },
};

/** Up to where a message lets a follower commit. */
function committedIn(message: LogMessage): number {
  if (message.type === 'AppendEntries') {
    return Math.min(message.leaderCommit, message.prevLogIndex + message.entries);
  }
  if (message.type === 'Heartbeat') return message.leaderCommit;
  return message.type === 'InstallSnapshot' ? message.lastIncludedIndex : 0;
}

const neverForgotten: LogCheck = {
  property: commitIndexNeverDecreases,
  watch: () => (now, before) => {
    const { node, commitIndex, lastIndex } = now;
    if (commitIndex === undefined) return undefined;
    const says = `${node} has commitIndex ${commitIndex}`;
    if (lastIndex !== undefined && commitIndex > lastIndex) {
      return [`the log of ${node} ends at ${lastIndex}`, says];
    }
    const was = before?.commitIndex ?? 0;
    if (!before || commitIndex >= was) return undefined;
    return [{ step: before.line, says: `${node} has commitIndex ${was}` }, says];
  },
};

/** What is wrong with the log of a leader, if an earlier one has committed an entry that it does not have. */
function lacks(leader: ObservedLeader, earlier: ObservedLeader): string | undefined {
  const { committed: index, lastIndexAtElection: old = Infinity, term } = earlier;
  if (leader.lastIndexAtElection === undefined) return undefined;
  const leads = `${leader.node} leads term ${leader.term}`;
  if (leader.lastIndexAtElection < index) {
    return `${leads} with a log that ends at ${leader.lastIndexAtElection}`;
  }
  const found = knownTermAt({ parts: leader.parts, lastIndex: leader.lastIndexAtElection }, index);
  if (index <= old || found === undefined || found === term) return undefined;
  return `${leads} with an entry of term ${found} at ${index}`;
}

/** Remembers whose commits the log of the last leader had, so that the next one is asked only about what has changed. */
class Commits {
  private readonly open = new Set<ObservedLeader>();
  /** In the order of their indexes. */
  private readonly found: { readonly index: number; readonly by: ObservedLeader }[] = [];
  private parts = unknownTermRange;

  note(leader: ObservedLeader): void {
    this.open.add(leader);
  }

  /** The leaders of earlier terms whose commits a new leader may lack. From now on, it is taken to have them. */
  toCheck({ term, lastIndexAtElection: after, parts }: ObservedLeader): ObservedLeader[] {
    if (after === undefined) return [];
    const changed = Math.min(after + 1, listDifferingRangeStarts(this.parts, parts)[0] ?? Infinity);
    this.parts = parts;
    const placeOf = (from: number) => binarySearchFirst(this.found, ({ index }) => index >= from);
    for (const { by } of this.found.splice(placeOf(changed))) this.open.add(by);
    const earlier = [...this.open]
      .filter((each) => each.term < term)
      .sort((a, b) => a.term - b.term);
    for (const by of earlier) {
      this.open.delete(by);
      this.found.splice(placeOf(by.committed + 1), 0, { index: by.committed, by });
    }
    return earlier;
  }
}

const complete: LogCheck = {
  property: leaderCompleteness,
  limitation: onlyTermsLimitation,
  watch() {
    const commits = new Commits();
    return (now, before, { leaders }) => {
      const { all } = leaders;
      const leader = leaders.of(now.currentTerm ?? 0);
      if (now.role !== 'leader' || leader?.node !== now.node) return undefined;
      commits.note(leader);
      for (const earlier of leader.line === now.line ? commits.toCheck(leader) : []) {
        const says = lacks(leader, earlier);
        if (says !== undefined) {
          return [{ step: earlier.committedLine, says: sayCommits(earlier) }, says];
        }
      }
      if (all.at(-1) === leader || !committer(now, before, leaders)) return undefined;
      for (const later of all.slice(binarySearchFirst(all, ({ term }) => term > leader.term))) {
        const says = lacks(later, leader);
        if (says !== undefined) return [{ step: later.line, says }, sayCommits(leader)];
      }
      return undefined;
    };
  },
};

/** The terms of committed entries; who knew of each of them first is in the record of its leader. */
const sameEntries: LogCheck = {
  property: stateMachineSafety,
  limitation: onlyTermsLimitation,
  watch:
    () =>
    (now, before, { leaders, logs }) => {
      const { node, commitIndex = 0, currentTerm = 0 } = now;
      const log = logs.of(node);
      if (!log || commitIndex <= (before?.commitIndex ?? commitIndex)) return undefined;
      const term = knownTermAt(log, commitIndex);
      const first = leaders.findCommitter(commitIndex, currentTerm);
      if (!first || term === undefined || first.term === term) return undefined;
      const says = (who: NodeId, of: number) =>
        `${who} commits an entry of term ${of} at ${commitIndex}`;
      return [{ step: first.committedLine, says: says(first.node, first.term) }, says(node, term)];
    },
};

export const commitChecks: readonly LogCheck[] = [
  sameEntries,
  complete,
  storedByMajority,
  ofOwnTerm,
  followersLearn,
  neverForgotten,
];
