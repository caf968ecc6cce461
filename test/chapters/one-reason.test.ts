// A run shows its claim for one reason alone: take that reason away, and the same script goes differently.

import test from 'tape';
import { resolveChapterNode, getScenarioByName } from '../../lib/chapter/scenario.ts';
import { Run } from '../../lib/cluster/run.ts';
import { chapterNamed } from '../support.ts';

test('in the runs about a leader that hears nobody, only its heartbeats make B refuse C', (t) => {
  const chapter = chapterNamed('07-prevote');
  const without = { rule: 'grant-pre-vote', condition: 'does not hear from a leader' };
  for (const name of ['stalled', 'check-quorum-ends-it']) {
    const scenario = getScenarioByName(chapter, name);
    const original = new Run(resolveChapterNode(chapter, scenario), scenario);
    scenario.script(original);
    const run = new Run(resolveChapterNode(chapter, { ...scenario, without }), scenario);
    const reply = original.acts.findIndex(({ message }) => message?.type === 'PreVoteReply');
    for (const act of original.acts.slice(0, reply + 1)) run.act(act);
    t.equal(run.stateOf('C').role, 'candidate', name);
  }
  t.end();
});

test('the command that the leader of chapter 3 forgets would survive if the nodes had a log', (t) => {
  const scenario = getScenarioByName(chapterNamed('03-voting'), 'nothing-is-stored');
  const run = new Run(chapterNamed('04-replication').node, scenario);
  scenario.script(run);
  const { role, log } = run.stateOf('B');
  t.deepEqual([role, log.lastIndex], ['leader', 1]);
  t.end();
});
