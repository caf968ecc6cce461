// Plays only the run in which an earlier version of a student's node has failed, and explains the
// failure if it is still the same. That is quick feedback for `watch`. It can't decide any points,
// because one run says nothing about the others.

import { assessNode } from '../../../lib/grader/assess.ts';
import type { Diagnosis } from '../../../lib/grader/diagnose/diagnose.ts';
import type { KnownFailure } from '../../../lib/grader/diagnose/known-failure.ts';
import {
  identifyWorstFailure,
  planKnownFailure,
} from '../../../lib/grader/diagnose/known-failure.ts';
import { recordFailureTrace } from '../../../lib/grader/render/trace.ts';
import type { UnscoredResult } from '../../../lib/grader/report/report.ts';
import { formatTraceUnchecked } from '../../../lib/trace/format.ts';
import { findHarmCommand } from '../debug/write-run.ts';
import type { JudgingContext } from './judge-node.ts';
import { loadTracedIfThrown, withPrints } from './judge-node.ts';

/**
 * Returns the result of the test that still fails, or no result if the run passes or fails in
 * another way. The explanation is made anew, so it has the values and the prints of the saved code.
 */
export function retryKnownFailure(
  { assignment, job, pulse, runner, source }: JudgingContext,
  known: KnownFailure,
): Promise<readonly UnscoredResult[]> {
  return runner.use(async (node) => {
    const { verdict, explained } = assessNode(assignment, node, job.seed, {
      plans: [planKnownFailure(assignment, job.seed, known)],
      waived: job.waived,
      source,
    });
    pulse.throwIfCancelled();
    if (node.wasTooSlow || identifyWorstFailure(verdict) !== known.identity) return [];

    // The trace stays in memory, because the files on disk are reserved for the graded runs.
    const show = ({ shortest, cause }: Diagnosis) => {
      const trace = recordFailureTrace(assignment, node, shortest, cause);
      return {
        ...(trace && { trace: formatTraceUnchecked(trace) }),
        ...(job.runs && findHarmCommand(assignment, shortest.check, job.runs)),
      };
    };
    const traced = await loadTracedIfThrown(runner, verdict);
    const diagnosed = explained({ traced, show, shrunkBefore: known.shrunk });

    // Two mistakes can break the same check.
    if (diagnosed.diagnosis?.cause?.rule !== known.rule) return [];

    const results = await withPrints(runner, diagnosed);
    return results.filter(({ isMain }) => isMain);
  });
}
