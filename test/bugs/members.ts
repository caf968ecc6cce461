// Mistakes about who belongs to the cluster, and about handing over leadership.

import type { RaftNode } from '../../lib/node/contract.ts';
import { isMessage } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';
import { logOf } from '../../lib/node/log.ts';
import { lacking, replacing } from '../../lib/rules/node.ts';
import type { Actions } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { grantPreVote } from '../../chapters/07-prevote/prevote.ts';
import { truncateConflict } from '../../chapters/08-persistence/persistence.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import * as chapter10 from '../../chapters/10-snapshots/snapshots.ts';
import * as chapter11 from '../../chapters/11-membership/membership.ts';
import { changesAtOnce } from '../../chapters/11-membership/scenarios/mistakes.ts';
import type { Membership, MembershipState } from '../../chapters/11-membership/state.ts';
import {
  becomeCandidate,
  isVoter,
  latestConfiguration,
  newcomers,
} from '../../chapters/11-membership/state.ts';
import { hosts } from '../plain/family/hosts.ts';
import { nodeWith } from '../plain/family/node.ts';
import { textbookNode } from '../plain/family/textbook.ts';
import type { Bug } from './bug.ts';
import { isUpToDate } from '../../chapters/04-replication/comparing.ts';
import { inChapter11 } from './in-chapter.ts';

const { refine } = rulesFor<Membership>();

const { membership: protocol } = chapter11;
const chapter = '11-membership';

type Me = Readonly<MembershipState>;

/** Uses another configuration than the latest in the log. */
const using = (which: (me: Me) => Configuration) =>
  inChapter11(chapter11.useConfiguration, {
    when: {
      'the latest configuration is not the one in use': (me) =>
        JSON.stringify(which(me)) !== JSON.stringify(me.configuration),
    },
    then(me) {
      me.configuration = which(me);
      me.peers = me.configuration.flat().filter((node) => node !== me.id);
    },
  });

const keepsStill = inChapter11(chapter11.startPreVote, {
  when: {
    'is a voter, or its removal may not be committed yet': (me) => isVoter(me.configuration, me.id),
  },
});

/** Our own node looks up its configuration after every event, which would undo the mistake. This one does so when its log changes. */
const plainNode = nodeWith({
  ...hosts['as-in-the-paper'],
  features: ['snapshots', 'membership'],
  names: 'usual',
  changes: 'jointIfNeeded',
  entriesPerSnapshot: 10,
  trailingEntries: 0,
  skipsKnownSnapshot: false,
});

const revertsToSnapshotVoters: RaftNode = {
  ...plainNode,
  step(before, event) {
    const { state, effects } = plainNode.step(before, event);
    const isInstalled = event.type === 'InstallSnapshot' && state.snapshot !== before.snapshot;
    const configuration = isInstalled ? state.snapshot?.configuration : undefined;
    return { state: configuration ? { ...state, configuration } : state, effects };
  },
};

const keepsDiscardedVoters: RaftNode = {
  ...plainNode,
  step(before, event) {
    const { state, effects } = plainNode.step(before, event);
    const isInstalled = event.type === 'InstallSnapshot' && state.snapshot !== before.snapshot;
    const isKept = isInstalled && logOf(before).lastConfigurationIndex > logOf(state).lastIndex;
    const { configuration } = before;
    return { state: isKept && configuration ? { ...state, configuration } : state, effects };
  },
};

/** Our own leader sends nothing to a node that it removes, which would hide the mistake. This one does. */
const informsRemoved = textbookNode(['membership'], { changes: 'single', informsRemoved: true });

/** Makes a node give up campaigning once a leader's message has removed it from the voters. */
export const retiringEarly = (node: RaftNode): RaftNode => ({
  ...node,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    if (event.type === 'AppendEntries') {
      const isRetired = state.configuration?.flat().includes(state.id) === false;
      return { state: { ...state, isRetired }, effects };
    }
    if (event.type !== 'ElectionTimeout' || !Reflect.get(before, 'isRetired'))
      return { state, effects };

    const restart = { type: 'restartTimer', timer: 'election' } as const;
    return { state: { ...before, hearsLeader: false }, effects: [restart] };
  },
});

/** The timer that ends a transfer would undo the mistake, so here it ends only one of this term. */
const keepsUntoldTransfer = replacing(
  protocol,
  refine(chapter11.transferLeadership, {
    also(me) {
      Object.assign(me, { transferTerm: me.currentTerm });
    },
  }),
  ...[chapter11.abortTransfer, chapter11.sendTimeoutNow].map((each) =>
    refine(each, {
      when: {
        'leads the term in which the transfer began': (me) =>
          me.role === 'leader' && Reflect.get(me, 'transferTerm') === me.currentTerm,
      },
    }),
  ),
  refine(chapter11.cancelReads, {
    then(me, event, act) {
      const { transfer } = me;
      chapter11.cancelReads.then(me, event, act as Actions);
      if (!transfer?.told) me.transfer = transfer;
    },
  }),
);

/** A leader sets a flag when it appends a configuration. Only applying one clears the flag. */
const keepsPendingFlag = replacing(
  protocol,
  refine(chapter11.useConfiguration, {
    also(me) {
      if (me.role === 'leader') Object.assign(me, { isPending: true });
    },
  }),
  refine(chapter9.applyCommitted, {
    then(me, event, act) {
      const wasApplied = latestConfiguration(me).index <= me.lastApplied;
      chapter9.applyCommitted.then(me, event, act as Actions);
      const isApplied = latestConfiguration(me).index <= me.lastApplied;
      if (isApplied && !wasApplied) Object.assign(me, { isPending: false });
    },
  }),
  refine(chapter11.beginChange, {
    when: { 'no configuration is pending': (me) => !Reflect.get(me, 'isPending') },
  }),
);

/**
 * After a rollback, it takes the configuration that is now the latest for the only one in its log.
 * For any index before that one, it falls back on the voters of its previous snapshot.
 */
const forgetsEarlierVoters = replacing(
  protocol,
  refine(truncateConflict, {
    then(me, event, act) {
      const latestIndex = me.log.lastConfigurationIndex;
      truncateConflict.then(me, event, act as Actions);
      const isRolledBack = me.log.lastIndex < latestIndex;
      if (isRolledBack) Object.assign(me, { oldestKnownIndex: me.log.lastConfigurationIndex });
    },
  }),
  refine(chapter11.compactLog, {
    then(me, event, act) {
      const { lastApplied: lastIncludedIndex, machine, sessions } = me;
      const isForgotten = lastIncludedIndex < Number(Reflect.get(me, 'oldestKnownIndex') ?? 0);
      const { configuration } = latestConfiguration(me, isForgotten ? 0 : lastIncludedIndex);
      const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0;
      const end = { lastIncludedIndex, lastIncludedTerm };
      me.snapshot = { ...end, machine, sessions, configuration };
      me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
      act.persist({ snapshot: me.snapshot, log: end });
    },
  }),
);

export const members: readonly Bug[] = [
  {
    name: 'two-nodes-at-once',
    chapter,
    wrong: 'Any change is made in one step, as if it were one node.',
    origin: '§6, Fig. 10, thesis Fig. 4.2',
    damages: ['change-one', 'enter-joint'],
    node: changesAtOnce,
  },
  {
    name: 'no-way-back',
    wrong: 'A configuration that is cut from the log stays in force.',
    origin: 'thesis §4.1; https://github.com/andrewjstone/rafter/issues/34',
    ...using((me) => {
      const { index, configuration } = latestConfiguration(me);
      return index > me.log.lastIncludedIndex ? configuration : me.configuration;
    }),
  },
  {
    name: 'in-force-when-committed',
    wrong: 'A configuration is used only once it is known to be committed.',
    origin: 'thesis §4.1; https://github.com/eBay/NuRaft/issues/67',
    ...using((me) => latestConfiguration(me, me.commitIndex).configuration),
  },
  {
    name: 'removed-node-keeps-still',
    wrong: 'A node that is not a voter by its own log never stands, committed or not.',
    origin: 'thesis §4.2.2, Fig. 4.6; https://github.com/cowsql/raft/issues/150',
    ...keepsStill,
  },
  {
    name: 'removed-node-keeps-still-after-a-joint-change',
    chapter,
    wrong:
      'Every change goes through a joint configuration, and a node that is not a voter by its own log never stands.',
    origin: '§6, thesis §4.2.2, Fig. 4.6',
    damages: ['start-pre-vote'],
    node: keepsStill.node.without('change-one'),
  },
  {
    name: 'removed-leader-sends-no-more',
    chapter,
    wrong: 'A leader stops sending when it appends its own removal.',
    origin: 'thesis §4.2.2; https://github.com/microsoft/CCF/issues/5919',
    damages: ['use-configuration', 'send-heartbeats'],
    node: replacing(
      protocol,
      refine(chapter11.useConfiguration, {
        then(me) {
          me.configuration = latestConfiguration(me).configuration;
          me.peers = me.configuration.flat().filter((node) => node !== me.id);
        },
      }),
      refine(chapter10.sendHeartbeats, {
        when: { 'is a voter': (me) => isVoter(me.configuration, me.id) },
      }),
    ),
  },
  {
    name: 'a-vote-at-once',
    chapter,
    wrong: 'A new node is a voter before it has caught up.',
    origin: 'thesis §4.2.1, Fig. 4.4',
    damages: ['change-one', 'enter-joint'],
    node: replacing(
      protocol,
      refine(chapter11.changeOne, {
        when: { 'the new nodes of a change have caught up': (me) => me.change !== null },
      }),
      refine(chapter11.enterJoint, {
        when: { 'the new nodes of a change have caught up': (me) => me.change !== null },
      }),
    ),
  },
  {
    name: 'later-members-in-the-snapshot',
    wrong:
      'A snapshot holds the latest configuration of the log, although that comes after its end.',
    origin: 'thesis §5.1; https://github.com/canonical/raft/issues/354',
    ...inChapter11(chapter11.compactLog, {
      then(me, event, act) {
        const { lastApplied: lastIncludedIndex, machine, sessions, configuration } = me;
        const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0;
        const end = { lastIncludedIndex, lastIncludedTerm };
        me.snapshot = { ...end, machine, sessions, configuration };
        me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
        act.persist({ snapshot: me.snapshot, log: end });
      },
    }),
  },
  {
    name: 'no-vote-without-a-vote',
    chapter,
    wrong:
      'A node that is not a voter by its own log never votes, although others may count on it.',
    origin: 'thesis §4.1, how servers handle requests',
    damages: ['grant-pre-vote', 'grant-vote'],
    node: replacing(
      protocol,
      refine(grantPreVote, {
        when: { 'is a voter': (me) => isVoter(me.configuration, me.id) },
      }),
      refine(chapter11.grantVote, {
        when: { 'is a voter': (me) => isVoter(me.configuration, me.id) },
      }),
    ),
  },
  {
    name: 'led-without-votes',
    wrong: 'Who is told to stand for election leads at once, without asking anybody.',
    origin: 'thesis §3.10',
    ...inChapter11(chapter11.obeyTimeoutNow, {
      then(me, request, act) {
        becomeCandidate(me, act, true);
        me.votesGranted = [me.id, ...me.peers].sort();
      },
    }),
  },
  {
    name: 'any-log-in-a-transfer',
    wrong: 'Who is asked for a vote because of a transfer does not compare the logs.',
    origin: 'thesis §3.10, §4.2.3',
    ...inChapter11(chapter11.grantVote, {
      when: {
        "the candidate's log is at least as up to date": (me, request) =>
          request.transfer || isUpToDate(request, me.log),
      },
    }),
  },
  {
    name: 'votes-again-in-a-transfer',
    wrong: 'Who is asked for a vote because of a transfer votes even if it has voted in this term.',
    origin: '§5.2, thesis §3.10',
    ...inChapter11(chapter11.grantVote, {
      when: {
        'has not voted for another candidate this term': (me, { transfer, from }) =>
          transfer || me.votedFor === null || me.votedFor === from,
      },
    }),
  },
  {
    name: 'every-election-is-wanted',
    wrong: 'A candidate always says that the leader asked for the election.',
    origin: 'thesis §4.2.3',
    ...inChapter11(chapter11.startElection, {
      then(me, event, act) {
        becomeCandidate(me, act, true);
      },
    }),
  },
  {
    name: 'lease-back-after-a-transfer',
    wrong:
      'A leader that gives up a transfer trusts its lease again, but the other node may still stand.',
    origin: 'thesis §3.10, §6.4.1',
    ...inChapter11(chapter11.readByLease, {
      when: { 'has not sent TimeoutNow in this term': (me) => me.transfer === null },
    }),
  },
  {
    name: 'reads-confirmed-by-one-group',
    chapter,
    wrong: 'A read needs replies from a majority of all nodes, as before members could change.',
    origin: 'thesis §4.3, §6.4',
    damages: ['answer-reads'],
    node: lacking(protocol, { rule: 'answer-reads', asBefore: true }),
  },
  {
    name: 'caught-up-halfway',
    chapter,
    wrong: 'A new node gets a vote as soon as it stores anything.',
    origin: 'thesis §4.2.1',
    damages: ['change-one', 'enter-joint'],
    node: replacing(
      protocol,
      ...[chapter11.changeOne, chapter11.enterJoint].map((each) =>
        refine(each, {
          when: {
            'the new nodes of a change have caught up': (me) =>
              me.change !== null &&
              newcomers(me, me.change.voters).every((node) => (me.matchIndex[node] ?? 0) > 0),
          },
        }),
      ),
    ),
  },
  {
    name: 'installed-without-its-members',
    wrong: 'A node that gets a snapshot keeps the members that it knew before.',
    origin: 'thesis §5.1, Fig. 5.3',
    ...inChapter11(chapter11.beginSnapshot, {
      then(me, { term, lastIncludedIndex, lastIncludedTerm }) {
        const { configuration } = me;
        me.receiving = { term, lastIncludedIndex, lastIncludedTerm, data: [], configuration };
      },
    }),
  },
  {
    name: 'install-reverts-members',
    chapter: 'figure-2+snapshots+membership',
    wrong:
      'A node that installs a snapshot goes back to the voters in it, although its log keeps a later configuration.',
    origin: '§6, Fig. 13 InstallSnapshot 6, thesis §4.1',
    damages: ['install-snapshot', 'use-configuration'],
    node: revertsToSnapshotVoters,
    correct: plainNode,
  },
  {
    name: 'install-keeps-discarded-members',
    chapter: 'figure-2+snapshots+membership',
    wrong:
      'A node that installs a snapshot keeps a configuration from the log that it discards, because that has the higher index.',
    origin: '§6, Fig. 13 InstallSnapshot 7 and 8, thesis §4.1',
    damages: ['install-snapshot', 'use-configuration'],
    node: keepsDiscardedVoters,
    correct: plainNode,
  },
  {
    name: 'rollback-forgets-earlier-members',
    chapter,
    wrong:
      'A node whose latest configuration is truncated forgets those before the one that is now the latest, so a snapshot that ends earlier holds voters who were removed.',
    origin: '§7, thesis §4.1, §5.1',
    damages: ['truncate-conflict', 'compact-log'],
    node: forgetsEarlierVoters,
  },
  {
    name: 'transfer-outlives-its-term',
    chapter,
    wrong:
      'A leader that steps down before it has sent TimeoutNow keeps its transfer, and refuses commands when it leads again.',
    origin: 'thesis §3.10',
    damages: ['cancel-reads', 'abort-transfer', 'send-timeout-now', 'transfer-leadership'],
    node: keepsUntoldTransfer,
  },
  {
    name: 'change-outlives-its-term',
    chapter,
    wrong:
      'A leader whose configuration is overwritten still waits for it, and refuses changes when it leads again.',
    origin: 'thesis §4.1',
    damages: ['use-configuration', 'apply-committed', 'begin-change'],
    node: keepsPendingFlag,
  },
  {
    name: 'removed-follower-retires-early',
    chapter: 'figure-2+membership',
    wrong: 'A follower stops campaigning as soon as it receives the entry that removes it.',
    origin: 'thesis §4.2.2',
    damages: ['start-election'],
    node: retiringEarly(informsRemoved),
    correct: informsRemoved,
  },
  {
    name: 'last-voter-forgets-its-reads',
    wrong:
      'A leader looks at its waiting reads only when a peer replies, so it never answers them once it is the only voter.',
    origin: 'thesis §4.1, §6.4',
    ...inChapter11(chapter11.answerReads, {
      when: {
        'a peer has replied': (me, event) => isMessage(event) && me.peers.includes(event.from),
      },
    }),
  },
  {
    name: 'deaf-after-a-restart',
    chapter,
    wrong: 'A node that restarts and is no voter assumes forever that there is a leader.',
    origin: 'thesis §4.2.2, §4.2.3',
    damages: ['restart-election-timer'],
    node: lacking(protocol, { rule: 'restart-election-timer', asBefore: true }),
  },
];
