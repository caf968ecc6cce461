// What is still broken after chapter 10: the members of the cluster can't change.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { lead } from '../../08-persistence/scenarios/lead.ts';
import { snapshots } from '../snapshots.ts';

/** The three nodes of the cluster, and a new one that they do not know. */
const members = {
  A: { peers: ['B', 'C'] },
  B: { peers: ['A', 'C'] },
  C: { peers: ['A', 'B'] },
  D: { peers: ['A', 'B', 'C'] },
};

export const nobodyTakesOver: Scenario = {
  name: 'nobody-takes-over',
  closesChapter: true,
  title: 'Two machines fail for good',
  about: 'Two of three machines fail for good. A new one is up and connected.',
  story: {
    stake:
      "A cluster of three survives the loss of one machine, but then that machine has to be replaced before the next one fails. These nodes lack Raft's way of changing who the members are. So the cluster stops for good, with a healthy spare standing by.",
    teaches:
      'A quorum is counted among the members, not among the machines that happen to be running. A cannot just decide to count D: for all it knows, B and C are alive and have elected a leader of their own. The members have to agree on a change through the log (§6), so D should have replaced C while A and B were still a quorum. Chapter 11 adds that.',
  },
  ...startAfter(snapshots, Object.keys(members), (run) => lead(run, 'A', 'B'), members),
  shows: { logs: false, members: true },
  script(run) {
    run.note("A, B, and C are the cluster. C's machine has failed for good.");
    run.destroy('C');
    run.turningPoint(
      "C's machine fails for good",
      "The cluster is A, B, and C, and C's disk is gone with its machine. A new machine, D, is up and connected, and is meant to take its place.",
    );
    run.note('D is a new machine. It knows the others, but they do not know it.');
    run.prologue(() => {
      run.request('A', 'x=1');
      run.drop('AppendEntries', 'A', 'C');
      run.settle();
      run.timeout('A', 'heartbeat');
      run.drop('AppendEntries', 'A', 'C');
      run.settle();
    });
    run.note("A and B are a quorum, so they carry on. Then B's machine fails, too.");
    run.destroy('B');
    run.turningPoint(
      "B's machine fails, too",
      'A and B were still a quorum, so they could commit x=1 without C. Now only A and D are running.',
    );
    run.request('A', 'x=2');
    run.drop('AppendEntries', 'A', 'B');
    run.drop('AppendEntries', 'A', 'C');
    run.ask(
      'A client sends A another write, x=2. Who else must store it before A can commit it?',
      'B or C would have to store it, because it takes two of A, B, and C. D does not count.',
      ['B or C', 'D', 'Nobody else'],
    );
    run.timeout('A', 'heartbeat');
    run.dropAll();
    run.mainPoint(
      'A cannot commit x=2, and D cannot help',
      'A commit takes two of A, B, and C. In chapter 10, the members are fixed from the start, so A sends D nothing, and would not count its copy.',
      { lost: ['A>B', 'A>C'] },
    );
    run.prologue(() => {
      run.timeout('A');
      run.beatUntilTimeout('A', 'A');
      run.dropAll();
    });
    run.note('A has not heard from a quorum, so it steps down. From now on, there is no leader.');
    run.timeout('A');
    run.note('D is no leader either, and it cannot become one without votes.');
    run.request('D', 'x=2');
    run.turningPoint(
      'Two machines are up, and nobody leads',
      'A has not heard from a quorum, so it has stepped down. Neither A nor D can ever win an election. A client that tries D is turned away.',
      { stepsAgo: 1 },
    );
  },
  outcome: {
    says: 'Two machines are up, but the cluster cannot commit anything anymore.',
    nodes: { A: { role: 'follower', machine: { x: '1' } }, D: { role: 'follower', machine: {} } },
  },
};
