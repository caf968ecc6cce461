// The components of a stress run in real time. run.ts creates them, and hands them to the code that
// directs the run: nemesis.ts and await-service.ts.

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
