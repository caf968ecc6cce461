// The parts of a stress run, as those who direct it see them.

import type { Random } from '../../lib/cluster/random.ts';
import type { Clients } from './clients.ts';
import type { Lookout } from './lookout.ts';
import type { Network } from './network.ts';
import type { Nodes } from './nodes.ts';
import type { Recorder } from './recorder.ts';

export interface StressStage {
  readonly recorder: Recorder;
  readonly nodes: Nodes;
  readonly network: Network;
  readonly clients: Clients;
  readonly lookout: Lookout;
  readonly random: Random;
}
