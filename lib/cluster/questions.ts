// Multiple-choice questions for the reader: their choices, the order in which those are shown, and how a run confirms the right
// one.

import type { NodeId, NodeState } from '../node/contract.ts';
import type { Narration } from './step.ts';

/** The choice of a reader who points at no node. */
export const noNode = 'None of them';

/** The choices of a question whose answer is yes. */
export const yes = ['Yes', 'No'];

/** The choices of a question whose answer is no. */
export const no = ['No', 'Yes'];

/** A trace has no choices, but an answer in it may begin with one. */
export function inferYesNoChoices(answer: string): readonly string[] {
  if (/^Yes[.,]/.test(answer)) return yes;
  return /^No[.,]/.test(answer) ? no : [];
}

/** These come last and in this order, not alphabetically. */
const lastChoices = [...yes, 'Both', 'Neither', noNode];

/** An order that says nothing about which choice is right. */
export const sortChoicesForDisplay = (choices: readonly string[]): string[] =>
  [...choices].sort(
    (one, other) =>
      lastChoices.indexOf(one) - lastChoices.indexOf(other) ||
      one.localeCompare(other, 'en', { numeric: true }),
  );

/** For each question of a run, in their order: the reasons against its wrong choices, by choice. A trace does not have them. */
export type WhyNot = readonly Readonly<Record<string, string>>[];

/** The reason against a choice in the latest question of these steps, if it has one of its own. */
export function findReasonAgainstChoice(
  choice: string | undefined,
  steps: readonly Pick<Narration, 'question'>[],
  whyNot: WhyNot = [],
): string | undefined {
  const asked = steps.filter(({ question }) => question).length;
  return choice === undefined ? undefined : whyNot[asked - 1]?.[choice];
}

/** Reads the right choice from the states after the step that a question is about. Undefined stands for no node. */
export type ChoiceReader = (states: ReadonlyMap<NodeId, NodeState>) => string | number | undefined;

export const fieldOf =
  (node: NodeId, field: 'role' | 'currentTerm' | 'votedFor' | 'commitIndex'): ChoiceReader =>
  (states) =>
    states.get(node)?.[field] ?? undefined;

export const hasVotedFor =
  (voter: NodeId, candidate: NodeId): ChoiceReader =>
  (states) =>
    states.get(voter)?.votedFor === candidate ? 'Yes' : 'No';

export const leaderOfTerm =
  (term: number): ChoiceReader =>
  (states) =>
    [...states].find(([, { role, currentTerm }]) => role === 'leader' && currentTerm === term)?.[0];
