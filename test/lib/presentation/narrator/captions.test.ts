// The captions of the stage, on real runs.

import test from 'tape';
import { isNo } from '../../../../lib/meaning/messages.ts';
import { persistence } from '../../../../chapters/08-persistence/persistence.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { Simulation } from '../../../../apps/website/browser/playground/simulation.ts';
import { nextCaption } from '../../../../lib/presentation/narrator/caption.ts';
import {
  describeConsequence,
  describeMissingMajority,
} from '../../../../lib/presentation/narrator/consequence.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import { describeSetupSteps } from '../../../../lib/presentation/narrator/setup.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { deriveTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import { traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

let captions;
const told = () =>
  (captions ??= chapters.flatMap((chapter) =>
    chapter.scenarios.flatMap((scenario) => {
      const played = playLiveRun(createLiveRun(chapter, scenario));
      return played.trace.steps.map((record, place) => {
        const moment = played.moments[place + 1];
        return { scenario, record, moment, says: narrateStep(moment).outcome };
      });
    }),
  ));

function fiveWithLeader() {
  const simulation = new Simulation({ node: persistence, rules: persistence.rules, size: 5 });
  simulation.advance(590);
  const { states } = worldOf(simulation.run.cluster);
  const leader = Object.values(states).find(({ role }) => role === 'leader').id;
  return { simulation, leader, others: Object.keys(states).filter((id) => id !== leader) };
}

test('a field that belongs to another type of message rejects nothing', (t) => {
  const unused = { success: false, voteGranted: false };
  t.notOk(isNo({ ...unused, type: 'AppendEntriesReply', success: true }));
  t.notOk(isNo({ ...unused, type: 'RequestVoteReply', voteGranted: true }));
  t.notOk(isNo({ ...unused, type: 'AppendEntries' }));
  t.ok(isNo({ ...unused, type: 'RequestVoteReply', success: true }));
  t.end();
});

longTest('every rejection in a figure is called one, with its reason', (t) => {
  const rejections = told().filter(({ record: { effects = [] } }) =>
    effects.some((each) => each.type === 'send' && isNo(each.message)),
  );
  t.ok(rejections.length > 0);
  t.deepEqual(
    rejections
      .map(({ says }) => says)
      .filter((says) => !/(rejects|refuses|would not vote) [^.]+: /.test(says))
      .slice(0, 5),
    [],
  );
  t.notOk(told().some(({ says }) => /undefined|null|NaN/.test(says)));
  t.end();
});

longTest('the figures tell of elections, commits, replaced entries, and old leaders', (t) => {
  for (const sentence of [
    /. becomes leader in term \d\. It has 3 of 5 votes, a majority\./,
    /commits x=1 and answers the client “x=1 is done”\. Now x=1 is on 2 of 3 nodes, a majority\./,
    /the joint configuration is on 1 of 3 old and 2 of 3 new voters\. It needs a majority of each/,
    /conflicted with the leader's, and the leader's log wins/,
    /It led term 1, and steps down because it has seen a newer term\./,
    /rejects .'s entries: it has no entry \d+ of term \d\./,
    /refuses to vote for .: it has already voted for . in term \d\./,
  ])
    t.ok(
      told().some(({ says }) => sentence.test(says)),
      String(sentence),
    );
  t.end();
});

longTest("chapter 5's repairs leave it to Figure 8 whether an old entry is committed", (t) => {
  const repairs = told().filter(({ scenario }) => scenario.variant?.endsWith('own-term-commits'));
  t.deepEqual(
    repairs.map(({ says }) => says).filter((says) => /earlier term|f=10 is on/.test(says)),
    [],
  );
  const withMajorities = repairs.map(({ moment }) => narrateStep({ ...moment, shows: {} }).outcome);
  t.ok(withMajorities.some((says) => says.endsWith('earlier term, so A does not commit it yet.')));
  t.end();
});

longTest('a step is told truly, and without saying anything twice', (t) => {
  const all = told()
    .map(({ says }) => says)
    .join('\n');
  const right = {
    'a joint configuration is committed by both of its groups, before the next one is appended':
      /commits the joint configuration and appends the new configuration\. Now the joint configuration is on \d of 3 old and \d of 3 new/,
    'a log that is discarded is no snapshot': /B discards the log up to entry 4\./,
    'an entry keeps its name when a snapshot replaces it': /commits x=3, takes a snapshot/,
    'two configurations are told apart':
      /appends the new configuration and marks entry 2 as committed\./,
    'only a leader commits': /appends x=1 and marks the no-op as committed\./,
    'a node that has restarted has heard from nobody':
      /would not vote for .: it waits out a timeout first/,
    'a leader checks its quorum': /stays leader, because it has heard from a quorum/,
    'a chunk is stored': /stores a chunk of the snapshot/,
    'a repeated message changes nothing': /has these entries already, and keeps its log/,
    'a restart tells what is forgotten': /has lost its vote for A\./,
    'Paxos chooses a value': /learns that x=1 is chosen\./,
  };
  for (const [name, sentence] of Object.entries(right)) t.ok(sentence.test(all), name);
  const wrong = [
    /\b[01] of \d \w+ have\b|1 of 1/,
    /(appends|deletes) ([^,.]+),? and (commits|appends) \2[,.]/,
    /answers [^.]*answers /,
    /^([A-Z]) (?!majority)[^.]*\. \1 (?!majority)/m,
  ];
  for (const sentence of wrong) t.equal(sentence.exec(all)?.[0], undefined);
  t.end();
});

test('without the step before it, a consequence names the node and what it does', (t) => {
  const run = new Run(chapters[3].node, { nodes: ['A', 'B', 'C'] });
  const after = (act: () => void) => {
    const before = worldOf(run.cluster);
    act();
    run.settle();
    return describeConsequence(before, worldOf(run.cluster));
  };
  t.match(
    after(() => run.timeout('A')),
    /^A wins with \d of 3 votes, a majority\.$/,
  );
  t.equal(
    after(() => run.request('A', 'x=1')),
    'Now x=1 is on 3 of 3 nodes, a majority, so A commits it.',
  );
  t.end();
});

test('a running cluster says that the majority is gone for as long as it is', (t) => {
  const { simulation, others } = fiveWithLeader();
  let caption;
  const look = () =>
    (caption = nextCaption(caption, worldOf(simulation.run.cluster), simulation.notice)).says;
  look();
  for (const node of others.slice(0, 2)) simulation.make(`crash ${node}`);
  t.equal(look(), `${others[1]} crashes.`);
  simulation.make(`crash ${others[2]}`);
  const said = new Set([look()]);
  for (let frame = 0; frame < 100; frame++) {
    simulation.advance(10);
    said.add(look());
  }
  t.deepEqual(
    [...said],
    [
      'Only two of five nodes are running. Raft needs a majority to elect a leader or commit an entry.',
    ],
  );
  simulation.make(`restart ${others[0]}`);
  t.match(look(), /^Now a majority is up and connected/);
  t.end();
});

test('a leader that is cut off is said to commit nothing', (t) => {
  const { simulation, leader, others } = fiveWithLeader();
  const before = worldOf(simulation.run.cluster);
  simulation.run.act({ type: 'partition', groups: [[leader, others[0]], others.slice(1)] });
  const after = worldOf(simulation.run.cluster);
  t.equal(
    describeConsequence(before, after),
    `${leader} still thinks it leads, but it is down to 2 of 5 nodes, too few to commit an entry.`,
  );
  t.equal(describeConsequence(after, after), '', 'only once');
  t.end();
});

function lastCaption(chapter: string, script: (run: Run) => void): string {
  const trace = traceOf(chapter, script, ['A', 'B', 'C']);
  const { title, says } = deriveTurningPoints(trace, listTraceMoments(trace)).at(-1);
  return `${title}. ${says}`;
}

test('a caption does not repeat its title', (t) => {
  t.equal(
    lastCaption('01-roles', (run) => run.timeout('C')),
    'C becomes leader. C times out, and takes the lead without asking anybody.',
  );
  t.end();
});

test('a crash during a partition blames both', (t) => {
  const script = (run: Run) => {
    run.timeout('A');
    run.settle();
    run.partition(['A', 'B'], ['C']);
    run.crash('A');
  };
  t.match(
    lastCaption('03-voting', script),
    /^A crashes\. A was the leader\. With A down and the network split, a node can get at most one of three votes\./,
  );
  t.end();
});

test('nothing is said of a majority where nodes do not vote yet', (t) => {
  const run = new Run(chapters[1].node, { nodes: ['A', 'B', 'C'], seed: 1 });
  for (const node of ['A', 'B']) run.act({ type: 'crash', node });
  t.equal(describeMissingMajority(worldOf(run.cluster)), '');
  t.end();
});

test('a commit is told with the copies that the leader knows of, as the picture counts them', (t) => {
  const trace = traceOf('04-replication', (run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.deliverAll();
    run.deliver('AppendEntriesReply', 'B', 'A');
  });
  t.match(
    narrateStep(listTraceMoments(trace).at(-1)).outcome,
    /Now A knows that x=1 is on 2 of 3 nodes/,
  );
  t.end();
});

test('the summary of folded steps names a request that is not committed yet', (t) => {
  const trace = traceOf('04-replication', (run) => {
    run.timeout('A');
    run.roundTrip('RequestVote', 'A', 'B');
    run.request('A', 'x=1');
    run.crash('A');
  });
  t.match(describeSetupSteps(trace.steps, listTraceMoments(trace)), /client.*x=1.* A crashes/);
  t.end();
});
