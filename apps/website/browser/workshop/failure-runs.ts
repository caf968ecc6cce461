// Turns a failure into a `LiveRun`, which the student can step through in a figure. The failure is
// either a lost attack, or a failing run of a test. Both are replayed from their "acts", such as
// delivering a message or crashing a node.

import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { withStartOnDisk } from '../../../../lib/chapter/start.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import { freshClusterScenario } from '../run/fresh-cluster.ts';
import type { LiveRun } from '../run/live-run.ts';
import { createLiveRun } from '../run/live-run.ts';
import type { FailingRun } from './grading-failure.ts';
import type { LostAttack } from './lost-attack.ts';

const describeMistake = (step: number, rule = 'your node') => ({
  step,
  title: `This is where ${rule} goes wrong`,
  says: '',
});

/** Builds a script that plays the acts, as far as the student's rules make them possible. */
function buildScenario({
  title,
  nodes,
  acts,
  outcome,
  cause,
}: Omit<FailingRun, 'violation' | 'opensWithViolation' | 'step'>): Scenario {
  return {
    ...freshClusterScenario(nodes.length),
    title,
    nodes,
    about: 'These nodes follow your rules.',
    outcome: { says: outcome, nodes: {} },
    script(run) {
      for (const [position, act] of acts.entries()) {
        if (position + 1 === cause?.step) {
          run.note(`${describeMistake(cause.step, cause.rule).title}.`);
        }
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
  ...createLiveRun(chapter, buildScenario({ ...run, title })),
  // `own` replaces the chapter's node. `isTold` means that the page already names the violation.
  own: withStartOnDisk(run.start, node),
  verdict: {
    violation: run.violation,
    isTold: run.opensWithViolation,
    mistake: run.cause && describeMistake(run.cause.step, run.cause.rule),
  },
});

export function buildAttackLiveRun(
  { attack, loss, isRuleHidden }: LostAttack,
  chapter: Chapter,
): LiveRun {
  // The `prologue` is the setup of an attack, and `blamed` is the step with the student's mistake.
  const { steps, story, blamed, node } = loss;
  const scenario: Scenario = {
    ...attack,
    name: 'attack',
    title: `Your ${isRuleHidden ? 'node' : attack.rule} on ${list(attack.targets)}, plus our rules`,
    about: story.network,
    outcome: { says: '', nodes: {} },
    script(run) {
      for (const { act, prologue } of steps) {
        const step = run.steps + 1;
        if (step === blamed?.step) run.note(`${describeMistake(step, attack.rule).title}.`);

        // A figure abbreviates the prologue, which must not hide the mistake or the last step.
        const firstEssentialStep = blamed?.step ?? steps.length;
        if (prologue && step < firstEssentialStep) run.prologue(() => run.attempt(act));
        else run.attempt(act);
      }
    },
  };
  return {
    ...createLiveRun(chapter, scenario),
    own: node,
    verdict: { violation: undefined, mistake: blamed && describeMistake(blamed.step, attack.rule) },
  };
}
