// Looks for a short run in which the mistake behind a failure goes on to do harm. A graded run ends at the first unsafe step, but a student
// who sees two leaders knows why that step matters. Only a live screen shows this run, so it changes no result.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Decision } from '../../chapter/task.ts';
import { record } from '../../chapter/scenario.ts';
import { isOnDisk, startingFrom } from '../../chapter/start.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import { byRule } from '../../rules/by-rule.ts';
import type { Schedule } from '../../search/shorten.ts';
import { runActs } from '../../search/shorten.ts';
import { sequelsFor } from '../../trials/sequels.ts';
import type { ShortRun } from '../../trials/trial.ts';
import { nodesNamed } from '../../trials/trial.ts';
import { blameByRequirements } from './blame-by-requirements.ts';
import { replaySteps } from './evidence.ts';
import { RuleMixer } from './rule-mixer.ts';
import { blameBySwapping } from './blame-by-swapping.ts';
import { StepBudget } from '../shrink/step-budget.ts';
import type { Diagnosis } from './diagnose.ts';
import { diagnose, addRequirement, submittedRulesOf } from './diagnose.ts';
import { failsAgain, shrink } from '../shrink/shrink.ts';
import { worstFailure } from '../judge/verdict.ts';
import { judge } from '../judge/judge.ts';
import { brokenCheckIn } from '../judge/verdict-builder.ts';
import type { Plan } from '../judge/plans.ts';
import { planReplay } from '../judge/plans.ts';
import { selectChecksForNode, play } from '../judge/play.ts';
import { decisionOf } from './decision-of.ts';
import type { BrokenCheck, Failure } from '../judge/verdict.ts';

/** A fraction of what explaining a failure may take. */
const maxSteps = 1500;

/** To find the cause of a run takes much longer than to play it. */
const maxRunsToBlame = 5;

/** A longer run teaches less than the mistake alone. */
const longestShown = 60;

/** The diagnosis with a run that ends in harm. Undefined if no such run is cheap to find. */
export function withHarm(
  assignment: Assignment,
  node: RaftNode,
  diagnosis: Diagnosis,
): Diagnosis | undefined {
  const { of, shortest, cause } = diagnosis;
  // Only swapping proves that two runs fail for the same reason, and only a chapter has stored runs.
  if (cause?.foundBy !== 'swapping' || assignment.standsIn) return undefined;
  if (shortest.kind === 'miss' || shortest.check?.stake === 'guarantee')
    return { ...diagnosis, showsHarm: true };
  const rules = shortest.kind === 'check' && submittedRulesOf(node);
  if (!rules) return undefined;
  const search = { assignment, node, rules, diagnosis };
  try {
    const found = missedGoal(search) ?? brokenGuarantee(search);
    return found && { ...found, of, showsHarm: true };
  } catch {
    // The budget is spent, or our rules cannot work with these states. The failure is explained anyway.
    return undefined;
  }
}

interface Search {
  readonly assignment: Assignment;
  readonly node: RaftNode;
  readonly rules: ByRule;
  readonly diagnosis: Diagnosis;
}

/** The run of a goal is long, so it is only played if the decision at hand names that goal. */
function missedGoal({ assignment, node, rules, diagnosis }: Search): Diagnosis | undefined {
  const decision = decisionIn(assignment, diagnosis);
  const { failures = [] } = decision ?? {};
  const goal = assignment.rubric.goals.find(({ name }) => failures.includes(name));
  if (!goal) return undefined;
  const verdict = judge(assignment, node, 0, {
    plans: [{ kind: 'fixed', script: goal, seed: 0, goal }],
  });
  if (worstFailure(verdict)?.kind !== 'miss') return undefined;
  const found = diagnose(assignment, node, verdict, () => rules);
  return found && decisionIn(assignment, found) === decision ? found : undefined;
}

function brokenGuarantee(search: Search): Diagnosis | undefined {
  const { assignment, diagnosis } = search;
  const { of, shortest } = diagnosis;
  if (shortest.check?.stake !== 'unsafe') return undefined;
  const budget = new StepBudget();
  budget.grant(maxSteps);
  const node = budget.submitted(search.node);
  const rules = budget.submittedRules(search.rules);
  const mistake = mistakeIn(assignment, diagnosis);
  const ifSameMistake = (failure: Failure) => {
    const cause = causeOf(assignment, node, rules, failure);
    const found = cause && !budget.isSpent() && { of, shortest: failure, cause };
    return found && mistakeIn(assignment, found) === mistake ? found : undefined;
  };
  const properties = [shortest.check.property];
  let blamed = 0;
  const scripted = scriptedRunsOf(decisionIn(assignment, diagnosis));
  const stored = storedRunsOf(assignment);
  for (const plan of [...scripted, ...stored, ...sequelsOf(assignment, shortest), of.plan]) {
    if (budget.isSpent() || blamed === maxRunsToBlame) break;
    const failure = harmIn(assignment, plan, node);
    if (!failure) continue;
    // A run that passes the check which has failed is unlikely to be about the same mistake.
    const setting = { node: startingFrom(failure.start, node), nodes: failure.nodes, properties };
    if (!scripted.includes(plan) && !runActs(setting, failure.acts).violation) continue;
    blamed++;
    const whole = ifSameMistake(failure);
    if (!whole) continue;
    // If a node has several mistakes, the shortest run may be about another one.
    const short = budget.outcomeOf(() => ifSameMistake(shrink(assignment, node, failure, budget)));
    const found = short ?? whole;
    if (found.shortest.acts.length <= longestShown) return found;
  }
  return undefined;
}

/** Our rules replace those that act like ours in this run. Otherwise, once one mistake is repaired, another could do the same harm. */
function causeOf(assignment: Assignment, node: RaftNode, theirs: ByRule, failure: Failure) {
  const reference = assignment.node;
  const ours = byRule(reference);
  if (!ours) return undefined;
  const mixer = new RuleMixer(reference, ours, node, theirs);
  const idle = new Set(reference.rules.map(({ name }) => name));
  for (const step of replaySteps(node, failure).steps) {
    if (mixer.kindOfDifferenceIn(step) === undefined) continue;
    for (const { rule } of mixer.differencesIn(step)) idle.delete(rule);
  }
  const stepBy: ByRule['stepBy'] = (rule, ...given) =>
    (idle.has(rule) ? ours : theirs).stepBy(rule, ...given);
  const swapped = blameBySwapping(
    reference,
    mixer.with(idle),
    { ...theirs, stepBy },
    { ...failure, replays: [(other) => failsAgain(other, failure)], ifCheap: (work) => work() },
  );
  if (!swapped) return undefined;
  const { alternative, ...cause } = addRequirement(
    swapped,
    blameByRequirements(assignment, node, failure),
    failure,
  );
  // An earlier difference only sets the scene. But if it takes a later one, the harm is that of another mistake.
  return alternative && alternative.step > cause.step ? undefined : cause;
}

function decisionIn(assignment: Assignment, { shortest, cause }: Diagnosis): Decision | undefined {
  const { check, plan } = shortest;
  const failed = [cause?.line?.name, check?.property.name, (plan.goal ?? plan.script).name];
  return decisionOf(assignment, cause, failed);
}

/** The decision at hand, or else the rule and the condition at fault. */
const mistakeIn = (assignment: Assignment, diagnosis: Diagnosis): Decision | string =>
  decisionIn(assignment, diagnosis) ??
  JSON.stringify([diagnosis.cause?.rule, diagnosis.cause?.condition]);

/** Plays a run in which only the guarantees are checked. */
function harmIn({ rubric }: Assignment, plan: Plan, node: RaftNode): BrokenCheck | undefined {
  const checks = selectChecksForNode(node, rubric).filter(({ stake }) => stake === 'guarantee');
  const { goal: _goal, ...withoutGoal } = plan;
  const played = play(withoutGoal, node, rubric, { checks, maxThrows: 1 });
  const [first] = played.broken;
  return first && brokenCheckIn(plan, played, ...first);
}

function scriptedRunsOf(decision: Decision | undefined): Plan[] {
  if (!decision?.harm) return [];
  const nodes = () => nodesNamed(decision.nodesForHarm ?? 3);
  const script = { name: 'harm', runs: 1, nodes, play: decision.harm };
  return [{ kind: 'fixed', script, seed: 0 }];
}

/** The run of a failure, with each way to go on from there. */
function sequelsOf({ rubric }: Assignment, failure: Failure): Plan[] {
  const plan = planReplay('harm', failure);
  return sequelsFor(failure.nodes, rubric.abilities).map((sequel) => {
    const script: ShortRun = {
      ...plan.script,
      play(run, ...more) {
        plan.script.play(run, ...more);
        sequel(run);
      },
    };
    return { ...plan, script };
  });
}

/** Each save asks for them again. */
const plansBy = new WeakMap<Assignment, readonly Plan[]>();

/** The runs in which some known mistake does harm, the shortest first. */
function storedRunsOf(assignment: Assignment): readonly Plan[] {
  const known = plansBy.get(assignment);
  if (known) return known;
  const { scenarios, schedules = [] } = assignment;
  const ofMistakes = scenarios
    .filter(({ outcome, start }) => outcome.violates && (!start || isOnDisk(start)))
    .map((scenario): Schedule => ({ ...scenario, acts: record(assignment, scenario).run.acts }));
  const plans = [...schedules, ...ofMistakes]
    .toSorted((one, other) => one.acts.length - other.acts.length)
    .map((schedule) => planReplay('harm', schedule));
  plansBy.set(assignment, plans);
  return plans;
}
