// How chapter 12 is graded. Paxos is a single feature, which builds on no earlier chapter. A
// feature lists checks, which must hold at every step, goals, which the cluster must reach in time,
// and the runs that test them (see lib/chapter/rubric.ts). A check is wrapped in its severity (see
// lib/checks/stakes.ts).

import {
  electionSafety,
  termNeverDecreasesWhileRunning,
} from '../../../lib/checks/properties/election.ts';
import { twoLeaders } from '../../../lib/checks/harms.ts';
import { guarantee, unsafe } from '../../../lib/checks/stakes.ts';
import { fixedRun } from '../../../lib/chapter/graded-run.ts';
import type { Feature } from '../../../lib/chapter/rubric.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import { extremeTiming } from '../../../lib/trials/safety/extreme-timing.ts';
import { roundsOfFive, roundsOfThree } from '../../../lib/trials/safety/election-rounds.ts';
import { promisesOnDisk } from '../../08-persistence/teaching/rubric.ts';
import { requirements } from '../../teaching/requirements.ts';
import {
  acceptedIsOnDisk,
  learnedIsChosen,
  oneValueIsChosen,
  promisesAreKept,
} from './properties.ts';
import { paxosStorms, returningProposer, rivalProposals } from './trials.ts';

const twoValues = 'Two different values can be chosen.';

const paxos: Feature = {
  // What the simulated runs may ask of a node that has this feature.
  abilities: { commands: true, restarts: true },
  // The message types that a node must use, each with the fields that the checks read.
  messages: {
    Prepare: ['term'],
    PrepareReply: ['term'],
    Accept: ['term'],
    AcceptReply: ['term', 'success'],
  },
  checks: [
    guarantee(oneValueIsChosen, twoValues),
    guarantee(learnedIsChosen, 'A node can learn a value that is not chosen.'),
    guarantee(electionSafety, twoLeaders),
    unsafe(termNeverDecreasesWhileRunning, twoValues),
    unsafe(acceptedIsOnDisk, twoValues),
    ...promisesOnDisk,
  ],
  // Requirements cost no points. They explain a failed run, and name the rules to look at.
  requirements: [
    ...requirements,
    // A broken promise may explain any safety failure.
    { property: promisesAreKept, rules: () => ['accept'], explains: 'unsafety' },
    // `needs` names the graded property whose violation this requirement explains.
    { property: acceptedIsOnDisk, rules: () => ['accept'], needs: acceptedIsOnDisk },
  ],
  runs: [
    fixedRun(rivalProposals),
    fixedRun(roundsOfThree),
    fixedRun(roundsOfFive),
    fixedRun(extremeTiming),
    fixedRun(returningProposer),
  ],
};

export const rubric = rubricOf([paxos], { idea: [paxosStorms] });
