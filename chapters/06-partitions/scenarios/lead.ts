// How most scenarios of chapter 6 start: with a leader that all others follow.

import type { Run } from '../../../lib/cluster/run.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { electAndSettle } from '../../04-replication/scenarios/elect.ts';
import { partitions } from '../partitions.ts';

const five = ['A', 'B', 'C', 'D', 'E'];

/** A leads term 1, and every node has applied its first entry. Then come these steps, if any. */
export const ledByA = (nodes = five, steps: (run: Run) => void = () => undefined) =>
  startAfter(partitions, nodes, (run) => {
    electAndSettle(run, 'A', 'B', 'C');
    run.timeout('A', 'heartbeat');
    run.settle();
    steps(run);
  });
