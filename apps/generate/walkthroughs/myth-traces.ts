// Records the run that refutes each myth (a misconception about Raft) for which we have changed a
// node's rules. The traces are stored, and myth-pages.ts makes pages from them.

import type { VariantMyth } from '../../../chapters/myths/myth.ts';
import { isSearched, isUnsafe } from '../../../chapters/myths/myth.ts';
import { variantMyths } from '../../../chapters/myths/myths.ts';
import { scriptedTrace, searchedTrace, shownTrace } from '../../../chapters/myths/runs.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import type { GeneratedFiles } from './files.ts';
import { mythTraceFile } from './myth-pages.ts';

export function recordMythTrace(myth: VariantMyth): Trace {
  // A myth that breaks no safety property only costs time, and has an example run that shows it.
  if (!isUnsafe(myth)) return shownTrace(myth);

  // An unsafe myth's counterexample either comes from a search or is scripted by hand.
  return isSearched(myth) ? searchedTrace(myth) : scriptedTrace(myth);
}

export const generateMythTraceFiles = (): GeneratedFiles =>
  new Map(
    variantMyths.map((myth) => {
      const file = mythTraceFile(myth);
      return [file, formatTrace(recordMythTrace(myth), file)];
    }),
  );
