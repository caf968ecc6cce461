// When a reader has switched rules off, the page can search for the shortest run that violates a
// property. The search runs in violation-search-worker.ts, so that the page stays responsive.

import type { Act } from '../../../../lib/cluster/step.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import { siteUrl } from '../platform/site-url.ts';

/** What a page asks the worker. */
export interface SearchRequest {
  readonly chapter: string;
  readonly without: readonly Part[];
}

/** The worker first reports how many states it has visited, and finally what it has found. */
export type SearchUpdate =
  | { readonly states: number }
  | { readonly found: { readonly property: string; readonly acts: readonly Act[] } | undefined };

export const searchedNodes = ['A', 'B', 'C'];

/** Downloads and starts the worker. Returns a function that stops it. */
export function startViolationSearch(
  question: SearchRequest,
  listen: (answer: SearchUpdate) => void,
  onFailure: () => void,
) {
  const worker = new Worker(siteUrl('violation-search-worker.js'));
  worker.onerror = onFailure;
  worker.onmessage = ({ data }: MessageEvent<SearchUpdate>) => {
    listen(data);
    if ('found' in data) worker.terminate();
  };
  worker.postMessage(question);
  return () => worker.terminate();
}
