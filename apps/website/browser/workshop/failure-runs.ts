// Makes the run of a figure from a lost attack, or from another run that fails.

import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { withStartOnDisk } from '../../../../lib/chapter/start.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import { freshClusterScenario } from '../run/fresh-cluster.ts';
import type { LiveRun } from '../run/live-run.ts';
import { createLiveRun } from '../run/live-run.ts';
import type { FailingRun } from './grading-worker.ts';
import type { LostAttack } from './lost-attack.ts';

const mistakeAt = (step: number, rule = 'your node') => ({
  step,
  title: `This is where ${rule} goes wrong`,
  says: '',
});

/** These acts, as far as the student's rules make them possible. */
function scenarioOf({
  title,
  nodes,
  acts,
  outcome,
  cause,
}: Omit<FailingRun, 'violation' | 'isTold' | 'step'>): Scenario {
  return {
    ...freshClusterScenario(nodes.length),
    title,
    nodes,
    about: 'These nodes follow your rules.',
    outcome: { says: outcome, nodes: {} },
    script(run) {
      for (const [index, act] of acts.entries()) {
        if (index + 1 === cause?.step) run.note(`${mistakeAt(cause.step, cause.rule).title}.`);
        run.attempt(act);
      }
    },
  };
}

export const buildFailureLiveRun = (
  run: FailingRun,
  title: string,
  chapter: Chapter,
  node: RaftNode,
): LiveRun => ({
  ...createLiveRun(chapter, scenarioOf({ ...run, title })),
  own: withStartOnDisk(run.start, node),
  verdict: {
    violation: run.violation,
    isTold: run.isTold,
    mistake: run.cause && mistakeAt(run.cause.step, run.cause.rule),
  },
});

export function buildAttackLiveRun({ attack, loss }: LostAttack, chapter: Chapter): LiveRun {
  const { steps, story, blamed, node } = loss;
  const scenario: Scenario = {
    ...attack,
    name: 'attack',
    title: `Your ${attack.rule} in ${list(attack.targets)}, among our rules`,
    about: story.network,
    outcome: { says: '', nodes: {} },
    script(run) {
      for (const { act, prologue } of steps) {
        if (run.steps + 1 === blamed?.step) {
          run.note(`${mistakeAt(blamed.step, attack.rule).title}.`);
        }
        if (prologue && run.steps + 1 < (blamed?.step ?? steps.length)) {
          run.prologue(() => run.attempt(act));
        } else run.attempt(act);
      }
    },
  };
  return {
    ...createLiveRun(chapter, scenario),
    own: node,
    verdict: { violation: undefined, mistake: blamed && mistakeAt(blamed.step, attack.rule) },
  };
}
