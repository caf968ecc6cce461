// Disks that are lost or forced: in the simulation, in traces, in the playground, and in the challenges of chapter 14.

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

test('a node that has lost its disk knows only the founders, also after the next crash', (t) => {
  const run = new Run(chapter.node, ledByA(['A', 'B', 'C'], ['D']));
  run.crash('B');
  run.restartEmpty('B');
  run.crash('B');
  run.restart('B');
  const { currentTerm, votedFor, log, configuration } = run.stateOf('B');
  t.same([currentTerm, votedFor, log.lastIndex, configuration], [0, null, 0, [['A', 'B', 'C']]]);
  t.end();
});

test('a trace tells what is on a disk that was lost or forced', (t) => {
  for (const scenario of chapter.scenarios) {
    const { trace, run } = recordScenario(chapter, scenario);
    const disks = computeDisksByStep(trace).at(-1);
    for (const node of trace.header.nodes)
      t.equal(
        canonical(disks[node]),
        canonical(run.cluster.diskOf(node)),
        `${scenario.name} ${node}`,
      );
  }
  t.end();
});

test('a new cluster cannot be forced on a node whose voters never change', (t) => {
  const run = new Run(chapterNamed('08-persistence').node, { nodes: ['A', 'B', 'C'] });
  run.crash('A');
  t.throws(() => run.forceNewCluster('A'), ImpossibleAct);
  t.end();
});

test('the playground loses disks once nodes have them, and its links keep that', (t) => {
  const wiped = (name) => {
    const options = { chapter: chapterNamed(name), size: 3, without: [] };
    const simulation = new Simulation(buildSimulationSetup(options));
    simulation.advance(600);
    simulation.make('crash B');
    simulation.make('wipe B');
    return openPlaygroundLink(formatPlaygroundAddress(options, simulation)).shared.simulation
      .latestStepText;
  };
  t.equal(wiped('07-prevote'), 'B crashes.');
  t.equal(wiped('08-persistence'), 'B restarts with an empty disk.');
  t.end();
});

test('the playground goes on after a lost disk, until it does harm', (t) => {
  const simulation = new Simulation(buildSimulationSetup({ chapter, size: 3, without: [] }));
  simulation.advance(600);
  for (const node of 'ABC') simulation.make(`crash ${node}`);
  for (const node of 'ABC') simulation.make(`wipe ${node}`);
  t.equal(simulation.violation, undefined);
  simulation.advance(2000);
  t.ok(simulation.violation);
  t.end();
});

test('the challenges say when they are lost', (t) => {
  const [lose, replace] = chapter.challenges;
  t.match(playAttempt(chapter, lose, ['talk A C']).lost.says, /^A and C both store x=1/);
  t.match(playAttempt(chapter, replace, ['crash A']).lost.says, /are down for good/);
  t.end();
});
