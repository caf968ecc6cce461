// Checks the safety properties of Figure 3 that concern the log, against everything that was ever
// stored, committed, or applied. They look only at what a step changed, so the cost of a typical
// step doesn't grow with the log. With `claimsAgree`, each step `shows` claims such as "the command
// applied at 3 is x=1". Two claims contradict each other if they have the same `about` and a
// different `is`, unless `contradicted` decides otherwise. See ../property.ts. `before` is the same
// node's previous step. With `everyStep`, `breaks` returns two sentences that contradict each
// other, or undefined if all is well.

import { configurationOf } from '../../node-readers/fields.ts';
import { Log, logOf } from '../../node/log.ts';
import type { Entry } from '../../node/log.ts';
import type { Claim, NodeStep } from '../property.ts';
import { claimsAgree, everyStep } from '../property.ts';
import { commitsAsLeader, isLeaderInSameTerm } from '../steps.ts';

const formatEntry = ({ term, command }: Pick<Entry, 'term' | 'command'>) =>
  `${command} (term ${term})`;

/**
 * Invariant: a leader never truncates its log (Fig. 3). Compaction aside, each step must keep the
 * old log as a prefix.
 */
export const leaderAppendOnly = everyStep({
  name: 'Leader Append-Only',
  paper: '§5.3, Fig. 3',
  says: 'A leader never overwrites or deletes entries in its log; it only appends.',
  breaks({ node, state }, before) {
    const { role, currentTerm: term = 0 } = state;
    if (role !== 'leader' || !before || !isLeaderInSameTerm(before.state, state)) return undefined;
    if (before.state.log === state.log) return undefined;

    const oldLog = logOf(before.state);
    const index = oldLog.firstDifference(logOf(state));
    const deletedEntry = oldLog.entryAt(index);
    if (!deletedEntry) return undefined;

    const stores = `${node} leads term ${term} and stores ${formatEntry(deletedEntry)} at index ${index}`;
    return [
      { step: before.step, says: stores },
      `${node} still leads term ${term} and has changed its log at index ${index}`,
    ];
  },
});

/** Invariant: an index and a term identify an entry and all entries before it (Fig. 3). */
export const logMatching = claimsAgree({
  name: 'Log Matching',
  paper: '§5.3, Fig. 3',
  says: 'If two logs have an entry with the same index and term, the logs are identical up through that index.',
  // It suffices that an index and a term determine the command and the previous entry's term. The
  // rest follows by induction.
  shows({ node, state }, before) {
    const log = logOf(state);
    const oldLog = before ? logOf(before.state) : Log.empty;
    if (oldLog === log) return [];

    const first = Math.max(oldLog.firstDifference(log), log.lastIncludedIndex + 1);
    return log.entriesFrom(first).map((entry, offset) => {
      const index = first + offset;
      const after = `after an entry from term ${log.termAt(index - 1) ?? 0}`;
      return {
        about: `entry ${index} of term ${entry.term}`,
        is: `${entry.command}, ${after}`,
        says: `${node} stores ${formatEntry(entry)} at index ${index}, ${after}`,
      };
    });
  },
});

/**
 * A claim about the leader of a term: its log when it was elected, or the last entry that it has
 * committed.
 */
interface LeaderClaim extends Claim {
  readonly term: number;
  /** Its log when it was elected, as the terms of the entries after `lastIncludedIndex`. */
  readonly logAtElection?: {
    readonly lastIncludedIndex: number;
    readonly terms: readonly number[];
  };
  /** The last configuration in its log, which says whose votes it needed. */
  readonly configEntry?: { readonly index: number; readonly entry: Entry } | undefined;
  /** The entry at its commitIndex. */
  readonly lastCommit?: { readonly index: number; readonly entryTerm: number };
}

/**
 * Invariant: a leader has every entry that was committed in an earlier term (Fig. 3). By Leader
 * Append-Only, it suffices to look at its log when it is elected. By Log Matching, it suffices to
 * look for the last entry that each earlier leader committed.
 */
export const leaderCompleteness = claimsAgree<LeaderClaim>({
  name: 'Leader Completeness',
  paper: '§5.4, Fig. 3',
  says: 'If an entry is committed in a term, the leaders of all later terms have that entry in their logs.',
  shows(now, before) {
    const { node, state, restarted } = now;
    const { currentTerm: term = 0, commitIndex: index = 0 } = state;
    // Only a leader makes claims, because a follower just learns of commits.
    if (!commitsAsLeader(now, before)) return [];

    const log = logOf(state);
    const claims: LeaderClaim[] = [];
    if (!isLeaderInSameTerm(before?.state, state)) claims.push(buildElectionClaim(node, term, log));

    const entryTerm = log.termAt(index);
    const oldCommitIndex = restarted ? 0 : (before?.state.commitIndex ?? 0);
    if (index > oldCommitIndex && entryTerm !== undefined) {
      const entry = formatEntry(log.entryAt(index) ?? { command: 'an entry', term: entryTerm });
      const says = `${node} leads term ${term} and commits ${entry} at index ${index}`;
      const lastCommit = { index, entryTerm };
      claims.push({ about: `commit of term ${term}`, is: `${index}`, says, term, lastCommit });
    }
    return claims;
  },
  contradicted(known, claim) {
    const knownClaim = known.find(
      (each) => lacksCommittedEntry(claim, each) || lacksCommittedEntry(each, claim),
    );
    if (!knownClaim) return undefined;

    // One of the two claims is the election, and the other is the commit. Either may be the new
    // one. The report shows the known claim (`by`) first, and then the sentence `later`.
    if (claim.logAtElection) {
      const configuration = describeConflictingConfiguration(claim, knownClaim);
      const later = `${claim.says} without the entry at index ${knownClaim.lastCommit?.index}${configuration}`;
      return { by: knownClaim, later };
    }
    const later = `${claim.says}, which the leader of term ${knownClaim.term} lacked when it was elected`;
    return { by: knownClaim, later };
  },
});

function buildElectionClaim(leader: string, term: number, log: Log): LeaderClaim {
  const { lastIncludedIndex } = log;
  // These are the entries that the log still has, so the first is at lastIncludedIndex + 1.
  const entries = log.entriesFrom(1);
  const terms = entries.map((entry) => entry.term);
  const configPosition = entries.findLastIndex(configurationOf);
  const entry = entries[configPosition];

  return {
    about: `log of the leader of term ${term}`,
    is: terms.join(' '),
    says: `${leader} leads term ${term}`,
    term,
    logAtElection: { lastIncludedIndex, terms },
    configEntry: entry && { index: lastIncludedIndex + configPosition + 1, entry },
  };
}

/**
 * Describes a configuration that the leader has at or after the missing entry. It may have won by
 * counting those voters.
 */
const describeConflictingConfiguration = (
  { configEntry }: LeaderClaim,
  { lastCommit }: LeaderClaim,
): string =>
  configEntry && lastCommit && configEntry.index >= lastCommit.index
    ? `, and has ${formatEntry(configEntry.entry)} at index ${configEntry.index}`
    : '';

/** True when a leader was elected without an entry that was committed in an earlier term. */
function lacksCommittedEntry(election: LeaderClaim, commit: LeaderClaim): boolean {
  const { logAtElection } = election;
  const { lastCommit } = commit;
  if (!logAtElection || !lastCommit) return false;
  if (commit.term >= election.term) return false;

  // An entry that the leader's snapshot covers can't be compared.
  if (lastCommit.index <= logAtElection.lastIncludedIndex) return false;

  const position = lastCommit.index - logAtElection.lastIncludedIndex - 1;
  return logAtElection.terms[position] !== lastCommit.entryTerm;
}

/**
 * Describes a node that has applied a snapshot although its log ends before it. Undefined for any
 * other node.
 */
export function describeLogBehindSnapshot({
  node,
  state,
  event,
  restarted,
}: NodeStep): string | undefined {
  const { lastApplied = 0, snapshot } = state;
  const { lastIndex } = logOf(state);
  const snapshotIndex = snapshot?.lastIncludedIndex ?? 0;
  const lastAppliedOfSnapshot = Math.min(lastApplied, snapshotIndex);
  if (lastAppliedOfSnapshot <= lastIndex) return undefined;

  let verb = 'has';
  if (restarted) verb = 'restarts with';
  else if (event?.type === 'InstallSnapshot') verb = 'installs';
  return `${node} ${verb} a snapshot up to index ${snapshotIndex}, but its log ends at index ${lastIndex}`;
}

/**
 * Invariant: all nodes apply the same entry at an index (Fig. 3). The first to apply it fixes its
 * command and term for the run.
 */
export const stateMachineSafety = claimsAgree({
  name: 'State Machine Safety',
  paper: '§5.4.3, Fig. 3',
  says: 'No two nodes ever apply different entries at the same index.',
  shows(now, before) {
    const { lastApplied = 0 } = now.state;
    const claims: Claim[] = [];
    for (let index = (before?.state.lastApplied ?? 0) + 1; index <= lastApplied; index++) {
      addClaimsForAppliedIndex(claims, now, index);
    }
    return claims;
  },
});

function addClaimsForAppliedIndex(claims: Claim[], now: NodeStep, index: number): void {
  const { node, state, effects } = now;
  const log = logOf(state);
  const effect = effects?.find((each) => each.type === 'apply' && each.index === index);
  const mayLoadSnapshot = now.restarted || now.event?.type === 'InstallSnapshot';
  const verb = mayLoadSnapshot && !effect ? 'loads a state that includes' : 'applies';

  if (index > log.lastIndex) {
    // Applying an entry that the log lacks is always a violation, so we make two claims that
    // contradict each other.
    const about = `missing entry of ${node}`;
    const says =
      describeLogBehindSnapshot(now) ??
      `${node} ${verb} index ${index}, but its log ends at index ${log.lastIndex}`;
    claims.push({ about, is: 'none', says }, { about, is: 'some', says });
    return;
  }

  // If the entry was compacted in the step that applied it, the effect still has its command. An
  // entry that arrived in a snapshot was applied on another node, so its command is not known here.
  const loggedCommand = log.entryAt(index)?.command;
  const appliedCommand = effect?.type === 'apply' ? effect.command : undefined;
  const command = loggedCommand ?? appliedCommand;
  if (command === undefined) return;

  const term = log.termAt(index);
  const termSuffix = term === undefined ? '' : ` (term ${term})`;
  const says = `${node} ${verb} ${command || 'an empty command'}${termSuffix} at index ${index}`;

  // Claim nothing about an empty command. A node may apply any text for it, and after compaction we
  // see only that text.
  if (loggedCommand !== '') {
    claims.push({ about: `command applied at ${index}`, is: command, says });
  }
  if (term !== undefined) {
    claims.push({ about: `term of the entry applied at ${index}`, is: `${term}`, says });
  }
}

/**
 * Invariant: commitIndex stays within the log, and increases monotonically (Fig. 2). It is
 * volatile, so a restart may reset it.
 */
export const commitIndexNeverDecreases = everyStep({
  name: 'commitIndex never decreases',
  paper: '§5.3, Fig. 2 commitIndex',
  says: 'A running node never lowers its commitIndex, and its commitIndex is never beyond the end of its log.',
  breaks({ node, state, restarted }, before) {
    const { commitIndex = 0 } = state;
    const { lastIndex } = logOf(state);
    const says = `${node} has commitIndex ${commitIndex}`;
    if (commitIndex > lastIndex) return [`${node}'s log ends at index ${lastIndex}`, says];

    const oldCommitIndex = before?.state.commitIndex ?? 0;
    if (!before || restarted || commitIndex >= oldCommitIndex) return undefined;
    return [{ step: before.step, says: `${node} has commitIndex ${oldCommitIndex}` }, says];
  },
});
