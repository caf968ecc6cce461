// Chapter 14 adds two things that can happen to a disk: it is lost ("wiped"), or an operator forces
// a new cluster by rewriting its list of voters. These tests follow both through the simulation,
// traces (recorded runs), the website's playground, and the chapter's challenges (games).

import test from 'tape';
import { ledByA } from '../../chapters/11-membership/scenarios/lead.ts';
import { ImpossibleAct } from '../../lib/cluster/network.ts';
import { Run } from '../../lib/cluster/run.ts';
import { canonical } from '../../lib/node/canonical.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { recordScenario } from '../../lib/chapter/scenario.ts';
import { computeDisksByStep } from '../../lib/trace/trace.ts';
import { Simulation } from '../../apps/website/browser/playground/simulation.ts';
import {
  formatPlaygroundAddress,
  openPlaygroundLink,
  buildSimulationSetup,
} from '../../apps/website/browser/playground/address.ts';
import { chapterNamed } from '../support.ts';

const chapter = chapterNamed('14-operations');

test('a node that has lost its disk knows only the founding voters, even after another crash', (t) => {
  const founders = ['A', 'B', 'C'];
  const standingBy = ['D'];
  const run = new Run(chapter.node, ledByA(founders, standingBy));

  run.crash('B');
  run.restartEmpty('B');
  run.crash('B');
  run.restart('B');

  const { currentTerm, votedFor, log, configuration } = run.stateOf('B');
  t.same(
    [currentTerm, votedFor, log.lastIndex, configuration],
    [0, null, 0, [['A', 'B', 'C']]],
    'B has term 0, no vote, no entries, and the founders as its voters',
  );
  t.end();
});

test("the disks computed from a trace are those of the run, in each of the chapter's scenarios", (t) => {
  for (const scenario of chapter.scenarios) {
    const { trace, run } = recordScenario(chapter, scenario);

    const finalDisks = computeDisksByStep(trace).at(-1);

    for (const node of trace.header.nodes) {
      const realDisk = run.cluster.diskOf(node);
      t.equal(canonical(finalDisks[node]), canonical(realDisk), `${scenario.name} ${node}`);
    }
  }
  t.end();
});

test('a new cluster cannot be forced on a node whose voters never change', (t) => {
  // Chapter 8 has disks, but no membership changes yet.
  const run = new Run(chapterNamed('08-persistence').node, { nodes: ['A', 'B', 'C'] });
  run.crash('A');

  t.throws(() => run.forceNewCluster('A'), ImpossibleAct);
  t.end();
});

/** Wipes B's disk in the playground, opens a link to that run, and describes its last step. */
function wipeAndReopen(chapterName) {
  const options = { chapter: chapterNamed(chapterName), size: 3, without: [] };
  const simulation = new Simulation(buildSimulationSetup(options));
  simulation.advance(600);
  simulation.make('crash B');
  simulation.make('wipe B');

  const link = formatPlaygroundAddress(options, simulation);
  return openPlaygroundLink(link).shared.simulation.latestStepText;
}

test('the playground can wipe a disk from chapter 8 on, and a link replays that', (t) => {
  t.equal(wipeAndReopen('07-prevote'), 'B crashes.', 'chapter 7 has no disk to wipe');
  t.equal(wipeAndReopen('08-persistence'), 'B restarts with an empty disk.');
  t.end();
});

test('the playground reports no violation when disks are wiped, but only once that does harm', (t) => {
  const simulation = new Simulation(buildSimulationSetup({ chapter, size: 3, without: [] }));
  simulation.advance(600);

  for (const node of ['A', 'B', 'C']) simulation.make(`crash ${node}`);
  for (const node of ['A', 'B', 'C']) simulation.make(`wipe ${node}`);
  t.equal(simulation.violation, undefined, 'right after the wipe');

  simulation.advance(2000);
  t.ok(simulation.violation, 'after the nodes have started over');
  t.end();
});

test('the challenge to lose a committed write is lost once two safe disks store it', (t) => {
  const challenge = chapter.challenges.find(({ name }) => name === 'lost-disk-write');

  // The player may wipe only B's disk, but lets A replicate the write to C.
  const { lost } = playAttempt(chapter, challenge, ['talk A C']);

  t.match(lost.says, /^A and C both store x=1/);
  t.end();
});

test('the challenge to replace a node is lost once two of the three voters are down', (t) => {
  const challenge = chapter.challenges.find(({ name }) => name === 'replace-it');

  // B is down from the start, and the player can't restart a node.
  const { lost } = playAttempt(chapter, challenge, ['crash A']);

  t.match(lost.says, /A and B are down for good/);
  t.end();
});
