// Plays a chapter's attacks against a student's rules.

import type { Attack, Story } from '../../chapter/attack.ts';
import { AttackLost } from '../../chapter/attack.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { AttackStatus } from '../../exercise/attack-progress.ts';
import { gapsOf } from '../../exercise/gaps.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { ValidatingNode } from '../contract/contract.ts';
import type { RuleCall } from './isolated-rule.ts';
import { isolateRule } from './isolated-rule.ts';

export interface AttackOutcome {
  readonly attack: Attack;
  readonly status: AttackStatus;
  readonly loss?: AttackLoss;
}

export interface AttackLoss {
  /** `error`: a node throws or breaks the contract, or the script can't go on, so it has no story of its own. */
  readonly kind: AttackLost['kind'] | 'error';
  /** If the run goes on to the harm, `risk` tells that harm. */
  readonly story: Omit<Story, 'harm'>;
  readonly showsHarm: boolean;
  /** The run, and the mix of rules that took it. */
  readonly steps: readonly Step[];
  readonly node: RaftNode;
  /** What the student's rule was given in the step at fault. */
  readonly blamed: (RuleCall & { readonly step: number }) | undefined;
}

/** Several times the longest attack. */
const maxSteps = 500;

/** An exercise faces only the attacks on rules that it was asked for, which its `text` tells. */
export function attacksFacing(chapter: Chapter, text?: string): Attack[] {
  const asked = new Set(gapsOf(chapter, text).map(({ rule }) => rule.name));
  return (chapter.attacks ?? []).filter(({ rule }) => asked.has(rule));
}

/** `node` is the exercise as it was written, todos included, and `rules` are its rules. */
export function judgeAttack(
  chapter: Chapter,
  attack: Attack,
  node: RaftNode,
  rules: ByRule,
): AttackOutcome {
  const calls: RuleCall[] = [];
  const isolated = new ValidatingNode(
    isolateRule(chapter.node, node, rules, attack.rule, (call) => calls.push(call)),
    chapter,
  );
  const amongOurs = (target: RaftNode): RaftNode => {
    const nodeOf = (id: NodeId) => (attack.targets.includes(id) ? target : chapter.node);
    return {
      init: (id, peers, saved) => nodeOf(id).init(id, peers, saved),
      step: (state, event) => nodeOf(state.id).step(state, event),
    };
  };
  const loss = playAttack(attack, amongOurs(isolated), calls);
  if (isolated.gap !== undefined) return { attack, status: 'unwritten' };
  if (!loss) return { attack, status: 'survived' };
  const whole = new ValidatingNode(node, chapter);
  // A step that runs into a limit takes long, and would do so again.
  const survivesWhole =
    !isolated.limit && [amongOurs(whole), whole].some((each) => !playAttack(attack, each));
  return { attack, status: survivesWhole ? 'disputed' : 'lost', loss };
}

/** Undefined if the node survives. The node adds to `calls` whenever the student's rule runs. */
function playAttack(
  attack: Attack,
  node: RaftNode,
  calls: RuleCall[] = [],
): AttackLoss | undefined {
  const steps: Step[] = [];
  const suspects: NonNullable<AttackLoss['blamed']>[] = [];
  try {
    const run = new Run(node, attack);
    run.listen((step) => {
      steps.push(step);
      const call = calls.splice(0).findLast(({ event }) => event === step.event);
      if (call) suspects.push({ ...call, step: run.steps });
      if (step.error !== undefined) throw new Error(`${step.node} throws: ${step.error}`);
      if (run.steps > maxSteps) throw new Error('the nodes never stop sending messages');
    });
    attack.play(run);
    return undefined;
  } catch (error) {
    const {
      kind,
      story: { harm, ...story },
    } = error instanceof AttackLost ? error : lossByError(error);
    const stepsToLoss = steps.length;
    const blamed = suspects.findLast(({ step }) => step <= (story.step ?? stepsToLoss));
    const harmDone = playOn(harm);
    if (harmDone)
      return { kind, story: { ...story, risk: harmDone }, showsHarm: true, steps, node, blamed };
    return { kind, story, showsHarm: false, steps: steps.slice(0, stepsToLoss), node, blamed };
  }
}

function lossByError(error: unknown): { readonly kind: 'error'; readonly story: Story } {
  const why = (error instanceof Error ? error.message : String(error)).replace(/\.$/, '');
  return { kind: 'error', story: { network: '', node: `The run cannot go on: ${why}.`, risk: '' } };
}

/** A rule with a second mistake may never send a message that the rest of the script needs. */
function playOn(harm: Story['harm']): string | false {
  try {
    return harm?.() ?? false;
  } catch {
    return false;
  }
}
