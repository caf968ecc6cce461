// Every check (a property by which a node is graded) needs a faulty node that fails it. This file
// has one for each check that neither a run in test/bugs/harm nor a stored result of the zoo (the
// nodes in test/bugs) covers. every-check.test.ts plays them.

import { cancelReads } from '../../../chapters/09-clients/clients.ts';
import type { Bug } from '../../bugs/bug.ts';
import { bugs } from '../../bugs/bugs.ts';
import { inChapter9 } from '../../bugs/in-chapter.ts';
import { figure2With } from '../../bugs/plain.ts';
import { variants } from '../../bugs/variants/variants.ts';
import { chapterNamed } from '../../support.ts';

/** A node, and the assignment whose runs it is played in. */
type FaultyNode = Pick<Bug, 'chapter' | 'node'>;

/** A node of the zoo. Its entry there says what it does differently. */
const fromZoo = (name: string): FaultyNode =>
  [...bugs, ...variants].find((each) => each.name === name)!;

/** test/plain/figure-2.ts with one piece of text replaced. In `instead`, `$&` is the old text. */
const editedFigure2 = (old: string, instead: string): FaultyNode => ({
  chapter: 'figure-2',
  node: figure2With([old, instead]),
});

/** A chapter's node without one of its rules, or without one condition of that rule. */
const without = (chapter: string, rule: string, condition?: string): FaultyNode => ({
  chapter,
  node: chapterNamed(chapter).node.without(rule, condition),
});

/**
 * By the name of the check: one of the grader's runs, as the name of its script and its seed, and
 * the node that fails the check in that run.
 */
export const failingNodes: Readonly<Record<string, readonly [run: string, FaultyNode]>> = {
  // A new leader only starts its heartbeat timer, instead of sending heartbeats at once.
  'A new leader speaks up': [
    'replicates 0',
    editedFigure2(
      '  sendHeartbeats(node, out);\n}',
      "out.push({ type: 'restartTimer', timer: 'heartbeat' }); }",
    ),
  ],
  // A leader steps down on any rejection in its term.
  'A leader survives a late rejection': [
    'late-heartbeats 0',
    editedFigure2('const known =', "if (!success) node.role = 'follower'; $&"),
  ],
  // Every reply carries term 0 instead of the sender's term.
  'A reply tells the current term': [
    'replicates 0',
    editedFigure2(
      'to, term: node.currentTerm }',
      "to, term: body.type.endsWith('Reply') ? 0 : node.currentTerm }",
    ),
  ],
  // A node follows the sender of any AppendEntries, without comparing terms.
  'A leader of an older term changes nothing': [
    'recovery 0',
    editedFigure2('if (term === node.currentTerm) {', '{'),
  ],
  'A node in an older term is told the newer one': [
    'old-leader 0',
    without('02-terms', 'refuse-stale-leader'),
  ],
  // A voter ignores whether it has already voted.
  'One vote per term': ['recovery 0', editedFigure2('&& isFree', '')],
  // A candidate sets votedFor to null instead of its own ID.
  'A candidate votes for itself': [
    'replicates 0',
    editedFigure2('node.currentTerm + 1, node.id', 'node.currentTerm + 1, null'),
  ],
  // A voter ignores the candidate's term.
  'A candidate of an older term gets no vote': [
    'recovery 0',
    editedFigure2('term === node.currentTerm && isFree', 'isFree'),
  ],
  // A voter ignores whether the candidate's log is up to date.
  'Leader Completeness': ['recovery 1', editedFigure2('&& isUpToDate', '')],
  // A candidate sends heartbeats as it starts its election.
  'Only a leader sends entries': [
    'replicates 0',
    editedFigure2('const last =', 'sendHeartbeats(node, out); $&'),
  ],
  // A leader answers each successful reply with another request.
  'A leader does not repeat itself forever': [
    'replicates 0',
    editedFigure2('[from]: match + 1 };', '$& sendEntries(node, out, from);'),
  ],
  // A leader reports success as soon as it has appended the command.
  'A command is applied before it is answered': [
    'replicates 0',
    editedFigure2(
      '[{ term: node.currentTerm, command }]);',
      "$& out.push({ type: 'answer', command, applied: true, leaderId: node.id });",
    ),
  ],
  // After a success, nextIndex becomes matchIndex instead of matchIndex + 1.
  'nextIndex is after matchIndex': [
    'replicates 0',
    editedFigure2('[from]: match + 1', '[from]: Math.max(1, match)'),
  ],
  // Every node restarts its election timer when it adopts a newer term.
  'A newer term alone does not reset the election timer': [
    'power-failure 0',
    editedFigure2(
      'setTermAndVote(node, out, term, null);',
      "$& out.push({ type: 'restartTimer', timer: 'election' });",
    ),
  ],
  // Every node answers each command that it applies, not only that term's leader.
  'A node answers only its own clients': [
    'replicates 0',
    editedFigure2("node.role === 'leader' && term === node.currentTerm", 'true'),
  ],
  // The count of nodes leaves out the leader, so half of an even cluster can commit.
  'A commit needs more than half': [
    'steady-leader 1',
    editedFigure2('isMajority(node, copies)', '2 * copies > node.peers.length'),
  ],
  'A contact timer ends the refusal of pre-votes': ['quiet-return 0', fromZoo('no-contact-timer')],
  'A term is written before it is sent': ['power-failure 0', fromZoo('newer-term-not-written')],
  'A node restarts as a follower': ['power-failure 0', fromZoo('starts-as-leader')],
  'A candidate writes its own vote': ['power-failure 0', fromZoo('own-vote-not-written')],
  // Chapter 9's rule cancel-reads answers the waiting reads. This one only forgets them.
  'A former leader turns away its reads': [
    'reads-at-old-leader 1',
    inChapter9(cancelReads, {
      then(me) {
        Object.assign(me, { waitingReads: [], round: 0, roundAnswered: {} });
      },
    }),
  ],
  'A snapshot is applied': ['left-behind 0', fromZoo('installed-and-not-committed')],
  'A successor is a voter': ['constant-changes 1', fromZoo('handed-over-to-a-stranger')],
  'A pre-vote from an older term is refused': [
    'recovery 0',
    without('07-prevote', 'grant-pre-vote', "the candidate's next term is newer than mine"),
  ],
  'Replies do not multiply chunks': [
    'left-behind 0',
    without('10-snapshots', 'send-more', 'it does not ask for the same chunk again'),
  ],
  'A transfer keeps its deadline': [
    'found-by-search 0',
    without('11-membership', 'transfer-leadership', 'leadership is not being transferred'),
  ],
  'One step finishes apply-committed': ['recovery 0', fromZoo('applies-one-entry-per-event')],
  'One step finishes advance-commit-index': ['recovery 0', fromZoo('commits-one-entry-per-event')],
  'One step finishes answer-reads': ['steady-leader 0', fromZoo('answers-one-read-per-event')],
  'A leader writes before it sends': ['power-failure 0', fromZoo('leader-writes-in-parallel')],
  // Chapter 11's node is correct, but writes first, so it fails this check of chapter 13.
  'A leader sends before it writes': [
    'batched-writes 0',
    { chapter: '13-database', node: chapterNamed('11-membership').node },
  ],
  'A new term is written without the old vote': [
    'storms-with-restarts 1',
    fromZoo('old-vote-stays-on-disk'),
  ],
  'Discarded entries leave the disk': ['short-logs 0', fromZoo('discarded-entries-stay-on-disk')],
  'Members stay during a transfer': [
    'found-by-search 0',
    without('11-membership', 'enter-joint', 'leadership is not being transferred'),
  ],
};
