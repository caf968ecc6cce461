// Searches for the shortest run that violates a property, in a worker of its own, so that the page stays responsive.

import type { Act } from '../../../../lib/cluster/step.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { searchInPasses } from '../../../../lib/search/exhaustive/passes.ts';
import { removeRuleParts } from './live-run.ts';
import { siteUrl } from '../platform/site-url.ts';

/** What a page asks the worker. */
interface Question {
  readonly chapter: string;
  readonly without: readonly Part[];
}

/** What the worker answers: first how far it has come, and then what it has found. */
export type SearchUpdate =
  | { readonly states: number }
  | { readonly found: { readonly property: string; readonly acts: readonly Act[] } | undefined };

export const searchedNodes = ['A', 'B', 'C'];
const mostStates = 3_000_000;
const reportEveryMs = 200;

/** Asks a new worker that runs the notebook's own script. The function that is returned stops it. */
export function startViolationSearch(question: Question, listen: (answer: SearchUpdate) => void) {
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
  const answer = (answer: SearchUpdate) => postMessage(answer);
  onmessage = ({ data }: MessageEvent<Question>) => {
    const chapter = chapters.find(({ name }) => name === data.chapter);
    if (!chapter) throw new Error(`there is no chapter ${data.chapter}`);
    const running = searchInPasses({
      node: removeRuleParts(chapter.node, data.without),
      nodes: searchedNodes,
      properties: chapter.properties,
      bounds: {
        terms: 3,
        log: chapter.node.init('A', []).log === undefined ? 0 : 2,
        // Paxos chooses only one value, so equal requests cannot lead to a conflict.
        requests: chapter.beside ? 2 : Infinity,
        restarts: chapter.rubric.abilities.restarts ? 1 : 0,
        depth: Infinity,
      },
      limit: mostStates,
    });
    let reportedAt = performance.now();
    let step = running.next();
    while (!step.done) {
      if (performance.now() > reportedAt + reportEveryMs) {
        answer({ states: step.value.states });
        reportedAt = performance.now();
      }
      step = running.next();
    }
    const { violation, acts = [] } = step.value.at(-1)?.counterexample ?? {};
    answer({ found: violation && { property: violation.property, acts } });
  };
}
