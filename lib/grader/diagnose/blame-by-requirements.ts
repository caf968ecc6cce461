// Finds the step to blame for a failure without looking at the node's code, so it works for any
// node. It replays the failing run up to the first step that violates a requirement that could
// explain the failure. A requirement is one demand of the paper or the dissertation, such as an
// item of Figure 2, together with the names of the reference rules that may be responsible for it.

import { isPreVoteReply, isVoteReply } from '../../node-readers/messages.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { findQuotedRule } from '../../chapter/assignment.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import { createChecker } from '../../checks/checker.ts';
import { listSentMessages } from '../../checks/effects.ts';
import { misstatesSender } from '../../checks/requirements/requests.ts';
import type { Breach, Requirement } from '../../checks/requirements/requirement.ts';
import type { NodeStep, Property, Violation } from '../../checks/property.ts';
import { everyStep, listViolationFacts } from '../../checks/property.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import { nodeError, nodeStepOf, Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { Cause, BlameInput } from './evidence.ts';
import { initPseudoRule } from './wrong-start.ts';

/**
 * What a violated requirement tells us:
 * - a cause, which ends the search.
 * - 'unknown': the mistake may lie in an earlier step. The search ends without a cause, because a
 *   later violation could be a mere consequence.
 * - undefined: the requirement doesn't apply, and the search goes on.
 */
type Finding = Cause | 'unknown' | undefined;

/**
 * Returns the cause, or undefined if no requirement points to a step. Set `isRuleKnown` if the rule
 * has already been found, and only the violated requirement is wanted. A violation at a restart is
 * then returned even if `init` may not be at fault.
 */
export function blameByRequirements(
  assignment: Assignment,
  node: RaftNode,
  { nodes, start, acts, violation }: Omit<BlameInput, 'replays'>,
  isRuleKnown = false,
): Cause | undefined {
  const requirements = selectRequirements(assignment.rubric, node, violation);

  // The checker passes a step's history to properties, so a dummy property collects the steps.
  const steps: NodeStep[] = [];
  const recorder = everyStep({
    name: '',
    paper: '',
    says: '',
    needsHistory: true,
    breaks: (step) => {
      steps.push(step);
      return undefined;
    },
  });

  let finding: Finding;
  const check = createChecker(
    [recorder, ...requirements.map(({ property }) => property)],
    (reported, property) => {
      const requirement = requirements.find((each) => each.property === property);
      if (!requirement) return;
      finding ??= traceViolation(assignment, requirement, reported, steps, isRuleKnown);
    },
    // A requirement that throws on an unexpected state counts as met.
    () => {},
  );

  const run = new Run(withStartOnDisk(start, node), { nodes });
  for (const id of nodes) check({ step: 0, node: id, state: run.stateOf(id) });
  run.listen((step) => {
    if (step.error !== undefined) return;
    const nodeStep = nodeStepOf(run.steps, step, run.cluster);
    if (nodeStep) check(nodeStep);
  });
  for (const act of acts) {
    if (finding) break;
    run.attempt(act);
  }
  return finding === 'unknown' ? undefined : finding;
}

/** Selects the requirements that can explain the violation or, without one, a missed goal. */
function selectRequirements(rubric: Rubric, node: RaftNode, violation?: Violation): Requirement[] {
  // A check whose stake is 'difference' only earns the student a note, so it is not graded.
  const gradedChecks = rubric.checks.filter(
    ({ stake, appliesTo }) => stake !== 'difference' && (appliesTo?.(node) ?? true),
  );
  const failedCheck = gradedChecks.find(({ property }) => property.name === violation?.property);

  return rubric.requirements.filter(({ needs, explains }) => {
    // A requirement that is tied to a check applies only where that check is graded.
    const neededCheck = gradedChecks.find(({ property }) => property === needs);
    if (needs && !neededCheck) return false;

    // `explains` says which failures a requirement can account for. One kind explains nothing but
    // an exception, which a run reports as `nodeError`. All others can explain a missed goal.
    if (explains === 'only throws') return violation?.property === nodeError;
    const isMissedGoal = !violation;
    if (isMissedGoal || explains === 'anything') return true;

    // A failed check is explained by the requirements that are tied to it.
    if (!failedCheck) return false;
    if (neededCheck === failedCheck) return true;

    // A safety violation may also follow from any other requirement that concerns safety.
    if (!isAboutSafety(failedCheck)) return false;
    return explains === 'unsafety' || (neededCheck !== undefined && isAboutSafety(neededCheck));
  });
}

/** Finds the step and the rule behind a violated requirement. */
function traceViolation(
  assignment: Assignment,
  requirement: Requirement,
  violation: Violation,
  steps: readonly NodeStep[],
  isRuleKnown: boolean,
): Finding {
  const { property } = requirement;
  // A violation cites two steps. For some requirements, the later step only exposes the mistake.
  const { step } = requirement.isEarlier ? violation.earlier : violation.later;
  const blamedStep = steps.findLast((each) => each.step === step);
  if (!blamedStep) return undefined;

  const breach = buildBreach(blamedStep, steps);
  const ruleNames = requirement.rules(breach);
  if (blamedStep.restarted && !isRuleKnown) {
    if (isViolatedWithReferenceInit(assignment.node, property, blamedStep, steps)) return 'unknown';
  }

  const isStart = step === 0 || blamedStep.restarted;
  // By naming no rule, a requirement says that this step may only suffer from an earlier mistake.
  if (!isStart && ruleNames.length === 0) return 'unknown';

  const rule = isStart ? initPseudoRule : findResponsibleRule(assignment, ruleNames);
  // If the assignment has none of the named rules, it doesn't ask for this requirement.
  if (!rule) return undefined;

  const { node, event } = breach;
  const isSenderSuspect = maySenderBeAtFault(requirement, blamedStep, breach);
  const otherStep = isSenderSuspect ? findSendingStep(steps, event) : undefined;

  // In a cause, the violated requirement is called `line`, as in a line of Figure 2.
  return {
    foundBy: 'line',
    line: {
      name: property.name,
      says: property.says,
      paper: property.paper,
      facts: listViolationFacts(violation),
      ...(otherStep && { otherStep }),
    },
    rule: rule.name,
    paper: rule.paper,
    // Every node has an `init`, but we don't know whether it has a rule of this name.
    isInSubmission: rule === initPseudoRule,
    step,
    node,
    ...(event && { event }),
    ...(blamedStep.lost && { crashes: true }),
  };
}

/**
 * Adds the node's earlier steps to a step. If the node crashed during the step, the breach has the
 * event that was `interrupted`, and the state that was `lost` in the crash.
 */
function buildBreach(step: NodeStep, steps: readonly NodeStep[]): Breach {
  const event = step.event ?? step.interrupted;
  const state = step.lost ?? step.state;
  const history = steps.filter((each) => each.node === step.node && each.step <= step.step);
  // The history ends with this step. A node's first step has no earlier state.
  const before = history.at(-2)?.state ?? state;
  return { ...step, state, event, before, history };
}

/**
 * Whether a restart violates the property even if the reference `init` reads the same disk. The
 * mistake may then be an earlier write, or a missing write, and not the student's `init`.
 */
function isViolatedWithReferenceInit(
  reference: RaftNode,
  property: Property,
  restart: NodeStep,
  steps: readonly NodeStep[],
): boolean {
  const check = createChecker([property]);
  try {
    for (const step of steps.slice(0, steps.indexOf(restart))) check(step);
    const state = reference.init(restart.node, restart.state.peers, restart.diskAfter?.synced);
    return check({ ...restart, state }) !== undefined;
  } catch {
    // A node may store data that the reference `init` can't read.
    return true;
  }
}

/** Finds the first of the named rules that the assignment has. */
function findResponsibleRule(assignment: Assignment, names: readonly string[]) {
  if (!assignment.node.rules.some(({ name }) => names.includes(name))) return undefined;
  return names.map((name) => findQuotedRule(assignment, name)).find((rule) => rule !== undefined);
}

function findSendingStep(steps: readonly NodeStep[], event: NodeStep['event']): number | undefined {
  const sendsEvent = ({ effects }: NodeStep) =>
    listSentMessages(effects).some((message) => message === event);
  return steps.find(sendsEvent)?.step;
}

/** Whether the fault may lie with the node that sent the message which the blamed step handles. */
function maySenderBeAtFault(requirement: Requirement, step: NodeStep, breach: Breach): boolean {
  // The message disagrees with its sender's state, for example about the term.
  if (misstatesSender(step)) return true;

  // `isShared` marks a requirement that depends on both sides of a reply. If the student has
  // designed that reply, we can't tell whether the sender wrote a wrong value or the receiver
  // misread it.
  return Boolean(requirement.isShared?.(breach)) && handlesCustomReply(step);
}

/**
 * Whether the step handles a reply whose fields the student may design. That is any reply but a
 * real vote, whose content Figure 2 fixes completely. In any other reply, even in a pre-vote's
 * term, the two sides need only agree. (`isVoteReply` includes pre-votes.)
 */
function handlesCustomReply({ event }: NodeStep): boolean {
  if (!event || !isMessage(event) || !isReply(event)) return false;
  return !isVoteReply(event) || isPreVoteReply(event);
}
