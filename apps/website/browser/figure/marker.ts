// Reads what the marker `picture` says about a figure: its run, what to try in it, and its switch for a rule.

import type { Part } from '../../../../lib/rules/node.ts';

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
  /** What to try at the step at which the figure opens. */
  readonly invitation?: string | undefined;
  readonly rule?: RuleSwitch | undefined;
}

/** The reverse of `partName`. */
function partNamed(name: string): Part {
  const [rule = '', condition] = name.split(' / ');
  if (condition === 'as before') return { rule, asBefore: true };
  return condition === undefined ? { rule } : { rule, condition };
}

/** `argument` is what follows `picture:`, as in `late-vote | try: Click A.` Throws if it makes no sense. */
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
  const figure = { run, invitation: fields.get('try') };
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
