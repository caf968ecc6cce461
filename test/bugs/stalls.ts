// Mistakes after which nothing false is said, but a cluster stops serving or a client is never answered.

import * as chapter4 from '../../chapters/04-replication/replication.ts';
import { majorityIndex } from '../../chapters/04-replication/committing.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import type { Clients } from '../../chapters/09-clients/state.ts';
import { confirmedRound } from '../../chapters/09-clients/state.ts';
import * as changes from '../../chapters/11-membership/changes.ts';
import * as elections from '../../chapters/11-membership/elections.ts';
import * as majorities from '../../chapters/11-membership/majorities.ts';
import { isMajority } from '../../chapters/11-membership/state.ts';
import * as transfer from '../../chapters/11-membership/transfer.ts';
import { inserting } from '../../lib/rules/node.ts';
import type { Actions } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { inChapter4, inChapter6, inChapter9, inChapter11 } from './in-chapter.ts';

export const stalls: readonly Bug[] = [
  {
    name: 'never-stores-an-entry',
    chapter: '04-replication',
    wrong: 'A follower stores no entry.',
    origin: 'Fig. 2 AppendEntries 4',
    damages: ['append-entries'],
    node: chapter4.replication.without('append-entries'),
  },
  {
    name: 'never-updates-the-machine',
    wrong: 'It says that it applies an entry, but its state machine stays empty.',
    origin: 'Fig. 2 All Servers 1',
    ...inChapter4(chapter4.applyCommitted, {
      also(me) {
        me.machine = {};
      },
    }),
  },
  {
    name: 'follower-ignores-clients',
    wrong: 'A node that does not lead says nothing to a client.',
    origin: '§8, thesis §6.2',
    ...inChapter4(chapter4.appendCommand, { otherwise() {} }),
  },
  {
    name: 'refusal-names-no-client',
    wrong: 'A refusal lacks the client and the sequence number, so no client takes it for its own.',
    origin: '§8, thesis §6.2, §6.3',
    ...inChapter9(chapter9.appendCommand, {
      otherwise(me, request, act) {
        act.answer(request.command, false, me.leaderId);
      },
    }),
  },
  {
    name: 'answers-only-the-last-read',
    wrong: 'Of the reads that are confirmed together, only the last one is answered.',
    origin: 'thesis §6.4',
    ...inChapter9(chapter9.answerReads, {
      then(me, event, act) {
        const ready = me.waitingReads.filter(({ round }) => round <= confirmedRound(me));
        me.waitingReads = me.waitingReads.slice(ready.length - 1);
        chapter9.answerReads.then(me, event, act as Actions);
      },
    }),
  },
  {
    name: 'retry-waits-for-an-inherited-entry',
    chapter: '09-clients',
    wrong:
      'A leader that finds a command in its log waits for that entry, but answers only for those of its own term.',
    origin: 'thesis §6.3',
    damages: ['await-entry', 'answer-again'],
    node: inserting(
      chapter9.clients,
      rulesFor<Clients>().rule({
        name: 'await-entry',
        paper: 'thesis §6.3',
        says: 'A command that is in the log already is not appended again.',
        on: 'ClientRequest',
        when: {
          'it is in the log': (me, { client, sequence }) =>
            me.role === 'leader' &&
            client !== undefined &&
            me.log
              .entriesFrom(1)
              .some(
                (entry) =>
                  entry.client === client &&
                  entry.sequence === sequence &&
                  entry.term < me.currentTerm,
              ),
        },
        then() {},
        last: true,
      }),
      { before: 'answer-again' },
    ),
  },
  {
    name: 'retry-waits-for-an-overwritten-entry',
    wrong:
      'A leader never appends a command twice, even if it lost the entry between two of its terms.',
    origin: 'thesis §6.3',
    ...inChapter9(chapter9.appendCommand, {
      then(me, request, act) {
        const { client, sequence } = request;
        const appended = Reflect.get(me, 'appended') ?? {};
        if (client !== undefined) {
          if (appended[client] === sequence) return;
          Object.assign(me, { appended: { ...appended, [client]: sequence } });
        }
        chapter9.appendCommand.then(me, request, act as Actions);
      },
    }),
  },
  {
    name: 'no-election-while-receiving',
    wrong:
      'A node that has received a part of a snapshot starts no election, even if its leader is gone.',
    origin: '§5.2, §7, Fig. 2 Followers 2',
    ...inChapter11(elections.startPreVote, {
      when: { 'no snapshot is arriving': (me) => me.receiving === null },
    }),
  },
  {
    name: 'no-vote-for-strangers',
    wrong: 'A node refuses a candidate that is not in its own configuration.',
    origin: 'thesis §4.1',
    ...inChapter11(elections.grantVote, {
      when: { 'knows the candidate': (me, { from }) => me.configuration.flat().includes(from) },
    }),
  },
  {
    name: 'quorum-check-counts-non-voters',
    wrong: 'A leader that hears only from nodes without a vote does not step down.',
    origin: 'thesis §4.2.1, §6.2',
    ...inChapter11(majorities.stepDown, {
      when: {
        'has not heard from a majority': (me) =>
          me.configuration.some((group) => me.heardFrom.length + 1 <= group.length / 2),
      },
    }),
  },
  {
    name: 'quorum-check-accepts-either-group',
    wrong:
      'In a joint configuration, a leader stays if it hears from a majority of just one group.',
    origin: '§6, thesis §6.2',
    ...inChapter11(majorities.stepDown, {
      when: {
        'has not heard from a majority': (me) =>
          !me.configuration.some((group) => isMajority([group], [me.id, ...me.heardFrom])),
      },
    }),
  },
  {
    name: 'transfer-waits-while-the-target-replies',
    wrong: 'A leader gives up a transfer only if the next leader is silent.',
    origin: 'thesis §3.10',
    ...inChapter11(transfer.abortTransfer, {
      when: {
        'the next leader is silent': (me) => !me.heardFrom.includes(me.transfer?.target ?? ''),
      },
    }),
  },
  {
    name: 'prev-term-compared-with-last-term',
    wrong:
      'A follower compares prevLogTerm with its last term, so it rejects a first entry that is sent again.',
    origin: 'Fig. 2 AppendEntries 2',
    ...inChapter4(chapter4.checkConsistency, {
      when: {
        'the log has no such entry': (me, append) =>
          append.prevLogIndex > me.log.lastIndex || me.log.lastTerm !== append.prevLogTerm,
      },
    }),
  },
  {
    name: 'commits-only-the-whole-log',
    wrong: 'A leader commits only when a majority has stored its whole log.',
    origin: 'Fig. 2 Leaders 4',
    ...inChapter6(chapter6.advanceCommitIndex, {
      when: {
        'a majority has stored the whole log': (me) => majorityIndex(me) === me.log.lastIndex,
      },
    }),
  },
  {
    name: 'quorum-checked-at-each-heartbeat',
    wrong: 'A leader steps down unless a majority has replied since its last heartbeat.',
    origin: 'thesis §6.2',
    chapter: '06-partitions',
    damages: ['step-down', 'send-heartbeats', 'restart-election-timer'],
    node: chapter6.partitions
      .edited('step-down', (rule) => ({ ...rule, on: 'HeartbeatTimeout' }))
      .edited('restart-election-timer', (rule) => ({
        ...rule,
        then: (me, timeout, act) => act.restartElectionTimer(),
      }))
      .edited('send-heartbeats', (rule) => ({
        ...rule,
        then(me, timeout, act) {
          Object.assign(me, { heardFrom: [] });
          rule.then(me, timeout, act);
        },
      })),
  },
  {
    name: 'joint-left-only-when-idle',
    wrong: 'A leader leaves a joint configuration only when its whole log is committed.',
    origin: '§6, thesis §4.3',
    ...inChapter11(changes.leaveJoint, {
      when: {
        'the latest configuration is committed': (me) => me.commitIndex === me.log.lastIndex,
      },
    }),
  },
];
