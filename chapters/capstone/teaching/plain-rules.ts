// When the grader explains a failure, it quotes one of the reference rules. The chapters' rules
// have ideas beyond Figure 2, which the capstone (Raft from a blank file) does not ask for. So this
// file rewords them for each of its stages, or milestones. `says` is a rule's description, and
// `paper` its citation. These rules are only quoted, and never run.
//
// `refine` copies a rule with some fields changed, and `replacing` swaps such copies into a node.
// After `repair`, each milestone's node builds on the previous one.

import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { voting } from '../../03-voting/voting.ts';
import * as chapter4 from '../../04-replication/replication.ts';
import type { ConflictBackoff } from '../../05-conflict-backoff/conflict-backoff.ts';
import * as chapter5 from '../../05-conflict-backoff/conflict-backoff.ts';

const { refine } = rulesFor<ConflictBackoff>();

const majorityCommits = 'The leader commits an entry once a majority has stored it.';

const replicate = chapter4.replication
  .edited('advance-commit-index', (rule) => ({ ...rule, says: majorityCommits }))
  .edited('refuse-conflict', (rule) => ({
    ...rule,
    paper: '§5.3',
    says: 'Do not acknowledge entries while the log has different entries at their indexes.',
  }));

const repair = replacing(
  chapter5.conflictBackoff.without('skip-old-acknowledgment'),
  refine(chapter5.checkConsistency, { says: chapter4.checkConsistency.says }),
  refine(chapter5.jumpBack, {
    paper: '§5.3, Fig. 2 Leaders 3',
    says: 'When a follower rejects entries, the leader lowers nextIndex and tries again.',
  }),
  refine(chapter4.advanceCommitIndex, { says: majorityCommits }),
);

const commitSafely = replacing(
  repair,
  refine(chapter4.advanceCommitIndex, {
    paper: '§5.3, §5.4.2, Fig. 2 Leaders 4',
    says: 'Once a majority has stored an entry from the current term, the leader commits it and all entries before it.',
  }),
);

const restart = replacing(
  commitSafely,
  refine(chapter4.adoptNewerTerm, {
    paper: '§5.1, Fig. 2 All Servers 2, Persistent state',
    says: 'A node that sees a newer term adopts it, writes it to disk, becomes a follower, and may vote again.',
  }),
  refine(chapter4.startElection, {
    paper: '§5.2, Fig. 2 Candidates 1, Persistent state',
    says: 'A node whose election timer runs out starts a new term, votes for itself, and writes both to disk.',
  }),
  refine(chapter4.grantVote, {
    paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Persistent state',
    says: 'Vote for the first candidate whose log is up to date, and write the vote to disk before you reply.',
  }),
  refine(chapter4.appendCommand, {
    paper: '§5.3, Fig. 2 Leaders 2, Persistent state',
    says: 'The leader appends a command to its log, writes it to disk, and sends it. Other nodes tell clients who leads.',
  }),
  refine(chapter5.truncateConflict, {
    paper: '§5.3, Fig. 2 AppendEntries 3, Persistent state',
    says: 'Delete any entry that conflicts with a new one, and everything after it, on disk as well.',
  }),
  refine(chapter4.appendEntries, {
    paper: '§5.3, Fig. 2 AppendEntries 4, Persistent state',
    says: 'Append the entries that are not in the log yet, and write them to disk. Delete nothing.',
  }),
);

/** The rules to quote, by milestone. */
export const plainRules = {
  elect: voting.rules,
  // A student who has worked ahead can already get these two rules of the next milestone wrong.
  replicate: [
    ...replicate.rules,
    ...repair.rules.filter(({ name }) => ['truncate-conflict', 'jump-back'].includes(name)),
  ],
  repair: repair.rules,
  commitSafely: commitSafely.rules,
  restart: restart.rules,
};
