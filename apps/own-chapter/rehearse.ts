// Plays the scripts of an own chapter with its solution, so that a mistake in one is reported with
// its place, and not from deep inside the stepper or the grader. Whether the solution passes the
// goals, attacks, and checks is a question for `grade --solution`.

import { AttackLost } from '../../lib/chapter/attack.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import { listChapterProperties } from '../../lib/chapter/scenario.ts';
import { Run } from '../../lib/cluster/run.ts';
import { differences } from '../../lib/node/canonical.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { WaitingRun } from '../../lib/trials/drivers/waiting-run.ts';
import { playTrial } from '../../lib/trials/trial.ts';
import { blameChapter, DefinitionMistake } from './mistakes.ts';

/** Throws UsageError if a scenario can't be played to its end. Every command records them. */
export function rehearseScenarios(chapter: Chapter, folder: string): void {
  for (const scenario of chapter.scenarios) playScenario(chapter, folder, scenario);
}

/**
 * Throws UsageError if a scenario misses its outcome, or if a check, a goal, or an attack throws.
 * It does nothing for a chapter of the book, or for a handout, which has no solution to play.
 */
export function rehearseChapter(chapter: Chapter): void {
  const { folder, base, recorded, rubric, scenarios, attacks = [] } = chapter;
  if (folder === undefined || !base || recorded) return;

  const inherited = listChapterProperties(base);
  const ownChecks = listChapterProperties(chapter).filter((each) => !inherited.includes(each));
  for (const [position, scenario] of scenarios.entries()) {
    const run = playScenario(chapter, folder, scenario);
    blameChapter(folder, undefined, () => assertOutcome(scenario, position, run));

    for (const property of ownChecks) {
      play(chapter, folder, `The check '${property.name}'`, (node) => {
        const checked = new Run(node, { ...scenario, properties: [property] });
        for (const act of run.acts) checked.attempt(act);
      });
    }
  }

  for (const goal of rubric.goals.filter((each) => !base.rubric.goals.includes(each))) {
    play(chapter, folder, `The goal '${goal.name}'`, (node) =>
      playTrial(goal, node, 0, ownChecks, rubric.abilities),
    );
  }

  for (const { name, nodes, start, clockRates, play: script } of attacks) {
    const options = { nodes, ...(start && { start }), ...(clockRates && { clockRates }) };
    play(chapter, folder, `The attack '${name}'`, (node) => {
      try {
        script(new WaitingRun(node, options));
      } catch (error) {
        if (!(error instanceof AttackLost)) throw error;
      }
    });
  }
}

const playScenario = (chapter: Chapter, folder: string, scenario: Scenario): Run =>
  play(chapter, folder, `The scenario '${scenario.name}'`, (node) => {
    const run = new Run(node, scenario);
    scenario.script(run);
    return run;
  });

/** A run keeps only the message of a node's exception, so this catches it with its stack. */
function play<T>({ node }: Chapter, folder: string, what: string, script: (node: RaftNode) => T) {
  const thrown: unknown[] = [];
  const step: RaftNode['step'] = (state, event) => {
    try {
      return node.step(state, event);
    } catch (error) {
      thrown.push(error);
      throw error;
    }
  };

  try {
    return blameChapter(folder, what, () => script({ ...node, step }));
  } finally {
    // The node's exception wins, because the script may have failed as a result.
    blameChapter(folder, 'The solution', () => {
      if (thrown.length > 0) throw thrown[0];
    });
  }
}

function assertOutcome({ name, nodes, outcome }: Scenario, position: number, run: Run): void {
  for (const [id, fields] of Object.entries(outcome.nodes)) {
    const path = ['scenarios', position, 'outcome', 'nodes', id];
    if (!nodes.includes(id)) {
      throw new DefinitionMistake(path, `The scenario '${name}' has no node named '${id}'.`);
    }

    const state = run.stateOf(id);
    for (const [field, expected] of Object.entries(fields)) {
      if (differences({ [field]: expected }, state).length === 0) continue;

      const actual = JSON.stringify(Reflect.get(state, field));
      const problem = `The scenario '${name}' does not reach its outcome: ${id} ends with ${field} = ${actual}, not ${JSON.stringify(expected)}. Fix the script, the outcome, or the solution.`;
      throw new DefinitionMistake([...path, field], problem);
    }
  }
}
