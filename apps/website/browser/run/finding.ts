// A "finding" records what went wrong when a rule, or one of its conditions, was removed from a
// chapter's node. This file has what a page must know about a finding before it opens its run.
// broken-run.ts builds that run, and is loaded on demand.

import { partName } from '../../../../lib/rules/node.ts';
import type { MissingPartResult } from '../../../../lib/search/missing-part.ts';

/** A finding with `searched` only says that a search found nothing. */
export const hasBrokenRun = (finding: MissingPartResult): boolean => !('searched' in finding);

/** The name of its run in an address, such as `without-grant-vote-is-up-to-date`. */
export const formatBrokenRunName = (finding: MissingPartResult): string =>
  `without-${partName(finding).toLowerCase().replace(/\W+/g, '-')}`;

/** Whether the address, which is the part of a link after `#`, leads to the finding's run. */
export const isFindingLinked = (finding: MissingPartResult, address: string): boolean =>
  new URLSearchParams(address).get('run') === formatBrokenRunName(finding);
