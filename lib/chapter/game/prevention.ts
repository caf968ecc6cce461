// In many challenges, the player beats nodes that have a flaw, such as a missing rule. Afterward,
// we replay the winning moves against the real rules, and show why they no longer win. This file
// finds the step that makes the difference, and describes how the replay ends.

import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import type { Part, RuleNode } from '../../rules/node.ts';
import { list } from '../../trace/format-values.ts';
import type { Attempt } from './attempt.ts';
import { playAttempt } from './attempt.ts';
import type { Challenge } from '../challenge.ts';
import { findChallengeFlaw, selectChallengeNode } from '../challenge.ts';
import { describeStepDifference } from './step-difference.ts';
import type { Chapter } from '../scenario.ts';
import { resolveChapterNode } from '../scenario.ts';
import type { ContradictionMark } from '../../presentation/moment/contradictions.ts';
import { diffNodeLogs } from '../../presentation/narrator/changes.ts';

export interface Prevention {
  /** The number of the decisive step, in the run with the real rules. */
  readonly step: number;
  /** What the node does, and what it would have done without the real rule. */
  readonly says: string;
  /** A sentence that names the rule, and the condition that decides. */
  readonly because: string;
  /** What the picture highlights. */
  readonly marks: readonly ContradictionMark[];
}

/**
 * Finds the step at which the real rules prevent the win. Returns undefined if the moves win
 * against the real rules, too. `realAttempt` is the replay of the winning moves with those rules.
 *
 * The first difference need not be the decisive one: the two versions may differ in many steps,
 * such as in each write to disk. So this corrects one kind of difference after another in the
 * flawed nodes, until the moves no longer win.
 */
export function findPrevention(
  chapter: Chapter,
  challenge: Challenge,
  realAttempt: Attempt,
): Prevention | undefined {
  const flaw = findChallengeFlaw(challenge);
  if (!flaw || realAttempt.wonAt !== undefined) return undefined;

  const realNode = chapter.node;
  const flawedNode = resolveChapterNode(chapter, selectChallengeNode(challenge));
  const describeDifference = (state: NodeState, event: NodeEvent) =>
    describeStepDifference(
      state,
      event,
      realNode.step(state, event),
      flawedNode.step(state, event),
    );

  // A kind of difference is identified by the sentence that describes it. The loop below adds to
  // this set, and so makes `partlyCorrectedNode` more and more like the real node.
  const corrected = new Set<string>();
  const partlyCorrectedNode: RuleNode = {
    ...flawedNode,
    step(state, event) {
      const difference = describeDifference(state, event);
      const isCorrected = difference !== undefined && corrected.has(difference);
      return isCorrected ? realNode.step(state, event) : flawedNode.step(state, event);
    },
  };

  const moveNames = realAttempt.moves.map(({ name }) => name);
  function movesStillWin(): boolean {
    const partlyCorrectedChapter = { ...chapter, node: partlyCorrectedNode };
    const useChapterNode = true;
    const { wonAt } = playAttempt(partlyCorrectedChapter, challenge, moveNames, useChapterNode);
    return wonAt !== undefined;
  }

  const playerSteps = realAttempt.trace.steps.slice(realAttempt.setupStepCount);
  for (const { step, node: nodeId = '', event } of playerSteps) {
    const state = realAttempt.worlds[step - 1]?.states[nodeId];
    if (!state || !event) continue;

    const difference = describeDifference(state, event);
    if (difference === undefined || corrected.has(difference)) continue;

    corrected.add(difference);
    if (movesStillWin()) continue;

    const because = describeDecidingRule(realNode, flaw, state, event);
    return { step, says: difference, because, marks: [{ node: nodeId }] };
  }
  return undefined;
}

function describeDecidingRule(
  node: RuleNode,
  flaw: Part,
  state: NodeState,
  event: NodeEvent,
): string {
  const rule = node.rules.find(({ name }) => name === flaw.rule);
  const explanation = node.explain(state, event).find((each) => each.rule === rule);
  const failedCondition = explanation?.refused;
  if (failedCondition === undefined) return `The rule ${flaw.rule} says: ${rule?.says}`;

  // If the flaw is one missing condition, name it. Otherwise, name the first one that failed.
  const condition = flaw.condition ?? failedCondition;
  return `The rule ${flaw.rule} has the condition “${condition}”, which is not met here.`;
}

export function describeOutcomeWithRealRules(realAttempt: Attempt): string {
  if (realAttempt.wonAt !== undefined) {
    return 'These moves reach the goal with the real rules, too.';
  }

  const sentences = ['With the real rules, your moves do not reach the goal.'];

  const skippedCount = realAttempt.moves.filter(({ isPossible }) => !isPossible).length;
  if (skippedCount > 0) {
    const verb = skippedCount === 1 ? 'is' : 'are';
    sentences.push(`${skippedCount} of them ${verb} no longer possible.`);
  }

  const overwritten = listOverwrittenCommands(realAttempt);
  if (overwritten.length === 1) {
    sentences.push(
      `${overwritten[0]} is overwritten, and that is fine: it was never committed, so no client was told that it was done.`,
    );
  } else if (overwritten.length > 1) {
    sentences.push(
      `${list(overwritten)} are overwritten, and that is fine: they were never committed, so no client was told that they were done.`,
    );
  }
  return sentences.join(' ');
}

/** Lists the commands that a node has deleted from its log, and that no node has committed. */
function listOverwrittenCommands({ worlds, setupStepCount, trace }: Attempt): string[] {
  const allStates = worlds.flatMap((world) => Object.values(world.states));
  const mayBeCommitted = (index: number, term: number) =>
    allStates.some((state) => {
      if (index > (state.commitIndex ?? 0)) return false;

      // If a snapshot has replaced the entry, its term is unknown, and may have been this one.
      const committedTerm = logOf(state).termAt(index) ?? term;
      return committedTerm === term;
    });

  const commands = new Set<string>();
  for (const { step, node = '' } of trace.steps.slice(setupStepCount)) {
    const before = worlds[step - 1]?.states[node] ?? {};
    const after = worlds[step]?.states[node] ?? {};
    const { old: oldLog, from: firstChangedIndex } = diffNodeLogs(before, after);
    for (const [offset, { command, term }] of oldLog.entriesFrom(firstChangedIndex).entries()) {
      if (command === noOp || mayBeCommitted(firstChangedIndex + offset, term)) continue;
      commands.add(command);
    }
  }

  // Leave out a command that a client sent again, and that was applied from another entry.
  const isApplied = (command: string) =>
    trace.steps.some(({ effects = [] }) =>
      effects.some((effect) => effect.type === 'apply' && effect.command === command),
    );
  return [...commands].filter((command) => !isApplied(command));
}
