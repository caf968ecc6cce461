// Blame for a list of rules: put in all our rules, and give the student's back one at a time, as long as the failing run still
// passes. What cannot be given back is to blame.

import { differences } from '../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, RaftNode, StepResult } from '../node/contract.ts';
import type { ByRule } from '../rules/by-rule.ts';
import { byRule } from '../rules/by-rule.ts';
import type { RuleNode } from '../rules/node.ts';
import { listenersTo } from '../rules/step.ts';
import { compareEffects } from '../scenario/effects.ts';
import type { Cause, Evidence } from './evidence.ts';
import { stepsIn, valuesIn } from './evidence.ts';
import { causeInInit } from './wrong-start.ts';

/** Undefined if our rules cannot work with the state of this node, or if no single rule makes the difference. */
export function bySwapping(
  reference: RuleNode,
  node: RaftNode,
  theirs: ByRule,
  evidence: Evidence,
): Cause | undefined {
  const ours = byRule(reference);
  const fresh = node.init('A', ['B', 'C']);
  if (!ours || Object.keys(reference.init('A', ['B', 'C'])).some((field) => !(field in fresh)))
    return undefined;
  const mixer = new RuleMixer(reference, ours, node, theirs);
  const suspects = mixer.differencesIn(evidence);
  const swapped = new Set(suspects.keys());
  const decisiveReplays = evidence.replays.filter(
    (fails) => fails(mixer.with(new Set())) && !fails(mixer.with(swapped)),
  );
  // A harmless difference early in a run can derail all of it, so the earliest are given back first.
  for (const rule of suspects.keys()) {
    swapped.delete(rule);
    if (decisiveReplays.some((fails) => fails(mixer.with(swapped)))) swapped.add(rule);
  }
  const [blamed] = swapped;
  return blamed === undefined ? undefined : suspects.get(blamed)?.();
}

/** What a rule does with an event, or throws. */
interface RuleResult extends StepResult<NodeState> {
  readonly isFired: boolean;
  /** Whether later rules do not see the event. */
  readonly isLast: boolean;
  readonly error?: unknown;
}

class RuleMixer {
  private readonly reference: RuleNode;
  private readonly ours: ByRule;
  private readonly node: RaftNode;
  private readonly theirs: ByRule;
  /** The student's order, with those of our rules that are missing there. */
  private readonly order: string[];

  constructor(reference: RuleNode, ours: ByRule, node: RaftNode, theirs: ByRule) {
    [this.reference, this.ours, this.node, this.theirs] = [reference, ours, node, theirs];
    this.order = [...new Set(theirs.rules.map(({ name }) => name))];
    let place = -1;
    for (const { name } of ours.rules) {
      if (!this.order.includes(name)) this.order.splice(place + 1, 0, name);
      place = this.order.indexOf(name);
    }
  }

  /** The student's node, with ours in place of these rules. */
  with(swapped: ReadonlySet<string>): RaftNode {
    return {
      init: (...given) => ({
        ...this.node.init(...given),
        ...(swapped.has('init') && this.reference.init(...given)),
      }),
      step: (before, event) => {
        const effects: Effect[] = [];
        let state = before;
        for (const rule of this.order) {
          const done = resultOfRule(
            swapped.has(rule) ? this.ours : this.theirs,
            rule,
            state,
            event,
          );
          if ('error' in done) throw done.error;
          state = done.state;
          effects.push(...done.effects);
          if (done.isLast) break;
        }
        return { state, effects };
      },
    };
  }

  /** The rules that do something else than ours in the failing run, the earliest first, and how to tell what they do. */
  differencesIn(evidence: Evidence): Map<string, () => Cause> {
    const found = new Map<string, () => Cause>();
    const { starts, steps } = stepsIn(this.node, evidence);
    for (const { number, state, saved } of starts) {
      const ours = this.reference.init(
        state.id,
        evidence.nodes.filter((id) => id !== state.id),
        saved,
      );
      const fields = differences(ours, state).map(({ field }) => field);
      if (fields.length > 0) found.set('init', () => causeInInit(number, fields, state, ours));
    }
    const refusing = new Set<string>();
    for (const { number, before, event } of steps) {
      let state = before;
      for (const rule of this.order) {
        const [theirs, ours] = [
          resultOfRule(this.theirs, rule, state, event),
          resultOfRule(this.ours, rule, state, event),
        ];
        const difference = differenceOf(theirs, ours);
        // That a rule fires when it should not says more than a detail of what it does.
        const isClearer = theirs.isFired !== ours.isFired && !refusing.has(rule);
        if (difference && (isClearer || !found.has(rule))) {
          const at = { step: number, node: state.id, event };
          const given = state;
          found.set(rule, () => ({
            ...at,
            ...difference,
            ...this.about(rule, given, event, theirs, ours),
          }));
          if (isClearer) refusing.add(rule);
        }
        if (theirs.isLast || 'error' in theirs) break;
        state = theirs.state;
      }
    }
    return found;
  }

  /** What is wrong with a rule, as far as its conditions tell. */
  private about(
    rule: string,
    state: NodeState,
    event: NodeEvent,
    theirs: RuleResult,
    ours: RuleResult,
  ) {
    const [own, known] = [this.theirs, this.ours].map(({ rules }) =>
      rules.find(({ name }) => name === rule),
    );
    const about = {
      rule,
      paper: known?.paper ?? own?.paper ?? '',
      isInSubmission: own !== undefined,
    };
    if (!own) return { ...about, says: 'The list of rules lacks it.' };
    if (!known) return { ...about, says: 'We have no such rule, and the run passes without it.' };
    if (listenersTo(event, [own]).length === 0)
      return { ...about, says: `It does not listen to ${event.type}.` };
    const conditions = this.theirs.conditionsOf(rule, state, event);
    if ('error' in theirs || theirs.isFired === ours.isFired) {
      const isOtherEnd = !('error' in theirs) && theirs.isLast !== ours.isLast;
      const says = theirs.isLast
        ? 'It keeps the event from later rules.'
        : 'Later rules still see the event.';
      return { ...about, ...(isOtherEnd && { says }) };
    }
    const refusing = theirs.isFired ? this.ours.conditionsOf(rule, state, event) : conditions;
    const condition = refusing.find(({ held }) => held !== true)?.name;
    const wrong = conditions.filter(({ name }) => name === condition);
    const lacks =
      condition !== undefined && wrong.length === 0 ? `: ours also asks '${condition}'` : '';
    return {
      ...about,
      says: theirs.isFired ? `It fires, and must not${lacks}.` : 'It does not fire, and must.',
      ...(condition !== undefined && { condition }),
      conditions: wrong.length > 0 ? wrong : conditions,
    };
  }
}

function resultOfRule(rules: ByRule, rule: string, state: NodeState, event: NodeEvent): RuleResult {
  const nothing = { state, effects: [], isFired: false, isLast: false };
  const [listener] = listenersTo(
    event,
    rules.rules.filter(({ name }) => name === rule),
  );
  if (!listener) return nothing;
  try {
    const result = rules.stepBy(rule, state, event);
    const isFired = result.fired?.some(({ refused }) => refused === undefined) ?? false;
    return { ...result, isFired, isLast: isFired && listener.last };
  } catch (error) {
    return { ...nothing, error };
  }
}

function differenceOf(
  theirs: RuleResult,
  ours: RuleResult,
): Pick<Cause, 'fields' | 'missing' | 'extra'> | undefined {
  if ('error' in theirs)
    return 'error' in ours ? undefined : { fields: [], missing: [], extra: [] };
  const names =
    theirs.state === ours.state
      ? []
      : differences(ours.state, theirs.state).map(({ field }) => field);
  const [missing, extra] = compareEffects(ours.effects, theirs.effects);
  const isOrder = JSON.stringify(writesIn(ours)) !== JSON.stringify(writesIn(theirs));
  if (
    names.length + missing.length + extra.length === 0 &&
    theirs.isLast === ours.isLast &&
    !isOrder
  )
    return undefined;
  return { fields: valuesIn(names, theirs.state, ours.state), missing, extra };
}

/** A crash can come between two writes, so their order matters. */
const writesIn = ({ effects }: RuleResult) => effects.filter(({ type }) => type === 'persist');
