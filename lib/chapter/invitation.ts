// What a figure invites its reader to do: to carry out a small experiment, or to switch a rule off. Each has an outcome, as a
// scenario has, and the figure says its sentence only at a moment that has its facts.

import { differences } from '../node/canonical.ts';
import type { Part } from '../rules/node.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import type { Outcome } from '../trace/trace.ts';

/** An experiment, from the step at which the figure opens. */
export interface Invitation {
  /** What to do to which nodes, such as `crash A` (lib/cluster/moves.ts). The figure asks for each in the words of its menu. */
  readonly moves: readonly string[];
  /** The question that the experiment answers. */
  readonly asks: string;
  /** The answer. Next stops at the first moment after the moves that has its fields. */
  readonly outcome: Omit<Outcome, 'violates'>;
  /** What else has to be true of that moment, if the fields have their values too early. */
  readonly when?: (moment: Moment) => boolean;
  /** What has to stay true for the answer to stay on the screen, if its fields go on changing. */
  readonly afterward?: (moment: Moment) => boolean;
}

/** A switch that replays the acts of a run without a rule. */
export interface RuleSwitch {
  /** The rule in a few plain words. */
  readonly label: string;
  readonly without: readonly Part[];
  /** For how many steps the cluster then runs by itself, if the harm takes longer than the recorded acts. */
  readonly steps?: number;
  /** What comes of it. The run ends at the first moment that has these fields, and has violated that property. */
  readonly outcome: Outcome;
}

/** By the name of the run. */
export type Invitations = Readonly<Record<string, Invitation>>;
export type Switches = Readonly<Record<string, RuleSwitch>>;

/** Whether the nodes have the fields of an outcome. */
export const hasOutcomeFields = ({ nodes }: Outcome, { world }: Moment): boolean =>
  Object.entries(nodes).every(
    ([node, fields]) => differences(fields, world.states[node] ?? {}).length === 0,
  );
