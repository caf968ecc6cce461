// The parts of a stress run, as those who direct it see them.

import type { Random } from '../../lib/cluster/random.ts';
import type { StressClients } from './clients.ts';
import type { LeaderTracker } from './leader-tracker.ts';
import type { StressNetwork } from './network.ts';
import type { StressNodes } from './nodes.ts';
import type { StressRecorder } from './recorder.ts';

export interface StressContext {
  readonly recorder: StressRecorder;
  readonly nodes: StressNodes;
  readonly network: StressNetwork;
  readonly clients: StressClients;
  readonly leaderTracker: LeaderTracker;
  readonly random: Random;
}
