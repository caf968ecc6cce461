// Searches for a run that refutes each myth, or records a run that shows what it costs.

import type { VariantMyth } from '../../../myths/myth.ts';
import { isSearched } from '../../../myths/myth.ts';
import { variantMyths } from '../../../myths/myths.ts';
import { searchedTrace, shownTrace } from '../../../myths/runs.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import type { Files } from './files.ts';
import { mythTraceFile } from './myth-pages.ts';

/** The trace of a myth, made again. */
export const mythTrace = (myth: VariantMyth): Trace =>
  isSearched(myth) ? searchedTrace(myth) : shownTrace(myth);

export const mythTraceFiles = (): Files =>
  new Map(
    variantMyths.map((myth) => {
      const file = mythTraceFile(myth);
      return [file, formatTrace(mythTrace(myth), file)];
    }),
  );
