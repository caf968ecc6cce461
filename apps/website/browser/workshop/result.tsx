// The cluster beside an exercise: the run in which the student's rules fail, or that of the step they have just written, or else those rules at work.

import { useMemo } from 'preact/hooks';
import type { TriedStep } from '../../../../lib/exercise/steps.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import { startingFrom } from '../../../../lib/chapter/start.ts';
import { freshCluster } from '../fresh.ts';
import { Live } from '../live.tsx';
import type { LiveRun } from '../live-run.ts';
import { asRecorded } from '../live-run.ts';
import { SimulationView } from '../playground/simulation-view.tsx';
import type { Tried } from './checker.ts';
import type { FailingRun } from './grading-worker.ts';

interface Props {
  readonly chapter: Chapter;
  /** Nothing while all rules are ours. */
  readonly tried: Tried | undefined;
  /** The node that has last reached a milestone. It runs while the next one has no run to show. */
  readonly passed: Tried | undefined;
  readonly step: TriedStep | undefined;
  /** True if the text has changed since. */
  readonly isOld: boolean;
  /** The step that the student has asked for. Each request is a new object. */
  readonly asked: { readonly step: number } | undefined;
}

export function Result({ chapter, tried, passed, step, isOld, asked }: Props) {
  const run = tried?.failed?.run;
  const original = useMemo(() => {
    if (run) return { live: liveRunOf(run, chapter, tried.node), step: asked?.step ?? run.step };
    if (!tried || tried.failed || !step) return undefined;
    return { live: runOfStep(step, chapter, tried.node), step: step.acts.length };
  }, [run, asked, tried?.failed, step]);
  const title = !tried
    ? 'Our rules, until you write yours'
    : isOld
      ? 'Your rules, before your last change'
      : run
        ? 'Your rules, step by step'
        : original
          ? `Your rules, in the run of step ${step?.number}`
          : 'Your rules, running';
  const isStuck = tried?.failed !== undefined && !original;
  const running = isStuck ? passed : tried;
  if (isStuck && !passed) return <h2 class="quiet">Your rules cannot run yet.</h2>;
  return (
    <>
      <h2 class="quiet">
        {isStuck ? `Your rules, as they were when you reached ${passed?.assignment.title}` : title}
      </h2>
      {original ? (
        <Live key={original} original={original} />
      ) : (
        <SimulationView
          key={running?.node}
          node={running?.node ?? chapter.node}
          rules={(running?.assignment ?? chapter).node.rules}
          size={3}
        />
      )}
    </>
  );
}

/** These acts, as far as the student's rules make them possible. */
function scenarioOf({
  title,
  nodes,
  acts,
  outcome,
  cause,
}: Omit<FailingRun, 'violation' | 'isTold' | 'step'>): Scenario {
  return {
    ...freshCluster(nodes.length),
    title,
    nodes,
    about: 'These nodes follow your rules.',
    outcome: { says: outcome, nodes: {} },
    script(run) {
      for (const [index, act] of acts.entries()) {
        if (index + 1 === cause?.step) run.note(`This is where ${cause.rule} goes wrong.`);
        run.attempt(act);
      }
    },
  };
}

const liveRunOf = (run: FailingRun, chapter: Chapter, node: RaftNode): LiveRun => ({
  ...asRecorded(chapter, scenarioOf({ ...run, title: 'The failing run' })),
  own: startingFrom(run.start, node),
  verdict: { violation: run.violation, isTold: run.isTold },
});

function runOfStep({ step, acts, wrong }: TriedStep, chapter: Chapter, node: RaftNode): LiveRun {
  const { goal: title, about, nodes, start, shows } = step;
  const outcome = wrong ?? about;
  const scenario = {
    ...scenarioOf({ title, nodes, acts, outcome }),
    ...(start && { start }),
    ...(shows && { shows }),
  };
  return { ...asRecorded(chapter, scenario), own: node, verdict: { violation: undefined } };
}
