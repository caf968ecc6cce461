// The trial of a steady leader: while no message is lost, one leader is elected and stays. After it has crashed, together with
// as many others as a cluster can lose, the next one stays and serves its clients.

import type { Run } from '../cluster/run.ts';
import type { NodeId } from '../node/contract.ts';
import { Command, currentLeader, elect, keepLeader, neverAnswered } from './expectations.ts';
import type { Trial } from './trial.ts';
import { expect, nodesNamed, others } from './trial.ts';

export const steadyLeader: Trial = {
  name: 'steady-leader',
  title: 'A leader stays',
  paper: '§5.2, §5.3, §5.6',
  says: 'No message is lost. A leader is elected and stays. When it crashes, the next one stays, too, and serves its clients.',
  runs: 3,
  nodes: (seed) => nodesNamed(3 + (seed % 3)),
  play(run, seed, { commands }) {
    const first = elect(run).id;
    keepLeader(run, 400);
    // As many nodes are down as a cluster can survive.
    const tolerated = Math.floor((run.cluster.nodes.length - 1) / 2);
    for (const id of [first, ...others(run, first)].slice(0, tolerated)) run.crash(id);
    elect(run);
    keepLeader(run, 400, commands ? { requestEveryMs: 40 } : {});
    if (!commands) return;
    serveTogether(run);
    serveDespiteLoss(run, 'late=1', (leader, follower) => [leader, follower]);
    serveDespiteLoss(run, 'late=2', (leader, follower) => [follower, leader]);
    redirect(run);
  },
};

/** Several commands arrive at once, so they may be committed together. Each needs its own answer. */
const serveTogether = (run: Run) =>
  expect(run, neverAnswered, (run) => {
    const leader = currentLeader(run);
    const commands = [1, 2, 3, 4].map((value) => new Command(run, `together=${value}`));
    for (const command of commands) command.sendTo(leader);
    for (const command of commands) command.untilAnswered();
  });

/** Longer than a message takes, and shorter than any election timeout. */
const lossMs = 30;

/** The leader takes a command while the messages in one direction are lost. */
const serveDespiteLoss = (
  run: Run,
  text: string,
  link: (leader: NodeId, follower: NodeId) => readonly [from: NodeId, to: NodeId],
) =>
  expect(run, 'After one lost message, a command is never finished.', (run) => {
    const leader = currentLeader(run);
    const command = new Command(run, text);
    run.dropAll();
    for (const id of others(run, leader.id)) run.cut(...link(leader.id, id));
    command.sendTo(leader);
    run.runFor(lossMs);
    run.heal();
    command.untilAnswered();
    command.untilApplied();
  });

/** Clients ask the followers. A property judges where they are sent. */
function redirect(run: Run): void {
  for (const node of others(run, currentLeader(run).id)) {
    run.attempt({ type: 'request', node, command: 'x=0' });
  }
}
