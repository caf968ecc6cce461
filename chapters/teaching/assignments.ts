// Everything that a submission can be graded against, by name. To each chapter, this adds the short runs that the search has found
// for its missing rules and conditions, because random runs rarely get to some of these situations.

import type { Assignment } from '../../lib/chapter/assignment.ts';
import type { Schedule } from '../../lib/search/shorten.ts';
import found1 from '../../traces/01-roles/what-breaks.json';
import found2 from '../../traces/02-terms/what-breaks.json';
import found3 from '../../traces/03-voting/what-breaks.json';
import found4 from '../../traces/04-replication/what-breaks.json';
import found5 from '../../traces/05-conflict-backoff/what-breaks.json';
import found6 from '../../traces/06-partitions/what-breaks.json';
import found7 from '../../traces/07-prevote/what-breaks.json';
import found8 from '../../traces/08-persistence/what-breaks.json';
import found9 from '../../traces/09-clients/what-breaks.json';
import found10 from '../../traces/10-snapshots/what-breaks.json';
import found11 from '../../traces/11-membership/what-breaks.json';
import found12 from '../../traces/12-paxos/what-breaks.json';
import found13 from '../../traces/13-database/what-breaks.json';
import { milestones } from '../capstone/teaching/milestones.ts';
import { gradedChapters as chapters } from '../chapters.ts';
import { isFeatureName, withFeatures } from './features.ts';

const found: readonly (readonly object[])[] = [
  found1,
  found2,
  found3,
  found4,
  found5,
  found6,
  found7,
  found8,
  found9,
  found10,
  found11,
  found12,
  found13,
];

/** A run that begins in the middle needs the states of our own nodes. */
const isFromStart = (finding: object): finding is Schedule =>
  'acts' in finding && !('start' in finding);

const graded: readonly Assignment[] = chapters.map((chapter, place) => ({
  ...chapter,
  schedules: found[place]?.filter(isFromStart) ?? [],
}));

/** The chapter or the milestone of that name, or the choice of features: `figure-2+prevote`. */
export function assignmentNamed(name: string): Assignment | undefined {
  const names = name.split('+');
  return names.every(isFeatureName)
    ? withFeatures(names)
    : [...graded, ...milestones].find((each) => each.name === name);
}
