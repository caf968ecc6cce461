// Finds a cause in any node: replays the failing run up to the first step that violates a requirement relevant to the failure.

import { isPreVoteReply, isVoteReply } from '../../meaning/messages.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { findQuotedRule } from '../../chapter/assignment.ts';
import type { Rubric } from '../../chapter/rubric.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import { createChecker } from '../../checks/checker.ts';
import { listSentMessages } from '../../checks/effects.ts';
import { misstatesSender } from '../../checks/requirements/requests.ts';
import type { Requirement } from '../../checks/requirements/requirement.ts';
import type { NodeStep, Property, Violation } from '../../checks/property.ts';
import { everyStep, listViolationFacts } from '../../checks/property.ts';
import { isAboutSafety } from '../../checks/stakes.ts';
import { nodeError, nodeStepOf, Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import type { Cause, BlameInput } from './evidence.ts';
import { initPseudoRule } from './wrong-start.ts';

/** If `isRuleKnown`, only the requirement is wanted, so it is returned even if `init` may not be at fault. */
export function blameByRequirements(
  assignment: Assignment,
  node: RaftNode,
  { nodes, start, acts, violation }: Omit<BlameInput, 'replays'>,
  isRuleKnown = false,
): Cause | undefined {
  const requirements = requirementsFor(assignment.rubric, node, violation);
  const steps: NodeStep[] = [];
  // Only a property gets to see a step together with its history.
  const recorder = everyStep({
    name: '',
    paper: '',
    says: '',
    needsHistory: true,
    breaks: (now) => void steps.push(now),
  });
  let cause: Cause | 'unknown' | undefined;
  const check = createChecker(
    [recorder, ...requirements.map(({ property }) => property)],
    (found, property) => {
      const requirement = requirements.find((each) => each.property === property);
      cause ??= requirement && causeIn(assignment, requirement, found, steps, isRuleKnown);
    },
    // A requirement that throws on an unexpected state counts as met.
    () => {},
  );
  const run = new Run(withStartOnDisk(start, node), { nodes });
  for (const id of nodes) check({ step: 0, node: id, state: run.stateOf(id) });
  run.listen((step) => {
    const now = step.error === undefined && nodeStepOf(run.steps, step, run.cluster);
    if (now) check(now);
  });
  for (const act of acts) if (!cause) run.attempt(act);
  return cause === 'unknown' ? undefined : cause;
}

/** The requirements that can explain a violation, or a stall if there is none. */
function requirementsFor(rubric: Rubric, node: RaftNode, violation?: Violation): Requirement[] {
  const graded = rubric.checks.filter(
    ({ stake, appliesTo }) => stake !== 'difference' && (appliesTo?.(node) ?? true),
  );
  const failed = graded.find(({ property }) => property.name === violation?.property);
  return rubric.requirements.filter(({ needs, explains }) => {
    const check = graded.find(({ property }) => property === needs);
    if (needs && !check) return false;
    if (explains === 'only throws') return violation?.property === nodeError;
    if (!violation || explains === 'anything' || (check && check === failed)) return true;
    return failed && isAboutSafety(failed) && (explains || (check && isAboutSafety(check)));
  });
}

/** If our `init` does no better with the same disk, the mistake may be an earlier write, or the lack of one. */
function breaksWithOurInit(
  reference: RaftNode,
  property: Property,
  restart: NodeStep,
  steps: readonly NodeStep[],
): boolean {
  const check = createChecker([property]);
  try {
    for (const each of steps.slice(0, steps.indexOf(restart))) check(each);
    const state = reference.init(restart.node, restart.state.peers, restart.diskAfter?.synced);
    return check({ ...restart, state }) !== undefined;
  } catch {
    // A node may store what our `init` can't read.
    return true;
  }
}

function causeIn(
  assignment: Assignment,
  { property, rules, isEarlier, isShared }: Requirement,
  violation: Violation,
  steps: readonly NodeStep[],
  isRuleKnown: boolean,
): Cause | 'unknown' | undefined {
  const { name, says, paper } = property;
  const { step } = isEarlier ? violation.earlier : violation.later;
  const now = steps.findLast((each) => each.step === step);
  if (!now) return undefined;
  const { node, interrupted, event = interrupted, lost: state = now.state } = now;
  const history = steps.filter((each) => each.node === node && each.step <= step);
  const before = history.at(-2)?.state ?? state;
  const breach = { ...now, state, event, before, history };
  const names = rules(breach);
  const isStart = step === 0 || now.restarted;
  if (now.restarted && !isRuleKnown && breaksWithOurInit(assignment.node, property, now, steps)) {
    return 'unknown';
  }
  if (!isStart && names.length === 0) return 'unknown';
  if (!isStart && !assignment.node.rules.some((each) => names.includes(each.name))) {
    return undefined;
  }
  const [rule] = isStart
    ? [initPseudoRule]
    : names.flatMap((each) => findQuotedRule(assignment, each) ?? []);
  if (!rule) return undefined;
  const suspectsSender = misstatesSender(now) || (isShared?.(breach) && handlesOwnKindOfReply(now));
  const otherStep =
    suspectsSender &&
    steps.find(({ effects }) => listSentMessages(effects).some((each) => each === event))?.step;
  return {
    foundBy: 'line',
    line: {
      name,
      says,
      paper,
      facts: listViolationFacts(violation),
      ...(otherStep && { otherStep }),
    },
    rule: rule.name,
    paper: rule.paper,
    isInSubmission: rule === initPseudoRule,
    step,
    node,
    ...(event && { event }),
    ...(now.lost && { crashes: true }),
  };
}

/** Figure 2 says all that a vote contains. In any other reply, even a pre-vote's term, the two sides need only agree. */
const handlesOwnKindOfReply = ({ event }: NodeStep) =>
  event && isMessage(event) && isReply(event) && (!isVoteReply(event) || isPreVoteReply(event));
