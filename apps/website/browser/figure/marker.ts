// Reads what the marker `picture` says about a figure: its run, what to watch for, and its switch for a rule.

import type { Invitation } from '../../../../lib/chapter/invitation.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { Place } from '../run/address.ts';

export interface RuleSwitch {
  /** The rule in a few plain words. */
  readonly label: string;
  readonly without: readonly Part[];
  /** For how many steps the cluster then runs by itself, if the harm takes longer than the recorded acts. */
  readonly moves: readonly number[];
  /** How the run ends without the rule. */
  readonly ending: string;
}

export interface FigureMarker {
  readonly run: string;
  /** What to watch for while pressing Next. */
  readonly watchFor?: string | undefined;
  readonly rule?: RuleSwitch | undefined;
}

/** A run, with what its lesson adds to it. */
export interface Figure {
  /** The run as it was recorded, where it gets interesting. */
  readonly original: Place;
  readonly marker?: FigureMarker | undefined;
  readonly invitation?: Invitation | undefined;
}

/** The reverse of `partName`. */
function partNamed(name: string): Part {
  const [rule = '', condition] = name.split(' / ');
  if (condition === 'as before') return { rule, asBefore: true };
  return condition === undefined ? { rule } : { rule, condition };
}

/** `argument` is what follows `picture:`, as in `late-vote | try: Press Next.` Throws if it makes no sense. */
export function figureMarker(argument: string): FigureMarker {
  const [run = '', ...rest] = argument.trim().split(' | ');
  const fields = new Map(
    rest.map((field) => {
      const [, name, text] = /^(try|switch|without|steps|ending): (.+)$/.exec(field) ?? [];
      if (!text)
        throw new Error(`expected try:, switch:, without:, steps:, or ending:, but got ${field}`);
      return [name, text];
    }),
  );
  const [label, parts, ending] = ['switch', 'without', 'ending'].map((name) => fields.get(name));
  const figure = { run, watchFor: fields.get('try') };
  const moves = fields.has('steps') ? [Number(fields.get('steps'))] : [];
  if (!moves.every(Number.isInteger)) throw new Error('expected a number after steps:');
  if (label && parts && ending)
    return {
      ...figure,
      rule: { label, without: parts.split(' + ').map(partNamed), moves, ending },
    };
  if (label || parts || ending) throw new Error('a switch needs switch:, without:, and ending:');
  return figure;
}
