// Explains one failing run of a tape suite as the grader would: what the node did in a shortened run, the cause, and the harm.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Check } from '../../checks/stakes.ts';
import type { RaftNode } from '../../node/contract.ts';
import { diagnose } from '../diagnose/diagnose.ts';
import type { Failure } from '../judge/verdict.ts';
import { judge } from '../judge/judge.ts';
import type { Plan } from '../judge/plans.ts';
import type { Source } from '../describe/source.ts';
import { describe } from '../describe/describe.ts';
import { renderFullText } from '../render/render.ts';

export interface RunDiagnosis {
  readonly says: string;
  /** The shrunk run, which the step numbers in `says` refer to. */
  readonly shortest?: Failure;
}

/** `check` is undefined if the run misses its goal, or a node throws. Returns undefined if the grader has nothing to add. */
export function diagnoseRun(
  assignment: Assignment,
  { node, source }: { readonly node: RaftNode; readonly source?: Source | undefined },
  plan: Plan,
  check: Check | undefined,
): RunDiagnosis | undefined {
  const rubric = { ...assignment.rubric, checks: check ? [check] : [] };
  // In a drawn run, the grader would ignore a throw.
  const known: Plan = plan.kind === 'drawn' ? { ...plan, kind: 'fixed' } : plan;
  // A single run has too few messages to tell whether the node has misnamed one.
  const { contract: _, ...verdict } = judge({ ...assignment, rubric }, node, plan.seed, {
    plans: [known],
  });
  if (verdict.gap !== undefined) return { says: `The rule ${verdict.gap} is still to be written.` };
  const departures = verdict.departures.filter((each) => each.check === check);
  const diagnosis = diagnose(assignment, node, {
    ...verdict,
    departures,
    ...(check && { missed: new Map() }),
  });
  if (!diagnosis) return undefined;
  const { shortest } = diagnosis;
  const said = renderFullText(describe(assignment, diagnosis, source));
  return { says: `${said.verdict}\n${said.details}`, shortest };
}
