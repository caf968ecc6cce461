// Replays winning moves against the real rules, and finds the step at which those rules prevent the win.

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
  /** A step of the run with the real rules. */
  readonly step: number;
  /** What the node does, and what it would have done without the real rule. */
  readonly says: string;
  /** The rule, and the condition that decides. */
  readonly because: string;
  readonly marks: readonly ContradictionMark[];
}

/**
 * The real rules may differ in many steps, such as in each write to a disk. So this corrects one difference after another in
 * the flawed nodes, until the moves no longer win. Undefined if they win against the real rules, too.
 */
export function findPrevention(
  chapter: Chapter,
  challenge: Challenge,
  real: Attempt,
): Prevention | undefined {
  const flaw = findChallengeFlaw(challenge);
  if (!flaw || real.wonAt !== undefined) return undefined;
  const flawed = resolveChapterNode(chapter, selectChallengeNode(challenge));
  const differenceIn = (state: NodeState, event: NodeEvent) =>
    describeStepDifference(
      state,
      event,
      chapter.node.step(state, event),
      flawed.step(state, event),
    );
  const corrected = new Set<string | undefined>();
  const node: RuleNode = {
    ...flawed,
    step: (state, event) =>
      (corrected.has(differenceIn(state, event)) ? chapter.node : flawed).step(state, event),
  };
  const names = real.moves.map(({ name }) => name);
  for (const { step, node: id = '', event } of real.trace.steps.slice(real.setupStepCount)) {
    const state = real.worlds[step - 1]?.states[id];
    const says = state && event && differenceIn(state, event);
    if (!state || !event || says === undefined || corrected.has(says)) continue;
    corrected.add(says);
    if (playAttempt({ ...chapter, node }, challenge, names, true).wonAt !== undefined) continue;
    const because = sayRule(chapter.node, flaw, state, event);
    return { step, says, because, marks: [{ node: id }] };
  }
  return undefined;
}

function sayRule(node: RuleNode, flaw: Part, state: NodeState, event: NodeEvent): string {
  const rule = node.rules.find(({ name }) => name === flaw.rule);
  const { refused } = node.explain(state, event).find((each) => each.rule === rule) ?? {};
  const name = `The rule ${flaw.rule}`;
  return refused === undefined
    ? `${name} says: ${rule?.says}`
    : `${name} has the condition “${flaw.condition ?? refused}”, and here it is not met.`;
}

/** How the moves end against the real rules. */
export function describeOutcomeWithRealRules(real: Attempt): string {
  if (real.wonAt !== undefined) return 'These moves reach the goal with the real rules, too.';
  const skipped = real.moves.filter(({ isPossible }) => !isPossible).length;
  const [lost, ...more] = overwrittenIn(real);
  return [
    'The real rules keep the same moves from reaching the goal.',
    skipped > 0 && `${skipped} of them ${skipped === 1 ? 'is' : 'are'} no longer possible.`,
    lost !== undefined &&
      (more.length === 0
        ? `${lost} is overwritten, and that is fine: it was never committed, so no client was told that it was done.`
        : `${list([lost, ...more])} are overwritten, and that is fine: they were never committed, so no client was told that they were done.`),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The commands that a node has deleted from its log, and that no node has ever committed. */
function overwrittenIn({ worlds, setupStepCount: begins, trace }: Attempt): string[] {
  const states = worlds.flatMap((world) => Object.values(world.states));
  const mayBeCommitted = (index: number, term: number) =>
    states.some(
      (state) => index <= (state.commitIndex ?? 0) && (logOf(state).termAt(index) ?? term) === term,
    );
  const commands = trace.steps.slice(begins).flatMap(({ step, node = '' }) => {
    const stateAfter = (count: number) => worlds[count]?.states[node] ?? {};
    const { old, from } = diffNodeLogs(stateAfter(step - 1), stateAfter(step));
    return old
      .entriesFrom(from)
      .filter(({ command, term }, place) => command !== noOp && !mayBeCommitted(from + place, term))
      .map(({ command }) => command);
  });
  // A client may have asked for the same again, with more luck.
  const isApplied = (command: string) =>
    trace.steps.some(({ effects = [] }) =>
      effects.some((effect) => effect.type === 'apply' && effect.command === command),
    );
  return [...new Set(commands)].filter((command) => !isApplied(command));
}
