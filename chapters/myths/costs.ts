// Myths that break no safety property, but cost time.

import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { startAfter } from '../../lib/chapter/start.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { electAndSettle } from '../04-replication/scenarios/elect.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';
import type { Partitions, PartitionsState } from '../06-partitions/partitions.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { RefutedByFigures } from './myth.ts';
import { nowhere } from './myth.ts';

interface Reporting {
  state: ReplicationState;
  messages: Replication['messages'] & { Heartbeat: { term: number } };
}

export const reportToLeader = rulesFor<Reporting>().rule({
  name: 'send-heartbeats',
  paper: nowhere,
  says: 'A follower keeps sending heartbeats, so that the leader knows that it is alive.',
  on: 'HeartbeatTimeout',
  when: {
    'is a follower': (me) => me.role === 'follower',
    'knows the leader': (me) => me.leaderId !== null,
  },
  then(me, timeout, act) {
    act.send(me.leaderId ?? me.id, { type: 'Heartbeat', term: me.currentTerm });
    act.restartHeartbeatTimer();
  },
});

export const followAndReport = rulesFor<Reporting>().refine(chapter4.followLeader, {
  paper: nowhere,
  says: 'A node that hears from the leader of its term follows it and starts sending heartbeats.',
  also(me, append, act) {
    act.restartHeartbeatTimer();
  },
});

/** The last index that all nodes are known to store. */
const storedByAll = (me: Readonly<PartitionsState>): number =>
  me.role === 'leader'
    ? Math.min(me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0))
    : 0;

export const waitForAll = rulesFor<Partitions>().rule({
  name: 'advance-commit-index',
  paper: nowhere,
  says: 'An entry is committed once all nodes have stored it.',
  on: 'any event',
  when: {
    'all nodes store another entry of the current term': (me) =>
      storedByAll(me) > me.commitIndex && me.log.termAt(storedByAll(me)) === me.currentTerm,
  },
  then(me) {
    me.commitIndex = storedByAll(me);
  },
});

const nodes = ['A', 'B', 'C'];
const waitsForAll = replacing(chapter6.partitions, waitForAll);

const counted = { nodes, seeds: 20, milliseconds: 5000 } as const;

export const costs: readonly RefutedByFigures[] = [
  {
    name: 'followers-send-heartbeats',
    claim: 'Followers send heartbeats, so that the leader knows that they are alive.',
    appeal: 'In many systems, workers report to a coordinator.',
    truth:
      'The leader sends heartbeats, and a follower that hears none starts an election. If only ' +
      'followers sent them, even a healthy leader would be replaced again and again.',
    paper: '§5.2, Fig. 2 Leaders 1',
    chapter: '04-replication',
    node: replacing<Reporting>(chapter4.replication, reportToLeader, followAndReport),
    ...counted,
    happens: 'Nothing fails, but the leader is replaced again and again.',
    shown: {
      seed: 1,
      script(run) {
        for (const milliseconds of [190, 185, 40, 182]) run.runFor(milliseconds);
      },
    },
    notes: {
      13: 'A hears that B is alive, and does not answer.',
      14: 'A does not answer C either.',
    },
    turningPoints: [
      {
        step: 12,
        title: 'B and C report to their leader',
        stepsAgo: 0,
        says: 'A has won term 1, and has said so once. From now on, B and C keep telling A that they are alive, and A tells them nothing.',
      },
      {
        step: 23,
        title: 'B times out, although A is healthy',
        says: "A sends nothing that would reset B's election timer. To B, a silent leader looks just like a dead one, so it starts term 2.",
        main: true,
      },
      {
        step: 29,
        title: 'B replaces A',
        says: 'The newer term makes A step down, and B gets the votes. Nothing had failed, and nothing is gained.',
      },
      {
        step: 52,
        title: 'C replaces B in the same way',
        says: "B was as silent as A, so C timed out. This goes on forever. In real Raft, A's heartbeats would have kept it the leader of term 1.",
      },
    ],
    load: {},
    down: [],
    costs: 'an election after every election timeout',
  },
  {
    name: 'leader-waits-for-all',
    claim: 'The leader waits until all followers have stored an entry.',
    appeal: 'An entry that everyone has stored is certainly safe.',
    truth:
      'The leader waits only for a majority. A later leader needs the votes of a majority, too, so at least one of its voters has the ' +
      'entry, and that voter refuses any candidate that lacks it.',
    paper: '§5.3, §5.4.1',
    chapter: '06-partitions',
    node: waitsForAll,
    ...counted,
    happens: 'C crashes. A and B store the next entry, but it is never committed.',
    shown: {
      ...startAfter(waitsForAll, nodes, (run) => electAndSettle(run, 'A', 'B')),
      script(run) {
        run.request('A', 'x=1');
        run.roundTrip('AppendEntries', 'A', 'B');
        run.roundTrip('AppendEntries', 'A', 'C');
        run.crash('C');
        run.request('A', 'x=2');
        run.roundTrip('AppendEntries', 'A', 'B');
        run.drop('AppendEntries', 'A', 'C');
        run.timeout('A', 'heartbeat');
        run.roundTrip('AppendEntries', 'A', 'B');
        run.drop('AppendEntries', 'A', 'C');
      },
    },
    turningPoints: [
      {
        step: 3,
        title: 'A majority has x=1, but A waits for C',
        says: 'A and B store the entry. A real Raft leader would commit it now, but this one wants to hear from every node.',
      },
      {
        step: 5,
        title: 'C answers, and A commits x=1',
        says: 'As long as all nodes are up, the only cost is that every write waits for the slowest one.',
      },
      {
        step: 9,
        title: 'C crashes, and x=2 is stuck',
        says: "A and B store the next entry, and they are a majority. But C can't answer, however often A asks. Nothing is committed until C is back, so now any one of three machines can stop the cluster.",
        main: true,
      },
    ],
    load: { requestEveryMs: 100 },
    down: ['C'],
    costs: 'all progress while one node is down',
  },
];
