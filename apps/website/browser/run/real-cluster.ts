// Fetches the current states of the cluster that `npm run cluster` has started, and turns them into
// a simulated run. The website only reads from that cluster.

import { chapter } from '../../../../chapters/13-database/teaching/chapter.ts';
import { unescapingReviver } from '../../../database/commands.ts';
import type { NodeId, NodeState } from '../../../../lib/node/contract.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { LiveRun } from './live-run.ts';
import { createLiveRun } from './live-run.ts';

const address = 'http://localhost:8008/';

/** Whether a real cluster can run the rules of a chapter that a reader looks at. */
export const runsOnRealCluster = ({ name }: Chapter): boolean => name === chapter.name;

/** Returns a run that begins in the nodes' current states. The reader's moves are simulated. */
export async function fetchRealClusterRun(): Promise<LiveRun> {
  const response = await fetch(address).catch(() => {
    // This is shown by `alert`, which keeps line breaks, but can't format code.
    throw new Error(
      'No cluster responded. Only a notebook that runs on your own computer can watch a cluster.\n' +
        '1. Start a cluster:\n' +
        '      npx raft-notebook cluster\n' +
        '2. In another terminal, start the notebook:\n' +
        '      npx raft-notebook notebook\n' +
        '3. Open the address that the notebook prints, and watch from there.',
    );
  });

  // A node that is down has the state null.
  const states = JSON.parse(await response.text(), unescapingReviver) as Readonly<
    Record<NodeId, NodeState | null>
  >;
  const nodes = Object.keys(states);

  return createLiveRun(chapter, {
    name: 'real-cluster',
    title: 'A real cluster at this moment',
    about:
      'The notebook only watches the cluster. If you do something here, a simulation continues from this moment.',
    nodes,
    start: Object.fromEntries(nodes.map((id) => [id, states[id] ?? {}])),
    script(run) {
      for (const id of nodes) if (!states[id]) run.crash(id);
    },
    outcome: { says: 'This is how the nodes are now.', nodes: {} },
  });
}
