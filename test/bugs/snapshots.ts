// Mistakes about snapshots: what is taken, what is installed, what is left of the log.

import { inserting, replacing, nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter7 from '../../chapters/07-prevote/prevote.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import { logBeforeSnapshot } from '../../chapters/10-snapshots/scenarios/mistakes.ts';
import * as chapter10 from '../../chapters/10-snapshots/snapshots.ts';
import type { Snapshots, SnapshotsState } from '../../chapters/10-snapshots/state.ts';
import { installed, restore, snapshotOf } from '../../chapters/10-snapshots/state.ts';
import { isUpToDate } from '../../chapters/04-replication/comparing.ts';
import type { Effect, NodeEvent, Saved } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { designOf } from '../plain/family/design.ts';
import { nodeWith } from '../plain/family/node.ts';
import type { Bug } from './bug.ts';
import { inChapter10 } from './in-chapter.ts';

const { rule, refine } = rulesFor<Snapshots>();

const { snapshots: protocol } = chapter10;
const chapter = '10-snapshots';

/** Takes a snapshot that ends where `term` says, with these sessions, and discards what it covers. */
const compactingWith = (
  end: (me: SnapshotsState) => number,
  sessionsOf: (me: SnapshotsState) => SnapshotsState['sessions'],
) =>
  inChapter10(chapter10.compactLog, {
    then(me, event, act) {
      const [lastIncludedIndex, lastIncludedTerm] = [me.lastApplied, end(me)];
      me.snapshot = {
        lastIncludedIndex,
        lastIncludedTerm,
        machine: me.machine,
        sessions: sessionsOf(me),
      };
      me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
      act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } });
    },
  });

/** Installs a snapshot; `after` changes the node once more, before it writes and answers. */
const installingWith = (after: (me: SnapshotsState, before: SnapshotsState) => void) =>
  inChapter10(chapter10.installSnapshot, {
    then(me, install, act) {
      if (!me.receiving) return;
      const before = { ...me };
      const { lastIncludedIndex, lastIncludedTerm } = install;
      restore(me, snapshotOf(me.receiving));
      me.receiving = null;
      me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
      after(me, before);
      const log = { upTo: me.log.lastIndex, lastIncludedIndex, lastIncludedTerm };
      act.persist({ snapshot: me.snapshot, log });
      act.reply(installed(me, install));
    },
  });

/** This design saves a snapshot before it shortens its log. As a leader, it keeps many entries, so it seldom sends a snapshot. */
const savesInTwoWrites = nodeWith({
  ...designOf(2002, ['snapshots']),
  savesSnapshot: 'beforeLog',
  trailingEntries: 16,
});

/** The disk as if the log continued the snapshot, even if it has another entry at the snapshot's last index. */
function joinedToSnapshot(saved: Saved): Saved {
  const { log, snapshot } = saved;
  if (!log || !snapshot) return saved;
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  if (log.lastIndex <= lastIncludedIndex || log.termAt(lastIncludedIndex) === lastIncludedTerm)
    return saved;
  return { ...saved, log: log.compactedTo(lastIncludedIndex, lastIncludedTerm) };
}

/** A log of which nothing is left is taken for one that never held anything. */
const forgetful = (log: Log): Log => (log.lastIndex === log.lastIncludedIndex ? Log.empty : log);

/** Keeps the term of the last applied entry in a field, as a node does that takes a snapshot only when it has to send one. */
function stepWithStaleTerm(before: SnapshotsState & { appliedTerm?: number }, event: NodeEvent) {
  const { state, effects } = protocol.step(before, event);
  const applies = effects.some(({ type }) => type === 'apply');
  const { appliedTerm = before.snapshot?.lastIncludedTerm ?? 0 } = before;
  const noted = applies ? state.log.termAt(state.lastApplied) : appliedTerm;
  const withNoted = (effect: Effect) =>
    effect.type === 'send' &&
    effect.message.type === 'InstallSnapshot' &&
    'lastIncludedIndex' in effect.message &&
    effect.message.lastIncludedIndex === state.lastApplied
      ? { ...effect, message: { ...effect.message, lastIncludedTerm: noted } }
      : effect;
  return { state: { ...state, appliedTerm: noted }, effects: effects.map(withNoted) };
}

export const snapshots: readonly Bug[] = [
  {
    name: 'installed-and-not-committed',
    wrong: 'Installing a snapshot does not change commitIndex and lastApplied.',
    origin: 'Fig. 13 InstallSnapshot 8; https://github.com/wenweihu86/raft-java/issues/60',
    ...installingWith((me, { commitIndex, lastApplied }) => {
      me.commitIndex = commitIndex;
      me.lastApplied = lastApplied;
    }),
  },
  {
    name: 'no-last-term-without-entries',
    chapter,
    wrong: 'A candidate whose whole log is in its snapshot asks for votes with lastLogTerm 0.',
    origin: '§7',
    damages: ['start-election'],
    node: protocol.edited('start-election', (old) => ({
      ...old,
      then(me, event, act) {
        const log = me.log as Log;
        if (log.lastIndex === log.lastIncludedIndex)
          me.log = Log.empty.compactedTo(log.lastIndex, 0);
        old.then(me, event, act);
        me.log = log;
      },
    })),
  },
  {
    name: 'term-from-the-snapshot',
    wrong: 'A node that installs a snapshot uses lastIncludedTerm as its currentTerm.',
    origin: '§5.1, Fig. 2 currentTerm; https://github.com/nats-io/nats-server/issues/5975',
    ...installingWith((me) => {
      me.currentTerm = me.log.lastIncludedTerm;
    }),
  },
  {
    name: 'end-of-the-current-term',
    wrong: 'lastIncludedTerm is the current term instead of the term of the last entry.',
    origin: '§7; https://github.com/deventlab/d-engine/issues/418',
    ...compactingWith(
      (me) => me.currentTerm,
      (me) => me.sessions,
    ),
  },
  {
    name: 'end-of-a-stale-term',
    wrong: 'A new snapshot keeps the lastIncludedTerm of the previous one.',
    origin: '§7, Fig. 12',
    ...compactingWith(
      (me) => me.snapshot?.lastIncludedTerm ?? me.log.termAt(me.lastApplied) ?? 0,
      (me) => me.sessions,
    ),
  },
  {
    name: 'installed-snapshot-sent-with-a-stale-term',
    chapter,
    wrong:
      'A node notes the term of each entry that it applies, but not that of a snapshot that it installs. It sends its snapshots with the noted term, if it has applied nothing since.',
    origin: '§7, Fig. 13',
    damages: ['install-snapshot'],
    node: { init: protocol.init, step: stepWithStaleTerm },
  },
  {
    name: 'snapshot-without-sessions',
    wrong: 'A snapshot has the keys and values, but not the sessions.',
    origin: '§8, thesis §6.3; https://github.com/logcabin/logcabin, commit 445f383',
    ...compactingWith(
      (me) => me.log.termAt(me.lastApplied) ?? 0,
      () => ({}),
    ),
  },
  {
    name: 'log-gone-before-its-snapshot',
    chapter,
    wrong: 'A node discards entries in one write and saves the snapshot in another.',
    origin: 'thesis §5.1; https://github.com/RedisLabs/redisraft/issues/43',
    damages: ['compact-log'],
    node: logBeforeSnapshot,
  },
  {
    name: 'starts-without-its-snapshot',
    chapter,
    wrong: 'A node that restarts reads its log from disk, but not its snapshot.',
    origin: '§7; https://github.com/sofastack/sofa-jraft/issues/1092',
    damages: ['init'],
    node: nodeFromRules<Snapshots>({
      init: (id, peers, saved) => ({
        ...chapter9.clients.init(id, peers, saved),
        snapshot: saved?.snapshot ?? null,
        receiving: null,
        sending: {},
      }),
      rules: protocol.rules,
    }),
  },
  {
    name: 'conflicting-log-survives-a-crash',
    chapter: 'figure-2+snapshots',
    wrong:
      'A node that crashes after it saves a snapshot, but before it discards a conflicting log, restarts with the rest of that log.',
    origin: '§7, Fig. 13 InstallSnapshot 7',
    damages: ['init'],
    correct: savesInTwoWrites,
    node: {
      ...savesInTwoWrites,
      init: (id, peers, saved) =>
        savesInTwoWrites.init(id, peers, saved && joinedToSnapshot(saved)),
    },
  },
  {
    name: 'empty-log-is-old',
    chapter,
    wrong: 'A voter with an empty log ignores its snapshot when it compares logs.',
    origin: '§5.4.1, §7; https://github.com/eBay/NuRaft/issues/668',
    damages: ['grant-pre-vote', 'grant-vote'],
    node: replacing(
      protocol,
      refine(chapter7.grantPreVote, {
        when: {
          "the candidate's log is at least as up to date": (me, request) =>
            isUpToDate(request, forgetful(me.log)),
        },
      }),
      refine(chapter9.grantVote, {
        when: {
          "the candidate's log is at least as up to date": (me, request) =>
            isUpToDate(request, forgetful(me.log)),
        },
      }),
    ),
  },
  {
    name: 'discarded-entries-conflict',
    chapter,
    wrong: 'A node treats entries from before its snapshot as a conflict and truncates its log.',
    origin: '§7; https://github.com/databendlabs/openraft/issues/511',
    damages: ['skip-discarded', 'cut-before-the-log'],
    node: inserting(
      protocol,
      rule({
        name: 'cut-before-the-log',
        paper: 'nowhere',
        says: 'Cut the log when entries begin before it.',
        on: 'AppendEntries',
        when: {
          'the entries begin before the log does': (me, append) =>
            append.prevLogIndex < me.log.lastIncludedIndex,
        },
        then(me, append, act) {
          me.log = me.log.upTo(me.log.lastIncludedIndex);
          act.persist({ log: { upTo: me.log.lastIncludedIndex } });
        },
      }),
      { before: 'skip-discarded' },
    ),
  },
  {
    name: 'no-sign-of-life',
    wrong: 'A chunk does not reset the election timer.',
    origin: 'Fig. 13, thesis §5; https://github.com/canonical/raft, commit 4fbd3c0',
    ...inChapter10(chapter10.followSnapshotLeader, {
      then(me, install, act) {
        me.role = 'follower';
        me.leaderId = install.from;
        me.hearsLeader = true;
        me.preVotesGranted = [];
        act.restartContactTimer();
      },
    }),
  },
  {
    name: 'next-index-at-the-edge',
    wrong:
      'After a snapshot is installed, nextIndex is its last index instead of the one after it.',
    origin: '§7; https://github.com/RedisLabs/raft/issues/47',
    ...inChapter10(chapter10.countSnapshot, {
      then(me, { from, lastIncludedIndex }) {
        me.matchIndex = { ...me.matchIndex, [from]: lastIncludedIndex };
        me.nextIndex = { ...me.nextIndex, [from]: lastIncludedIndex };
        me.sending = Object.fromEntries(
          Object.entries(me.sending).filter(([peer]) => peer !== from),
        );
      },
    }),
  },
  {
    name: 'completed-by-an-older-snapshot',
    wrong:
      'The last chunk of an older snapshot completes a newer one, if the lengths happen to match.',
    origin: 'Fig. 13 InstallSnapshot 4',
    ...inChapter10(chapter10.askForChunk, {
      when: {
        'chunks are missing': ({ receiving }, { done, offset, data }) =>
          !done || receiving?.data.length !== offset + data.length,
      },
    }),
  },
  {
    name: 'installed-again',
    chapter,
    wrong:
      'If its own snapshot arrives again, a node goes back to that state, although it has applied more.',
    origin: '§7, Fig. 13 InstallSnapshot 6',
    damages: ['skip-old-snapshot', 'install-snapshot'],
    node: replacing(
      installingWith((me, { commitIndex, lastApplied }) => {
        me.commitIndex = Math.max(me.commitIndex, commitIndex);
        me.lastApplied = Math.max(me.lastApplied, lastApplied);
      }).node,
      refine(chapter10.skipOldSnapshot, {
        when: {
          'everything in it is already committed here': (me, install) =>
            install.lastIncludedIndex < me.log.lastIncludedIndex,
        },
      }),
    ),
  },
  {
    name: 'start-of-log-after-snapshot',
    wrong:
      'A follower takes prevLogIndex 0 for the start of what is left of its log, and appends the entries after its snapshot.',
    origin: '§7, Fig. 2 AppendEntries 4',
    ...inChapter10(chapter10.skipDiscarded, {
      then(me, append, act) {
        const remainingCount = me.log.lastIndex - me.log.lastIncludedIndex;
        const entries = append.entries.slice(remainingCount);
        if (append.prevLogIndex === 0 && entries.length > 0) {
          act.persist({ log: { from: me.log.lastIndex + 1, entries } });
          me.log = me.log.append(entries);
        }

        // A finished rule's type no longer says which messages and writes its action may use.
        const { then: skipDiscarded } = chapter10.skipDiscarded;
        skipDiscarded(me, append, act as Parameters<typeof skipDiscarded>[2]);
      },
    }),
  },
];
