// A lesson can ask its reader to predict the next step of a run, as a multiple-choice question
// (`Run.ask`). The script lists the right choice first. This file has the common choices, the order
// in which choices are shown, and functions that check the right choice against the run.

import type { NodeId, NodeState } from '../node/contract.ts';
import type { Narration } from './step.ts';

/** The choice for "no node" in a question whose choices are nodes. */
export const noNode = 'None of them';

/** The choices of a question whose answer is yes. */
export const yes = ['Yes', 'No'];

/** The choices of a question whose answer is no. */
export const no = ['No', 'Yes'];

/**
 * Derives the choices from an answer that begins with "Yes" or "No", and otherwise returns none. A
 * recorded run stores answers but no choices, so this also restores them.
 */
export function inferYesNoChoices(answer: string): readonly string[] {
  if (/^Yes[.,]/.test(answer)) return yes;
  return /^No[.,]/.test(answer) ? no : [];
}

/** These choices are shown last and in this order, not alphabetically. */
const lastChoices = [...yes, 'Both', 'Neither', noNode];

/** Sorts the choices, so that their order does not give away which is right. */
export const sortChoicesForDisplay = (choices: readonly string[]): string[] => [
  ...choices
    .filter((choice) => !lastChoices.includes(choice))
    .sort((one, other) => one.localeCompare(other, 'en', { numeric: true })),
  ...choices
    .filter((choice) => lastChoices.includes(choice))
    .sort((one, other) => lastChoices.indexOf(one) - lastChoices.indexOf(other)),
];

/**
 * For each question of a run, in order, a map from a wrong choice to the reason why it is wrong. A
 * recorded run does not store these reasons.
 */
export type WhyNot = readonly Readonly<Record<string, string>>[];

/** Returns why a choice in the latest question of these steps is wrong, if `whyNot` says. */
export function findReasonAgainstChoice(
  choice: string | undefined,
  steps: readonly Pick<Narration, 'question'>[],
  whyNot: WhyNot = [],
): string | undefined {
  if (choice === undefined) return undefined;

  const questionCount = steps.filter(({ question }) => question).length;
  const reasonsForLatestQuestion = whyNot[questionCount - 1];
  return reasonsForLatestQuestion?.[choice];
}

/**
 * Computes the right choice from the nodes' states after the step that a question is about.
 * Undefined stands for `noNode`.
 */
export type ChoiceReader = (states: ReadonlyMap<NodeId, NodeState>) => string | number | undefined;

/** Reads a field of a node. A null, as in a `votedFor` without a vote, also becomes `noNode`. */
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
  (states) => {
    for (const [id, { role, currentTerm }] of states) {
      if (role === 'leader' && currentTerm === term) return id;
    }
    return undefined;
  };
