// What comes of mistakes about who the voters are: two majorities that have no node in common.

import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { exchangeNewest, five, four, three } from '../../../lib/chapter/attack-moves.ts';
import {
  changesOverlap,
  configurationIsLatest,
  commitNeedsJointQuorum,
  oneChangeAtATime,
  snapshotHoldsMembers,
} from '../../../lib/checks/properties/membership.ts';
import type { Harm } from './harm.ts';
import { fromLesson, fromZoo } from './harm.ts';
import { beat, connect, elect, lead, leadApart, replicate } from './steps.ts';

const chapter = '11-membership';

export const members: readonly Harm[] = [
  {
    property: configurationIsLatest,
    ...fromZoo('no-way-back'),
    mistake: 'A node keeps using a configuration after that entry is deleted from its log.',
    nodes: four,
    script(run) {
      lead(run, 'A', 'B', 'C', 'D');
      connect(run, 'A');
      run.note(
        'A is asked to remove D. It appends that configuration and uses it, but no other node gets it.',
      );
      run.change('A', 'A', 'B', 'C');
      lead(run, 'B', 'C', 'D');
      run.heal();
      run.note(
        "B's no-op replaces that configuration in A's log, so D is a voter again. But A still thinks that the voters are A, B, and C.",
        { A: { role: 'follower' } },
      );

      beat(run, 'B', 'A');
      connect(run, 'B', 'D');
      run.note('B removes C. The new voters are A, B, and D.');
      run.change('B', 'A', 'B', 'D');
      beat(run, 'B', 'D');
      run.note('A should need three of four votes, but thinks that two of three are enough.');
      elect(run, 'A', 'C');
    },
    repair: {
      does: 'Always use the latest configuration in your log, committed or not. If that entry is deleted, go back to the one before it, which may be in your snapshot.',
      here: 'A counts four voters again. With only C on its side, it has two of four, and is not elected.',
      paper: 'Raft paper, §6; dissertation, §4.1',
      rules: ['use-configuration'],
      alsoCheck:
        'that a configuration takes effect when it is appended, not when it is committed, and that you look it up again after a restart and after you install a snapshot',
    },
  },
  {
    property: oneChangeAtATime,
    mistake: 'A new leader changes the voters before it has committed an entry of its own term.',
    ...fromLesson(chapter, 'no-own-entry-first'),
    repair: {
      does: 'As a new leader, commit an entry of your own term, such as the no-op, before you add or remove a voter. After that, no node can win with an uncommitted configuration from an earlier term that you lack.',
      here: 'B refuses to remove A, because it has not committed its no-op, and cannot with C alone. A still wins, but B has committed nothing that A lacks.',
      paper:
        "Ongaro's dissertation, §4.1, as Ongaro corrected it on the raft-dev mailing list in 2015",
      rules: ['begin-change'],
      alsoCheck:
        'that you start no change while the latest configuration in your log is uncommitted',
    },
  },
  {
    property: changesOverlap,
    mistake: 'A leader adds several voters in one step, without a joint configuration.',
    ...fromLesson(chapter, 'changed-at-once'),
    repair: {
      does: 'Add or remove one voter at a time, or else go through a joint configuration. While that is in force, elections and commits need a majority of the old voters and a majority of the new voters.',
      here: 'A appends a joint configuration, and cannot commit it without B or C. So B lacks no committed entry when it wins.',
      paper: 'Raft paper, §6 and Figures 10 and 11; dissertation, §4.1 and §4.3',
      rules: ['enter-joint', 'change-one'],
      alsoCheck:
        'that you treat replacing a voter as two changes, and leave a joint configuration only after it is committed',
    },
  },
  {
    property: commitNeedsJointQuorum,
    ...fromZoo('strangers-count'),
    mistake: 'A leader counts a new node toward a quorum while that node is still catching up.',
    nodes: four,
    start: foundedBy(three, four),
    script(run) {
      lead(run, 'A', 'B', 'C');
      connect(run, 'A', 'D');
      run.request('A', 'x=1');
      run.note(
        'A appends x=1, and is asked to add D. Until D has caught up, the only group of voters is A, B, and C.',
      );
      run.note(
        'D acknowledges x=1, and A commits it, although no other voter has it. Only then does A make D a voter.',
        {
          A: { commitIndex: 2 },
        },
      );

      run.change('A', ...four);
      exchangeNewest(run, 'AppendEntries', 'A', 'D');
      exchangeNewest(run, 'AppendEntries', 'A', 'D');
      run.note('B and C are a quorum of the voters that they know, and neither stores x=1.');
      elect(run, 'B', 'C');
    },
    repair: {
      does: 'To commit, count only the voters of your latest configuration. A node that is catching up gets entries, but its copies do not count until it is a voter.',
      here: 'A makes D a voter, but does not commit x=1, which is on only two of the four voters.',
      paper: 'Raft paper, §6; dissertation, §4.2.1',
      rules: ['advance-commit-index'],
      alsoCheck:
        'that a joint configuration needs a majority of each group, and that a leader that is removing itself does not count its own copy toward the new group',
    },
  },
  {
    property: snapshotHoldsMembers,
    ...fromZoo('installed-without-its-members'),
    mistake: 'A node that installs a snapshot keeps the voters that it knew before.',
    nodes: five,
    start: foundedBy(three, five),
    script(run) {
      leadApart(run, 'A', 'B');
      connect(run, 'A', 'B', 'D', 'E');
      run.note('A adds D and E, commits x=1, and takes a snapshot. C misses all of that.');
      run.prologue(() => {
        run.change('A', ...five);
        for (const node of ['D', 'D', 'E', 'E', 'B', 'D', 'B', 'D'])
          exchangeNewest(run, 'AppendEntries', 'A', node);
        replicate(run, 'A', 'x=1', 'B', 'D', 'E');
      });
      connect(run, 'A', 'C');
      run.timeout('A', 'heartbeat');
      run.note(
        "C installs A's snapshot, which says that there are five voters. But C keeps its old list: A, B, and C.",
      );
      run.deliver('InstallSnapshot', 'A', 'C');
      connect(run, 'A', 'D', 'E');
      replicate(run, 'A', 'x=2', 'D', 'E');
      run.note('C should need three of five votes, but thinks that two of three are enough.');
      elect(run, 'C', 'B');
    },
    repair: {
      does: 'Store in each snapshot the latest configuration as of its last index, and send it along. When you install a snapshot, use that configuration, unless the log that you keep has a later one.',
      here: 'C learns that there are five voters. With only B on its side, it has two of five, and is not elected.',
      paper: 'Raft paper, §7; dissertation, §5.1 and Figure 5.3',
      rules: ['install-snapshot', 'use-configuration'],
      alsoCheck:
        'that a snapshot does not get a configuration from after its last index, which may still be deleted',
    },
  },
];
