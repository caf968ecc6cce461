// Judges a node, explains its worst failure, and puts both into the results of its tests. The command, the API, and the workshop
// all grade through this.

import type { RaftNode } from '../node/contract.ts';
import type { Unscored } from './report/manifest.ts';
import { byRule } from '../rules/by-rule.ts';
import { JsonNode } from './sandbox/json-node.ts';
import type { Assignment } from '../chapter/assignment.ts';
import { diagnoseContractBreach } from './diagnose/contract-breach.ts';
import type { Diagnosis } from './diagnose/diagnose.ts';
import { diagnose } from './diagnose/diagnose.ts';
import { worstFailure } from './judge/verdict.ts';
import { withHarm } from './diagnose/harm.ts';
import type { JudgeOptions as Judging } from './judge/judge.ts';
import { judge } from './judge/judge.ts';
import type { Context } from './report/results.ts';
import { resultsOf } from './report/results.ts';
import type { Verdict } from './judge/verdict.ts';

export type Options = Judging & Pick<Context, 'source' | 'waived'>;

interface Means extends Pick<Context, 'traced'> {
  /** Makes the failing run available to the student. */
  readonly show?: (diagnosis: Diagnosis) => Context['shown'];
}

export interface Explained {
  readonly diagnosis: Diagnosis | undefined;
  readonly results: readonly Unscored[];
}

/** For somebody who waits at a live screen, the run goes on to the harm if it can. Only the main failure's problem is meant to be shown. */
interface WithHarm {
  readonly withHarm: () => Explained;
}

/** Explaining is a step of its own, because it can use up a node's limits. All that is worth points must come before it. */
export interface Assessment {
  readonly verdict: Verdict;
  /** They have the same points as the explained ones. */
  readonly unexplained: () => readonly Unscored[];
  readonly explained: (means?: Means) => Explained & WithHarm;
}

const mutation =
  'A step changes the state or the event that it is given. The grader gives it copies, but the stepper does not.';

const rulesOf = (node: RaftNode) => (node instanceof JsonNode ? node.byRule() : byRule(node));

export function assess(
  assignment: Assignment,
  node: RaftNode,
  seed: number,
  options: Options = {},
): Assessment {
  const verdict = judge(assignment, node, seed, options);
  const causeOfContract = diagnoseContractBreach(assignment, node, verdict, () => rulesOf(node));
  const resultsWith = (context: Context) => {
    const notes = node instanceof JsonNode && node.mutates ? [mutation] : [];
    return resultsOf(assignment, verdict, { ...options, ...context, notes, causeOfContract });
  };
  return {
    verdict,
    unexplained: () => resultsWith({}),
    explained({ traced: given, show } = {}) {
      // A step that only the clock stops would take seconds again.
      const traced = node instanceof JsonNode && node.wasTooSlow ? undefined : given;
      // A node that loops has often used up its limits by now. Those of the traced one are fresh.
      const asked =
        worstFailure(verdict)?.kind === 'limit' && traced instanceof JsonNode ? traced : node;
      const diagnosis = diagnose(assignment, asked, verdict, () => rulesOf(asked));
      const shown = diagnosis && show?.(diagnosis);
      const plain = { diagnosis, results: resultsWith({ diagnosis, traced, shown }) };
      return {
        ...plain,
        withHarm() {
          const harm = diagnosis && withHarm(assignment, asked, diagnosis, () => rulesOf(asked));
          return harm ? { diagnosis: harm, results: resultsWith({ diagnosis: harm }) } : plain;
        },
      };
    },
  };
}
