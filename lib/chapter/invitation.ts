// A figure is an interactive run in a lesson. This file defines two things that a figure can offer
// its reader: an invitation to a small experiment, and a switch that turns a rule off.
//
// Each has an outcome, which is a sentence plus the values of the nodes' fields that make it true.
// The figure shows the sentence only at a moment (the state after a step) that has those values.

import { differences } from '../node/canonical.ts';
import type { Part } from '../rules/node.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import type { Outcome } from '../trace/trace.ts';

/** An experiment that starts at the step at which the figure opens. */
export interface Invitation {
  /**
   * The moves that the reader is to make, such as `crash A` (see lib/cluster/moves.ts). The figure
   * asks for each move in the words of its menu.
   */
  readonly moves: readonly string[];
  /** The question that the experiment answers. */
  readonly asks: string;
  /** The answer. After the moves, the Next button stops at the first moment that matches it. */
  readonly outcome: Omit<Outcome, 'violates'>;
  /** An extra condition on that moment, in case the outcome's fields match too early. */
  readonly when?: (moment: Moment) => boolean;
  /** What has to stay true for the answer to stay on the screen, if its fields go on changing. */
  readonly afterward?: (moment: Moment) => boolean;
}

/** A switch that replays the acts of a run without a rule. */
export interface RuleSwitch {
  /** The rule in a few plain words. */
  readonly label: string;
  /** The rules or conditions that the switch turns off. */
  readonly without: readonly Part[];
  /** How many more steps the cluster takes by itself, if the recorded acts end before the harm. */
  readonly steps?: number;
  /**
   * The result. The run ends at the first moment at which the outcome's fields match, and the
   * property that it names in `violates` has been violated.
   */
  readonly outcome: Outcome;
}

/** Both tables are keyed by the name of the run. */
export type Invitations = Readonly<Record<string, Invitation>>;
export type Switches = Readonly<Record<string, RuleSwitch>>;

/** Whether every field that the outcome lists has the listed value at this moment. */
export const hasOutcomeFields = ({ nodes }: Outcome, { world }: Moment): boolean =>
  Object.entries(nodes).every(
    ([node, fields]) => differences(fields, world.states[node] ?? {}).length === 0,
  );
