// A web worker that searches for the shortest run that violates a property, with some rules
// switched off. violation-search.ts starts it.

import { chapters } from '../../../../chapters/chapters.ts';
import { searchInPasses } from '../../../../lib/search/exhaustive/passes.ts';
import { removeRuleParts } from './live-run.ts';
import { withRubric } from './rubrics.ts';
import type { SearchRequest, SearchUpdate } from './violation-search.ts';
import { searchedNodes } from './violation-search.ts';

const maxStates = 3_000_000;
const reportEveryMs = 200;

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
      restarts: withRubric(chapter).rubric.abilities.restarts ? 1 : 0,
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
