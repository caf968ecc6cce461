// When a reader has switched rules off, the page can search for the shortest run that violates a
// property. The search runs in a worker, so that the page stays responsive. Both sides are here.

import type { Act } from '../../../../lib/cluster/step.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { searchInPasses } from '../../../../lib/search/exhaustive/passes.ts';
import { removeRuleParts } from './live-run.ts';
import { siteUrl } from '../platform/site-url.ts';

/** What a page asks the worker. */
interface SearchRequest {
  readonly chapter: string;
  readonly without: readonly Part[];
}

/** The worker first reports how many states it has visited, and finally what it has found. */
export type SearchUpdate =
  | { readonly states: number }
  | { readonly found: { readonly property: string; readonly acts: readonly Act[] } | undefined };

export const searchedNodes = ['A', 'B', 'C'];
const maxStates = 3_000_000;
const reportEveryMs = 200;

/** Starts a worker with the script of ../notebook.tsx. Returns a function that stops it. */
export function startViolationSearch(
  question: SearchRequest,
  listen: (answer: SearchUpdate) => void,
) {
  const worker = new Worker(siteUrl('notebook.js'));
  worker.onmessage = ({ data }: MessageEvent<SearchUpdate>) => {
    listen(data);
    if ('found' in data) worker.terminate();
  };
  worker.postMessage(question);
  return () => worker.terminate();
}

/** Answers the question that a page asks this worker. */
export function serveViolationSearch(chapters: readonly Chapter[]): void {
  const postUpdate = (update: SearchUpdate) => postMessage(update);
  onmessage = ({ data }: MessageEvent<SearchRequest>) => {
    const chapter = chapters.find(({ name }) => name === data.chapter);
    if (!chapter) throw new Error(`there is no chapter ${data.chapter}`);
    const running = searchInPasses({
      node: removeRuleParts(chapter.node, data.without),
      nodes: searchedNodes,
      properties: chapter.properties,
      bounds: {
        terms: 3,
        // The nodes of the first chapters have no log.
        log: chapter.node.init('A', []).log === undefined ? 0 : 2,
        // A chapter that stands `beside` the Raft chapters is about Paxos. Paxos chooses only one
        // value, so a conflict needs two different requests.
        requests: chapter.beside ? 2 : Infinity,
        restarts: chapter.rubric.abilities.restarts ? 1 : 0,
        depth: Infinity,
      },
      limit: maxStates,
    });

    let reportedAt = performance.now();
    let progress = running.next();
    while (!progress.done) {
      if (performance.now() > reportedAt + reportEveryMs) {
        postUpdate({ states: progress.value.states });
        reportedAt = performance.now();
      }
      progress = running.next();
    }

    const { violation, acts = [] } = progress.value.at(-1)?.counterexample ?? {};
    postUpdate({ found: violation && { property: violation.property, acts } });
  };
}
