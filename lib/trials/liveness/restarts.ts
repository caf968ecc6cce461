// Tests of a simulated cluster in which nodes restart. A power failure must lose no command that
// was applied, and a follower's restart must not depose the leader.

import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import {
  TrackedCommand,
  findOrWaitForLeader,
  waitForLeader,
  expectReplicated,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { ShortRun, Trial } from '../trial.ts';
import { expectGoal, logAt, missGoal, firstNodeIds, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/**
 * Exposes a node that never writes its entries to disk, or doesn't read them back when it restarts.
 */
export const powerFailure: Trial = {
  name: 'power-failure',
  title: 'Finished commands survive a power failure',
  paper: '§5.2, §5.4, Fig. 2 Persistent state, thesis §3.8',
  says: 'In this test, all nodes crash at once and restart. They must elect a leader, and must still have every command that they had applied.',
  runs: 2,
  nodes: (seed) => firstNodeIds(3 + 2 * (seed % 2)),
  play(run) {
    for (const key of ['a', 'b']) {
      run.runFor(200, { requestEveryMs: 25 });
      survivePowerFailure(run, key);
    }
  },
};

const survivePowerFailure = (run: Run, key: string) =>
  expectGoal(run, symptoms.commandLost, (run) => {
    const tracked = new TrackedCommand(run, `${key}=1`);
    tracked.untilApplied();

    // This command is still in flight when the power fails.
    run.request(findOrWaitForLeader(run).id, `${key}=2`);
    run.runFor(10);
    for (const node of run.cluster.nodes) run.attempt({ type: 'crash', node });
    run.runFor(100);

    for (const id of run.cluster.nodes) {
      run.restart(id);
      run.runFor(20);
    }

    // Without a no-op, a leader commits older entries only together with a new one (§5.4.2).
    expectReplicated(run, `${key}=3`);

    const { index = 0, request } = tracked;
    for (const id of run.cluster.nodes) {
      const log = logAt(run, id);
      const isInSnapshot = index <= log.lastIncludedIndex;
      if (isInSnapshot || log.entryAt(index)?.command === request.command) continue;

      missGoal(
        `every node had applied ${request.command} at index ${index}, but ${id} no longer has that entry`,
      );
    }
  });

const downtimeMs = 1000;

/**
 * Exposes a leader that backs off its heartbeats to a silent follower. After a restart, that
 * follower times out and deposes it.
 */
export const followerRestarts: ShortRun = {
  name: 'follower-restarts',
  runs: 1,
  ignoresAbilities: true,
  namesCircumstances: true,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.leaderDeposed, (run) => {
      const leader = waitForLeader(run);
      const [follower = 'B'] = nodesExcept(run, leader.id);

      run.crash(follower);
      run.runFor(downtimeMs);
      const wasLeaderAtRestart = stillLeads(run, leader);
      run.restart(follower);

      const isDeposed = waitFor(
        run,
        2 * electionTimeoutRangeMs.high,
        () => !stillLeads(run, leader),
      );
      if (!isDeposed) return;

      const when = wasLeaderAtRestart ? 'after' : 'even before';
      missGoal(
        `the follower ${follower} is down for ${downtimeMs} ms and then restarts. No message is lost, ` +
          `but ${leader.id} stops leading term ${leader.term} ${when} the restart`,
      );
    }),
};
