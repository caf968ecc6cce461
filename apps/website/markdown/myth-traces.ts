// Searches for a run that refutes each myth, or records a run that shows what it costs.

import type { VariantMyth } from '../../../myths/myth.ts';
import { isSearched, isUnsafe } from '../../../myths/myth.ts';
import { variantMyths } from '../../../myths/myths.ts';
import { scriptedTrace, searchedTrace, shownTrace } from '../../../myths/runs.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import type { GeneratedFiles } from './files.ts';
import { mythTraceFile } from './myth-pages.ts';

/** The trace of a myth, made again. */
export function recordMythTrace(myth: VariantMyth): Trace {
  if (!isUnsafe(myth)) return shownTrace(myth);
  return isSearched(myth) ? searchedTrace(myth) : scriptedTrace(myth);
}

export const generateMythTraceFiles = (): GeneratedFiles =>
  new Map(
    variantMyths.map((myth) => {
      const file = mythTraceFile(myth);
      return [file, formatTrace(recordMythTrace(myth), file)];
    }),
  );
