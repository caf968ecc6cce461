// Mistakes in nodes that lack an optional field, or have one of their own. That must not switch a check off.

import * as chapter11 from '../../chapters/11-membership/membership.ts';
import type { MembershipState } from '../../chapters/11-membership/state.ts';
import { withHiddenFields, withNames } from '../plain/family/names.ts';
import type { Bug } from './bug.ts';
import { inChapter11 } from './in-chapter.ts';
import { figure2With } from './plain.ts';

const onlyLeaderDisregards = inChapter11(chapter11.disregardCandidate, {
  when: { 'leads or hears from a leader': (me) => me.role === 'leader' },
});

/** The highest index that at least half of each group stores. */
const storedByHalf = ({ id, log, configuration, matchIndex }: Readonly<MembershipState>) =>
  Math.min(
    ...configuration.map((voters) => {
      const indexes = voters.map((voter) =>
        voter === id ? log.lastIndex : (matchIndex[voter] ?? 0),
      );
      return indexes.sort((a, b) => a - b)[Math.floor(voters.length / 2)]!;
    }),
  );

const halfCommits = inChapter11(chapter11.advanceCommitIndex, {
  when: {
    'a majority has stored an uncommitted entry from the current term': (me) =>
      storedByHalf(me) > me.commitIndex && me.log.termAt(storedByHalf(me)) === me.currentTerm,
  },
  then(me) {
    me.commitIndex = storedByHalf(me);
  },
});

const namesLeader = ['entries: node.log.slice(prevLogIndex),', '$& leader: node.id,'] as const;

export const hidden: readonly Bug[] = [
  {
    name: 'follower-is-disturbed-without-the-field',
    wrong:
      'A follower that hears from a leader adopts the term of any candidate. It has its own name for hearsLeader.',
    origin: '§6, thesis §4.2.3',
    ...onlyLeaderDisregards,
    node: withNames(onlyLeaderDisregards.node, { hearsLeader: 'inTouch' }, {}),
    correct: withNames(chapter11.membership, { hearsLeader: 'inTouch' }, {}),
  },
  {
    name: 'half-commits-without-the-field',
    wrong:
      'Half of the voters commit an entry, although the members can change. It has its own name for matchIndex.',
    origin: '§6, thesis §4.1',
    ...halfCommits,
    node: withHiddenFields(halfCommits.node),
    correct: withHiddenFields(chapter11.membership),
  },
  {
    name: 'heartbeat-unchecked-with-another-field',
    chapter: 'figure-2',
    wrong:
      'A follower accepts every heartbeat, although neither side relies on that. Each request has a field that Figure 2 lacks.',
    origin: 'Fig. 2 AppendEntries 2',
    damages: ['check-consistency'],
    correct: figure2With(namesLeader),
    node: figure2With(
      namesLeader,
      [
        'termAt(node, prevLogIndex) === prevLogTerm;',
        '(entries.length === 0 || termAt(node, prevLogIndex) === prevLogTerm);',
      ],
      ['const committed =', '$& termAt(node, prevLogIndex) !== prevLogTerm ? 0 :'],
      ['Math.max(known, prevLogIndex + entryCount)', 'entryCount === 0 ? known : $&'],
    ),
  },
];
