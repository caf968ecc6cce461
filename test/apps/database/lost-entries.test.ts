// A leader names a follower that has lost entries, doesn't flood it, and suspects nobody else.

import test from 'tape';
import { elect } from '../../../chapters/08-persistence/scenarios/lead.ts';
import type { MembershipState } from '../../../chapters/11-membership/state.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import { LostEntryDetector } from '../../../apps/database/lost-entries.ts';
import { Run } from '../../../lib/cluster/run.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import { longTest } from '../../tiers.ts';

/** A leads, and all nodes look at messages as a host does. The forgetful one restarts without its disk. */
function watched(seed: number, forgetful?: string) {
  const nodes = ['A', 'B', 'C'];
  const ours: RaftNode = limitedDatabase;
  const said: string[] = [];
  const states = new Map<string, MembershipState>();
  const watchers = new Map(
    nodes.map((id) => [
      id,
      new LostEntryDetector(
        () => states.get(id)!,
        (text) => said.push(text),
      ),
    ]),
  );
  const counts = { toC: 0, lateRejections: 0 };
  const node: RaftNode = {
    init: (id, peers, saved) => ours.init(id, peers, id === forgetful ? undefined : saved),
    step(state, event) {
      const me = state as MembershipState;
      states.set(me.id, me);
      if (isMessage(event)) {
        if (event.to === 'C') counts.toC += 1;
        const { success, prevLogIndex = 0 } = event as { success?: boolean; prevLogIndex?: number };
        if (success === false && prevLogIndex <= (me.matchIndex[event.from] ?? -1))
          counts.lateRejections += 1;
        if (!watchers.get(me.id)?.admits(event)) return { state, effects: [] };
      }
      return ours.step(state, event);
    },
  };
  const run = new Run(node, { nodes, seed });
  elect(run, 'A', 'B', 'C');
  run.settle();
  return { run, said, counts, warnings: () => watchers.get('A')?.warnings() };
}

test('a follower that has lost entries is named once, and gets only heartbeats until it is removed', (t) => {
  const { run, said, counts, warnings } = watched(1, 'C');
  const toCInASecond = () => {
    counts.toC = 0;
    run.runFor(1000);
    return counts.toC;
  };
  run.request('A', 'x=1');
  run.runFor(200);
  const healthy = toCInASecond();
  run.crash('C');
  run.restart('C');
  run.request('A', 'x=2');
  run.runFor(500);
  const afterLoss = toCInASecond();
  t.ok(afterLoss <= healthy + 1, `${afterLoss} messages, and ${healthy} before`);
  t.equal(said.length, 1);
  t.match(said.join(), /^Node C has lost log entries: .* index 2,.* remove C .* never been used/);
  t.deepEqual(warnings(), said);
  run.change('A', 'A', 'B');
  run.runFor(500);
  t.deepEqual(warnings(), []);
  t.end();
});

test('a rejection proves a loss only if its round began after the acknowledgment had arrived', (t) => {
  const { run } = watched(1);
  const leader = { ...(run.stateOf('A') as MembershipState), round: 5 };
  const lost = new LostEntryDetector(
    () => leader,
    () => undefined,
  );
  const { currentTerm: term, matchIndex } = leader;
  const rejection = {
    type: 'AppendEntriesReply',
    from: 'C',
    to: 'A',
    term,
    success: false,
    prevLogIndex: matchIndex.C,
  };
  const admits = (fields: object) => lost.admits({ ...rejection, ...fields });
  t.ok(admits({ round: 3 }));
  leader.round = 9;
  t.ok(
    [4, 5, 5, 3].every((round) => admits({ round })),
    'late ones',
  );
  t.ok(admits({ round: 9, term: term - 1 }), 'one from an earlier term');
  t.ok(admits({ round: 9, prevLogIndex: 100 }), 'one beyond what was acknowledged');
  t.deepEqual(lost.warnings(), []);
  t.notOk(admits({ round: 6 }));
  t.equal(lost.warnings().length, 1);
  t.ok(admits({ round: 0, term: term + 1 }), 'the leader still learns of a later term');
  t.end();
});

longTest('lost, late, and repeated messages and crashes raise no alarm', (t) => {
  let lateRejections = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const { run, said, counts } = watched(seed);
    run.runFor(5000, {
      drop: 0.1,
      duplicate: 0.3,
      partitionEveryMs: 700,
      crashEveryMs: 500,
      restartEveryMs: 200,
      requestEveryMs: 30,
      administerEveryMs: 500,
    });
    t.deepEqual(said, [], `seed ${seed}`);
    lateRejections += counts.lateRejections;
  }
  t.ok(lateRejections > 0, `${lateRejections} rejections were late`);
  t.end();
});
