// A node that stops working breaks no safety check, but must not earn points that way. The nightly
// run checks that for every chapter, every milestone of the capstone, and sets of features. Other
// runs check a sample. stopping.ts builds the nodes.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { featureNames } from '../../../../chapters/teaching/feature-names.ts';
import { inThisPart, isNightly } from '../../../tiers.ts';
import { listRewardedStops } from './stopping.ts';

const allAssignments = [
  ...gradedChapters.map(({ name }) => name),
  ...milestones.map(({ name }) => name),
  ...featureNames,
  featureNames.join('+'),
];
const sample = ['03-voting', '06-partitions', '12-paxos', 'capstone-elect'];

test('a node that stops after one election, or memorizes runs, gets at most a third of the points', (t) => {
  // The nightly run divides this file's cases among several processes.
  const names = isNightly ? inThisPart(allAssignments) : sample;

  for (const name of names) {
    t.deepEqual(listRewardedStops(assignmentNamed(name)), [], name);
  }
  t.end();
});
