// The repairs that chapter 5 shows are correct Raft, although its own commit rule is not.

import test from 'tape';
import { replayBehavior } from '../../../lib/chapter/replay.ts';
import { nodeOf } from '../../../lib/chapter/scenario.ts';
import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import { chapterNamed, shownRuns } from '../../support.ts';

test('only Figure 8 commits an old entry by counting its copies', (t) => {
  const wrong = shownRuns(chapterNamed('05-conflict-backoff')).filter(
    ({ chapter, scenario, trace }) =>
      replayBehavior(trace, nodeOf(chapter, scenario), [commitNeedsOwnTerm]).violation,
  );
  t.deepEqual(
    wrong.map(({ scenario }) => scenario.name),
    ['figure-8'],
  );
  t.end();
});
