// A scenario is a scripted run that shows an outcome, for which the lesson gives a reason. That
// must be the only reason: these tests take it away, and expect the same acts to end differently.

import test from 'tape';
import { resolveChapterNode, getScenarioByName } from '../../lib/chapter/scenario.ts';
import { Run } from '../../lib/cluster/run.ts';
import { chapterNamed } from '../support.ts';

test('if B ignored the heartbeats of a leader that hears nobody, C would win its pre-vote', (t) => {
  const chapter = chapterNamed('07-prevote');
  // This condition makes B refuse a pre-vote for as long as it gets heartbeats.
  const without = { rule: 'grant-pre-vote', condition: 'does not hear from a leader' };

  for (const name of ['stalled', 'check-quorum-ends-it']) {
    const scenario = getScenarioByName(chapter, name);
    const original = new Run(resolveChapterNode(chapter, scenario), scenario);
    scenario.script(original);
    const firstReply = original.acts.findIndex(({ message }) => message?.type === 'PreVoteReply');
    const actsThroughReply = original.acts.slice(0, firstReply + 1);

    const changed = new Run(resolveChapterNode(chapter, { ...scenario, without }), scenario);
    for (const act of actsThroughReply) changed.act(act);

    t.equal(changed.stateOf('C').role, 'candidate', `${name}: C has won the pre-vote`);
  }
  t.end();
});

test('the command that the leader of chapter 3 forgets would survive if the nodes had a log', (t) => {
  const scenario = getScenarioByName(chapterNamed('03-voting'), 'nothing-is-stored');
  const nodeWithLog = chapterNamed('04-replication').node;
  const run = new Run(nodeWithLog, scenario);

  scenario.script(run);

  const { role, log } = run.stateOf('B');
  t.deepEqual([role, log.lastIndex], ['leader', 1], 'B is the next leader, and has the one entry');
  t.end();
});
