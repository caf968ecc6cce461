// The challenges of chapter 14.

import type { Step } from '../../../lib/cluster/step.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { applying } from '../../../lib/chapter/goals.ts';
import { aLeaderOfAnyVoters, aLeaderWithout } from '../../../lib/chapter/needs.ts';
import { has } from '../../../lib/chapter/prospects.ts';
import { leadersIn } from '../../../lib/presentation/moment/reach.ts';
import { ledByA } from '../../11-membership/scenarios/lead.ts';
import { afterLostDisk, three } from './disks.ts';

/** It follows A's no-op. */
const write = { index: 2, term: 1, command: 'x=1' };

const lostDiskWrite: Challenge = {
  name: 'lost-disk-write',
  title: 'Lose a committed write with one disk',
  about:
    'No rule is missing, and A has just sent x=1 to B and C. If B crashes, you can restart it with an empty disk.',
  ...ledByA(three),
  setup: (run) => void run.request('A', write.command),
  powers: { drop: true, crash: true, restart: true, wipe: ['B'] },
  goals: [
    {
      says: 'x=1 is committed',
      holds: (_, steps) => applying(steps, write.command).size > 0,
    },
    {
      says: 'A later leader lacks x=1',
      needs: [aLeaderWithout(write, 'B')],
      holds: (world) => leadersIn(world).some((leader) => !has(leader, write)),
    },
  ],
  hints: [
    {
      says: 'Two copies are enough to commit x=1. Which two nodes should have them, if one copy is to vanish?',
      untilMove: 1,
    },
    {
      says: 'As long as B has x=1, it votes for no node that lacks it. Crash B, and restart it with an empty disk.',
      untilMove: 3,
    },
    'Now B and C are a majority that has never heard of x=1. Let C time out and talk to B alone.',
  ],
  solution: ['talk A B', 'crash B', 'wipe B', 'timeout C', 'talk B C'],
  lesson:
    'A committed entry survives because every majority that can elect a leader includes a node that stores it (§5.4.1). B was that node, and it forgot. So a node that has lost its disk must not rejoin under its old identity (thesis §3.8).',
};

/** The lists of voters that were committed in these steps. */
const committedVoters = (steps: readonly Step[]): string[][] =>
  steps
    .flatMap(({ effects = [] }) => effects)
    .flatMap((effect) => (effect.type === 'apply' ? [effect.command.split(' ')] : []))
    .flatMap(([first, ...voters]) => (first === 'voters' ? [voters] : []));

const replaceIt: Challenge = {
  name: 'replace-it',
  title: 'Replace a node, and keep the write',
  about:
    "x=1 was committed on A and B, and then B's disk failed, so A has the only copy. D is a new, empty node, and a node that you crash stays down.",
  ...afterLostDisk,
  setup: (run) => void run.crash('B'),
  powers: { drop: true, crash: true, voters: 'one more or less' },
  goals: [
    {
      says: "B's removal is committed",
      holds: (_, steps) => committedVoters(steps).some((voters) => !voters.includes('B')),
    },
    {
      says: 'A, C, and D are the committed voters',
      holds: (_, steps) => committedVoters(steps).some((voters) => voters.join() === 'A,C,D'),
    },
    {
      says: 'A is down, and the next leader has x=1',
      needs: [aLeaderOfAnyVoters],
      holds: (world) =>
        world.down.has('A') && leadersIn(world).some((leader) => has(leader, write)),
    },
  ],
  hints: [
    {
      says: 'A and C are still a majority. Ask A to remove B, and let the two commit that.',
      untilMove: 2,
    },
    {
      says: 'Now ask A to add D, and let A, C, and D talk. A sends D its log before it makes D a voter.',
      untilMove: 4,
    },
    'Crash A. D votes only once it misses its leader, so see to that before C times out and talks to D.',
  ],
  solution: [
    'change A to A C',
    'talk A C',
    'change A to A C D',
    'talk A C D',
    'crash A',
    'contact D',
    'timeout C',
    'talk C D',
  ],
  lesson:
    'B never voted again, so no majority relied on what it had forgotten. The changes come after x=1 in the log, so committing them also put x=1 on a majority of the new voters. A node that has lost its disk is replaced by a member with a new identity (thesis §3.8), which catches up before it counts (thesis §4.2.1).',
};

export const challenges: readonly Challenge[] = [lostDiskWrite, replaceIt];
