// Trials of the log: commands reach every node, also when leaders change and logs differ.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  appliedWithinMs,
  Command,
  currentLeader,
  elect,
  leaderWithinMs,
  replicate,
  waitFor,
} from '../drivers/expectations.ts';
import { repairUpToRejection, repeatRejections } from './repeated-rejections.ts';
import type { Trial } from '../trial.ts';
import { expect, isolate, logAt, miss, nodesNamed, oneRunOfEach, others } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

export const replicates: Trial = {
  name: 'replicates',
  title: 'Every node applies a command',
  paper: '§5.3',
  says: 'Nothing goes wrong. Clients send commands, one after the other, and every node applies them.',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => nodesNamed(3),
  play(run) {
    for (const value of [1, 2, 3]) replicate(run, `x=${value}`);
  },
};

export const longerButOlder: Trial = {
  name: 'longer-but-older',
  title: 'A newer log wins over a longer one',
  paper: '§5.4.1',
  says: 'One node has the longer log, and the other the newer one. The node with the newer log is elected. The better log also wins if the other node is in a newer term.',
  ...oneRunOfEach(
    ...[meetNewerLog, meetNewerLog, meetNewerTerm].map((play) => ({ size: 3, play })),
  ),
};

function meetNewerLog(run: Run): void {
  const first = elect(run).id;
  isolate(run, first);
  for (let value = 1; value <= 6; value++) run.request(first, `lost=${value}`);
  replicate(run, 'kept=1', others(run, first));
  const second = currentLeader(run, others(run, first)).id;
  // Every node is alone for a long time. Then the third one is heard once more, with its newer term if it has one, and
  // crashes. The other two have to elect one of themselves.
  const [third = second] = others(run, first, second);
  run.partition([first], [second], [third]);
  run.runFor(1000);
  run.heal();
  for (const id of [first, second]) run.cut(id, third);
  run.cut(first, second);
  run.cut(second, first);
  run.runFor(400);
  run.crash(third);
  run.heal();
  expect(run, symptoms.staleLogWins, (run) => {
    const lastTermOf = (id: NodeId) => logAt(run, id).lastTerm;
    const isOlder = lastTermOf(first) < lastTermOf(second);
    const { id } = elect(run, undefined, 2 * leaderWithinMs);
    if (isOlder && id === first) miss(`${first} leads, although the log of ${second} was newer`);
  });
}

/** Only the old leader can win, and only once it has learned the term of a candidate that nobody has heard. */
function meetNewerTerm(run: Run): void {
  const first = elect(run);
  isolate(run, first.id);
  run.request(first.id, 'kept=1');
  const candidate = () =>
    others(run, first.id).find((id) => (run.stateOf(id).currentTerm ?? 0) > first.term);
  for (let waitedMs = 0; waitedMs < leaderWithinMs && !candidate(); waitedMs++) run.runFor(1);
  const second = candidate();
  if (second === undefined) return;
  for (const id of others(run, first.id, second)) run.crash(id);
  // With CheckQuorum, the old leader steps down, so no reply to a heartbeat tells it the term.
  run.runFor(1000);
  run.heal();
  elect(run, undefined, 2 * leaderWithinMs);
}

/** The leader crashes after all others have stored an entry, but before they can tell it. */
export function crashBeforeCommit(run: Run, command: Command): void {
  // The replies to earlier entries arrive first.
  run.runFor(60);
  const leader = currentLeader(run);
  const followers = others(run, leader.id).filter((id) => run.cluster.isUp(id));
  for (const id of followers) run.cut(id, leader.id);
  command.sendTo(leader);
  const stores = (id: NodeId) => logAt(run, id).lastIndex >= (command.index ?? Infinity);
  waitFor(run, 100, () => followers.every(stores));
  run.crash(leader.id);
  run.heal();
}

export const successor: Trial = {
  name: 'successor',
  title: 'A new leader goes on where the old one stopped',
  paper: '§5.3, §5.4.2',
  says: 'The leader crashes after all others have stored an entry, but before they can tell it. The next leader commits that entry together with a new one.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => nodesNamed(3),
  play(run) {
    expect(run, symptoms.neverApplied, (run) => {
      const leader = elect(run);
      const last = new Command(run, 'x=6');
      // One follower misses more entries than fit into a message.
      run.cut(leader.id, others(run, leader.id)[0] ?? leader.id);
      for (let value = 1; value < 6; value++) run.request(leader.id, `x=${value}`);
      last.sendTo(leader);
      // Not so long that it stands for election.
      run.runFor(30);
      run.heal();
      last.untilApplied();
    });
    crashBeforeCommit(run, new Command(run, 'old=1'));
    replicate(run, 'new=1');
  },
};

export const repairsLogs: Trial = {
  name: 'repairs-logs',
  title: 'A log with wrong and missing entries is repaired',
  paper: '§5.3, Fig. 7',
  says: 'A leader is cut off and appends entries that nobody else gets. Two leaders later, it comes back, and ends up with the same log as the others.',
  ...oneRunOfEach(
    { size: 5, play: returnTwoLeadersLater },
    { size: 3, play: repeatRejections },
    { size: 3, play: (run) => repeatRejections(run, repairUpToRejection) },
  ),
};

function returnTwoLeadersLater(run: Run): void {
  replicate(run, 'x=1');
  const first = currentLeader(run).id;
  const rest = others(run, first);
  isolate(run, first);
  for (const value of [1, 2, 3]) run.request(first, `lost=${value}`);
  for (const value of [2, 3, 4, 5]) replicate(run, `x=${value}`, rest);
  run.crash(currentLeader(run, rest).id);
  elect(run, rest);
  run.heal();
  replicate(run, 'x=6');
}

export const inheritedEntries: Trial = {
  name: 'inherited-entries',
  title: 'A new leader commits the entries that it finds',
  paper: '§5.4.2, §8',
  says: 'The leader crashes after all others have stored an entry. The next leader commits it, although no client sends another command.',
  runs: 1,
  nodes: () => nodesNamed(3),
  play(run) {
    crashBeforeCommit(run, new Command(run, 'x=1'));
    expect(run, symptoms.commitNeedsCommand, (run) => {
      const { id } = elect(run);
      const { lastIndex } = logAt(run, id);
      const committed = () => run.stateOf(id).commitIndex ?? 0;
      if (waitFor(run, appliedWithinMs, () => committed() >= lastIndex)) return;
      miss(
        `${id} leads with a log that ends at ${lastIndex}, but its commitIndex stays at ${committed()}`,
      );
    });
  },
};
