// A leader numbers its rounds of heartbeats, and answers a read once a majority has replied to a
// round that began after the read arrived. A leader that was elected again must not count a reply
// to a round of its earlier term.

import test from 'tape';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { Run } from '../../../lib/cluster/run.ts';

test("a follower's refusal of a heartbeat from the leader's earlier term confirms no read", (t) => {
  const run = new Run(clients, { nodes: ['A', 'B', 'C'] });

  // B leads term 1 with A's help. Its four rounds of AppendEntries to C stay in the network.
  run.timeout('B');
  run.settle('A', 'B');
  for (let round = 2; round <= 4; round++) run.timeout('B', 'heartbeat');
  run.settle('A', 'B');
  for (const type of ['PreVote', 'RequestVote']) run.drop(type, 'B', 'C');

  // C has not heard of term 1 yet, and helps A to lead term 2.
  run.timeout('A', 'contact');
  run.timeout('A');
  run.settle('A', 'C');
  run.settle('A', 'B');

  // B wins term 3. Its new AppendEntries, the fifth in flight to C, overtakes the four old ones.
  for (const id of ['B', 'C']) run.timeout(id, 'contact');
  run.timeout('B');
  run.roundTrip('PreVote', 'B', 'C');
  run.roundTrip('RequestVote', 'B', 'C');
  run.deliver('AppendEntries', 'B', 'C', 5);
  run.deliver('AppendEntriesReply', 'C', 'B');
  const { currentTerm, commitIndex } = run.stateOf('B');
  t.deepEqual([currentTerm, commitIndex], [3, 3], 'B has committed the no-ops of all three terms');

  // Round 4 of term 1 reaches C, which refuses it. After that, B hears from nobody.
  run.deliver('AppendEntries', 'B', 'C', 4);
  run.deliver('AppendEntriesReply', 'C', 'B');
  const read = run.request('B', { command: 'x?', client: 'Ann', sequence: 1, read: 'index' });
  const nextHeartbeat = run.timeout('B', 'heartbeat');

  const answers = [read, nextHeartbeat]
    .flatMap(({ effects = [] }) => effects)
    .filter(({ type }) => type === 'answer');
  t.deepEqual(answers, []);
  t.end();
});
