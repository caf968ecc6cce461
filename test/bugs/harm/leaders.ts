// What comes of a leader that is wrong about the logs of its followers, or that commits too soon.

import type { Partitions } from '../../../chapters/06-partitions/partitions.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import { deliverNewest, exchangeNewest, five, three } from '../../../lib/chapter/attack-moves.ts';
import {
  commitNeedsMajority,
  commitNeedsOwnTerm,
  matchIndexIsReset,
  staleRepliesAreIgnored,
} from '../../../lib/checks/properties/leader.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { replacing } from '../../../lib/rules/node.ts';
import type { Rule } from '../../../lib/rules/rule.ts';
import type { Harm } from './harm.ts';
import { fromZoo, inChapter, leavingOut } from './harm.ts';
import { connect, elect, storedByMinority } from './steps.ts';

const keepingMatchIndex = (rule: Rule<Partitions>): Rule<Partitions> => ({
  ...rule,
  then(me, event, act) {
    const { matchIndex } = me;
    rule.then(me, event, act);
    me.matchIndex = { ...me.matchIndex, ...matchIndex };
  },
});

/** A leads term 1, and only B stores its two entries. B's acknowledgment is in flight. */
function storedByB(run: Run): void {
  elect(run, 'A', 'B', 'C');
  run.note('A appends x=1 after its no-op, and these two entries reach only B.');
  run.request('A', 'x=1');
  deliverNewest(run, 'AppendEntries', 'A', 'B');
}

/** C replaces the entries of A. Then A leads again, with two other entries. */
function leadsAgain(run: Run): void {
  elect(run, 'C', 'D', 'E');
  run.note("C's no-op replaces both of A's entries. B still has them.");
  deliverNewest(run, 'AppendEntries', 'C', 'A');
  elect(run, 'A', 'D', 'E');
}

/** A commits its second entry with D alone, and the other three elect C. */
function commitsWithD(run: Run): void {
  run.note("Only A and D store A's no-op, but A counts B, too, and commits it.", {
    A: { commitIndex: 2 },
  });
  exchangeNewest(run, 'AppendEntries', 'A', 'D');
  exchangeNewest(run, 'AppendEntries', 'A', 'D');
  connect(run, 'B', 'C', 'E');
  elect(run, 'C', 'B', 'E');
}

export const leaders: readonly Harm[] = [
  {
    property: matchIndexIsReset,
    mistake: 'A node that is elected again keeps the matchIndex from its earlier term.',
    ...inChapter(
      '06-partitions',
      replacing(
        chapter6.partitions,
        ...[chapter6.adoptNewerTerm, chapter6.becomeLeader].map(keepingMatchIndex),
      ),
    ),
    nodes: five,
    script(run) {
      storedByB(run);
      run.deliver('AppendEntriesReply', 'B', 'A');
      run.note(
        "A leads term 3, and still believes that B's log matches its own up to entry 2. That was true in term 1, but A has other entries now.",
        { A: { role: 'leader', currentTerm: 3 } },
      );
      leadsAgain(run);
      commitsWithD(run);
    },
    repair: {
      does: 'Each time a node becomes leader, set matchIndex to 0 and nextIndex to its last log index + 1 for every follower. Since it last led, any log may have changed, even its own.',
      here: 'A counts only itself and D. That is two of five, so it commits nothing.',
      paper: 'Raft paper, Figure 2, “Volatile state on leaders”',
      rules: ['become-leader'],
      alsoCheck: "that matchIndex starts at 0, not at the end of the leader's log",
    },
  },
  {
    property: staleRepliesAreIgnored,
    mistake: 'A leader counts an acknowledgment without looking at its term.',
    ...leavingOut('06-partitions', {
      rule: 'count-acknowledgment',
      condition: 'the reply is from the current term',
    }),
    nodes: five,
    script(run) {
      storedByB(run);
      leadsAgain(run);
      run.note(
        "B's acknowledgment from term 1 arrives. It is about two entries that A no longer has, but A counts it for the two that it has now.",
      );
      run.deliver('AppendEntriesReply', 'B', 'A');
      commitsWithD(run);
    },
    repair: {
      does: 'Use a reply to AppendEntries only if you still lead the term in which you sent the request. A stale reply is about a log that you may no longer have.',
      here: "A does not count B's reply from term 1. It counts only itself and D, so it commits nothing.",
      paper: 'Raft paper, §5.1, on stale terms. Figure 2 does not spell this out for replies',
      rules: ['count-acknowledgment'],
      alsoCheck:
        'rejections: one that answers a request from an earlier term can carry your current term',
    },
  },
  {
    property: commitNeedsMajority,
    ...fromZoo('one-follower-commits'),
    mistake: 'A leader commits an entry as soon as one follower stores it.',
    nodes: five,
    script(run) {
      run.note(
        'B acknowledges x=1, so A commits it and tells the client. But two of five nodes are no quorum.',
        { A: { commitIndex: 2 } },
      );
      storedByMinority(run);
    },
    repair: {
      does: 'Advance commitIndex to an entry of your own term only when more than half of all nodes store it. Count yourself, and each follower whose matchIndex is at least that index.',
      here: 'A does not commit x=1, which is on only two of five nodes, and the client is not told that it is done.',
      paper: 'Raft paper, §5.3; Figure 2, the last rule for “Leaders”',
      rules: ['advance-commit-index'],
      alsoCheck:
        'that you use matchIndex, not nextIndex or the number of replies, and that nodes that are down count toward the size of the cluster',
    },
  },
  {
    property: commitNeedsOwnTerm,
    ...fromZoo('old-term-committed-by-counting'),
    nodes: three,
    script(run) {
      connect(run, 'A', 'B');
      elect(run, 'A', 'B');
      connect(run, 'B', 'C');
      run.note('A appends x=1 and x=2, which reach nobody.');
      run.request('A', 'x=1');
      run.request('A', 'x=2');
      elect(run, 'C', 'B');
      run.note(
        'Only A stores the entries of term 1, and only C stores the no-op of term 2. Now C is cut off, and A can reach B again.',
      );
      connect(run, 'A', 'B');
      elect(run, 'A', 'B');
      exchangeNewest(run, 'AppendEntries', 'A', 'B');
      run.note(
        'A sends at most three entries per message, so B gets those of term 1 without the new no-op.',
      );
      run.note(
        'Now two of three nodes have x=1 and x=2, and A commits them, although no entry of its own term is on a quorum.',
        { A: { commitIndex: 3 } },
      );
      exchangeNewest(run, 'AppendEntries', 'A', 'B');
      connect(run, 'B', 'C');
      run.note(
        "When C asks for B's vote, its last entry is from term 2, and B's is from term 1. So C's log is more up to date.",
      );
      elect(run, 'C', 'B');
    },
    repair: {
      does: 'Count copies only for an entry whose term is currentTerm. Once that entry is committed, so are all entries before it.',
      here: 'A waits for its no-op of term 3 to reach a quorum, which never happens. C still wins, but x=1 and x=2 were never committed.',
      paper: 'Raft paper, §5.4.2 and Figure 8; Figure 2, the last rule for “Leaders”',
      rules: ['advance-commit-index'],
      alsoCheck:
        'that you test the term of the entry that you are about to commit, not that of your last entry',
    },
  },
];
