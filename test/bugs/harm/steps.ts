// Steps that many of these runs take. They work with the rules of every chapter of Raft from the third on.

import { loseContact } from '../../../chapters/08-persistence/scenarios/lead.ts';
import { readByAnn } from '../../../chapters/09-clients/scenarios/requests.ts';
import { campaign, deliverNewest, exchangeNewest } from '../../../lib/chapter/attack-moves.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { ClientCommand, NodeId } from '../../../lib/node/contract.ts';
import { list } from '../../../lib/trace/format-values.ts';

/** Unlike a write of a whole value, this shows how often it is executed. */
export const appendByAnn = { command: 'x+=a', client: 'Ann', sequence: 1 };

/** Splits the network between these nodes and the others. */
export function connect(run: Run, ...group: NodeId[]): void {
  const others = run.cluster.nodes.filter((node) => !group.includes(node));
  run.partition(group, others);
}

/** A node times out until these voters elect it for a new term. Its first messages as the leader stay in flight. */
export function elect(run: Run, candidate: NodeId, ...voters: NodeId[]): void {
  const { currentTerm: before } = run.stateOf(candidate);
  run.note(
    `${list(voters)} ${voters.length === 1 ? 'elects' : 'elect'} ${candidate}${before ? ' for a new term' : ''}.`,
  );
  run.prologue(() => {
    loseContact(run, ...voters.filter((id) => run.cluster.timerDue(id, 'contact') !== undefined));
    // An old leader must step down first, and the voters may have voted in the next term.
    for (let timeouts = 0; timeouts < 5; timeouts++) {
      campaign(run, candidate, ...voters);
      const { role, currentTerm } = run.stateOf(candidate);
      if (role === 'leader' && currentTerm !== before) return;
    }
    throw new Error(`expected ${list(voters)} to elect ${candidate}`);
  });
}

/** The same, and then all messages between these nodes arrive. */
export function lead(run: Run, leader: NodeId, ...voters: NodeId[]): void {
  elect(run, leader, ...voters);
  run.prologue(() => run.settle(leader, ...voters));
}

/** The network cuts these nodes off from the others, and they choose the first of them as their leader. */
export function leadApart(run: Run, leader: NodeId, ...voters: NodeId[]): void {
  // Later in a run, the story tells of the split by itself.
  if (run.acts.length === 0)
    run.note(`At first, ${list([leader, ...voters].toSorted())} can reach only each other.`);
  connect(run, leader, ...voters);
  lead(run, leader, ...voters);
}

/** A client sends a command to the leader, and these followers acknowledge it. */
export function replicate(
  run: Run,
  leader: NodeId,
  request: string | ClientCommand,
  ...followers: NodeId[]
): void {
  run.request(leader, request);
  for (const follower of followers) exchangeNewest(run, 'AppendEntries', leader, follower);
}

/** Ann reads x at the leader, which checks with a follower that it still leads. The note is about the answer. */
export function readX(
  run: Run,
  leader: NodeId,
  follower: NodeId,
  note: string,
  sequence = 2,
): void {
  run.request(leader, { ...readByAnn, sequence });
  deliverNewest(run, 'AppendEntries', leader, follower);
  run.note(note);
  deliverNewest(run, 'AppendEntriesReply', follower, leader);
}

/** The leader's next heartbeat reaches these followers, and their replies arrive. */
export function beat(run: Run, leader: NodeId, ...followers: NodeId[]): void {
  run.timeout(leader, 'heartbeat');
  for (const follower of followers) exchangeNewest(run, 'AppendEntries', leader, follower);
}

/** Of five nodes, only A and B store x=1. Then the other three elect C. */
export function storedByMinority(run: Run): void {
  elect(run, 'A', 'B', 'C');
  connect(run, 'A', 'B');
  replicate(run, 'A', 'x=1', 'B');
  run.note('C, D, and E are a quorum, and none of them stores x=1.');
  elect(run, 'C', 'D', 'E');
}
