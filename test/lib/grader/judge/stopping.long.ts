// In no chapter, milestone, or choice of features does a node earn points by stopping.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { featureNames } from '../../../../chapters/teaching/feature-names.ts';
import { inThisPart, isNightly } from '../../../tiers.ts';
import { listRewardedStops } from './stopping.ts';

test('a node that stops after its first election, or knows runs by heart, never gets more than a third', (t) => {
  const names = [...chapters, ...milestones].map(({ name }) => name);
  const all = [...names, ...featureNames, featureNames.join('+')];
  for (const name of isNightly
    ? inThisPart(all)
    : ['03-voting', '06-partitions', '12-paxos', 'capstone-elect'])
    t.deepEqual(listRewardedStops(assignmentNamed(name)), [], name);
  t.end();
});
