// Mistakes after which a cluster needs more nodes than the paper says, so that it stops when only enough of them are up.

import * as chapter11 from '../../chapters/11-membership/membership.ts';
import type { MembershipState } from '../../chapters/11-membership/state.ts';
import {
  isMajority,
  latestConfiguration,
  majorityIndex,
  mayAnswer,
  mayLead,
} from '../../chapters/11-membership/state.ts';
import type { Configuration } from '../../lib/node/log.ts';
import type { Bug } from './bug.ts';
import { inChapter11 } from './in-chapter.ts';

type Me = Readonly<MembershipState>;

/** A leader needs the votes of a majority of these groups, too. */
const electedBy = (groups: (me: Me) => Configuration) =>
  inChapter11(chapter11.becomeLeader, {
    when: {
      'has votes from a majority': (me) =>
        isMajority([...me.configuration, ...groups(me)], me.votesGranted),
    },
  });

/** An entry has to be stored by a majority of these groups, too. */
function committedBy(groups: (me: Me) => Configuration) {
  const stored = (me: Me) =>
    majorityIndex({ ...me, configuration: [...me.configuration, ...groups(me)] });
  return inChapter11(chapter11.advanceCommitIndex, {
    when: {
      'a majority has stored an uncommitted entry from the current term': (me) =>
        stored(me) > me.commitIndex && me.log.termAt(stored(me)) === me.currentTerm,
    },
    then(me) {
      me.commitIndex = stored(me);
    },
  });
}

const union = (me: Me) => [[...new Set(me.configuration.flat())]];

/** While the configuration is joint: each voter of one group, as a group of its own. */
const allOf = (place: number) => (me: Me) =>
  me.configuration.length > 1 ? (me.configuration[place] ?? []).map((voter) => [voter]) : [];

const lastCommitted = (me: Me) => latestConfiguration(me, me.commitIndex).configuration;
const committedJoint = (me: Me) => (lastCommitted(me).length > 1 ? lastCommitted(me) : []);

export const tooMany: readonly Bug[] = [
  {
    name: 'elected-by-the-union',
    wrong: 'In a joint configuration, an election also takes a majority of all voters together.',
    origin: '§6, thesis §4.3',
    ...electedBy(union),
  },
  {
    name: 'commits-by-the-union',
    wrong: 'In a joint configuration, a commit also takes a majority of all voters together.',
    origin: '§6, thesis §4.3',
    ...committedBy(union),
  },
  {
    name: 'commits-by-all-new-voters',
    wrong: 'In a joint configuration, a commit takes every one of the new voters.',
    origin: '§6, thesis §4.3',
    ...committedBy(allOf(1)),
  },
  {
    name: 'elected-by-all-old-voters',
    wrong: 'In a joint configuration, an election takes every one of the old voters.',
    origin: '§6, thesis §4.3',
    ...electedBy(allOf(0)),
  },
  {
    name: 'elected-by-the-former-voters-too',
    wrong:
      'Until a configuration is committed, an election also takes a majority of the one before.',
    origin: '§6, thesis §4.1',
    ...electedBy(lastCommitted),
  },
  {
    name: 'old-voters-commit-their-removal',
    wrong: 'The entry that ends a joint configuration also takes a majority of the old voters.',
    origin: '§6, Fig. 11',
    ...committedBy(committedJoint),
  },
  {
    name: 'old-voters-elect-after-their-removal',
    wrong: 'Until the end of a joint configuration is committed, an election takes both groups.',
    origin: '§6, Fig. 11',
    ...electedBy(committedJoint),
  },
  {
    name: 'learners-raise-the-majority',
    wrong: 'Nodes that are still catching up count toward the size of a majority.',
    origin: 'thesis §4.2.1',
    ...committedBy((me) => (me.change ? [[...new Set([me.id, ...me.peers])]] : [])),
  },
  {
    name: 'removed-nodes-raise-the-majority',
    wrong: 'A read also takes replies from a majority of all nodes that have replied in this term.',
    origin: 'thesis §4.1, §6.4',
    ...inChapter11(chapter11.answerReads, {
      when: {
        'a majority has replied since the oldest read arrived': (me) =>
          mayAnswer({
            ...me,
            configuration: [...me.configuration, [me.id, ...Object.keys(me.roundAnswered)]],
          }),
      },
    }),
  },
  {
    name: 'no-commands-while-catching-up',
    wrong: 'A leader takes no commands until the new nodes have caught up, even if they are down.',
    origin: 'thesis §4.2.1',
    ...inChapter11(chapter11.appendCommand, {
      when: { 'no change waits': (me) => me.change === null },
    }),
  },
  {
    name: 'joint-until-all-have-it',
    wrong: 'A leader leaves a joint configuration only when every new voter stores it.',
    origin: '§6, thesis §4.3',
    ...inChapter11(chapter11.leaveJoint, {
      when: {
        'every new voter stores it': (me) =>
          (me.configuration[1] ?? []).every(
            (voter) =>
              voter === me.id || (me.matchIndex[voter] ?? 0) >= latestConfiguration(me).index,
          ),
      },
    }),
  },
  {
    name: 'stands-only-if-in-both-groups',
    wrong: 'In a joint configuration, only a voter of both groups starts an election.',
    origin: '§6: any server from either configuration may serve as leader',
    ...inChapter11(chapter11.startPreVote, {
      when: {
        'is a voter, or its removal may not be committed yet': (me) =>
          me.configuration.length > 1
            ? me.configuration.every((group) => group.includes(me.id))
            : mayLead(me),
      },
    }),
  },
  {
    name: 'new-votes-do-not-count',
    wrong: 'In a joint configuration, a candidate counts only the votes of old voters.',
    origin: '§6, thesis §4.3',
    ...inChapter11(chapter11.becomeLeader, {
      when: {
        'has votes from a majority': ({ configuration, votesGranted }) =>
          isMajority(
            configuration,
            votesGranted.filter((voter) => configuration[0]?.includes(voter)),
          ),
      },
    }),
  },
];
