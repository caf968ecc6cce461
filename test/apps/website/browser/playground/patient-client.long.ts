// The front page simulates five nodes and a client that sends one write at a time. A write must
// wait while the reader has stopped a majority of the nodes, and complete afterward.

import test from 'tape';
import { Simulation } from '../../../../../apps/website/browser/playground/simulation.ts';
import { persistence } from '../../../../../chapters/08-persistence/persistence.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];

/** Lets time pass, and lists the texts of the client's speech bubble, such as `x=4 done`. */
function watchClient(simulation: Simulation, durationMs: number): string[] {
  const bubbles = new Set<string>();
  for (let timeMs = 0; timeMs < durationMs; timeMs += 10) {
    simulation.advance(10);
    const { command, status } = simulation.scene.moment.exchanges.at(-1);
    bubbles.add(`${command} ${status}`);
  }
  return [...bubbles];
}

// The victims are given by position: 0 is the leader, and 1 to 4 are the followers.
const outages = [
  { name: 'the leader and two others crash', verb: 'crash', positions: [0, 1, 2] },
  { name: 'three followers crash', verb: 'crash', positions: [1, 2, 3] },
  { name: 'all servers crash', verb: 'crash', positions: [0, 1, 2, 3, 4] },
  { name: 'the leader and two others are cut off', verb: 'cut', positions: [0, 1, 2] },
];

for (const { name, verb, positions } of outages) {
  test(`if ${name}, one write waits, and completes when a majority is back`, (t) => {
    const { rules } = persistence;
    const simulation = new Simulation({ node: persistence, rules, size: 5, isSimple: true });
    // This is enough time to elect a leader.
    simulation.advance(600);
    const leader = nodes.find((id) => simulation.run.stateOf(id).role === 'leader');
    const leaderFirst = [leader, ...nodes.filter((id) => id !== leader)];
    const victims = positions.map((position) => leaderFirst[position]);

    for (const id of victims) simulation.make(`${verb} ${id}`);
    // Replies that are already on their way may still complete a write.
    simulation.advance(150);
    const whileStopped = watchClient(simulation, 1000);

    // After crashes, the first two victims stay down, which leaves a bare majority.
    const repairs = verb === 'cut' ? ['heal'] : victims.slice(2).map((id) => `restart ${id}`);
    for (const move of repairs) simulation.make(move);
    const afterward = watchClient(simulation, 1500);

    const [command] = whileStopped[0].split(' ');
    t.deepEqual(whileStopped, [`${command} waiting`]);
    t.deepEqual(afterward.slice(0, 2), [`${command} waiting`, `${command} done`]);
    t.ok(afterward.length > 2, 'the client goes on writing');
    t.end();
  });
}
