// The tests of MIT 6.5840's sharded key-value store run several Raft groups at once. `stress`
// judges each group separately. Its excerpt (the summary and the diagram on the result page) lists
// the groups, and shows the events of only one: the group in which something went wrong.

import test from 'tape';
import type { RecordedEvent } from '../../../../apps/stress/judge/recording.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { losesEntry, RecordedScript } from '../report/moments.ts';
import { noServerStarted } from '../../../phrases.ts';

/**
 * A hand-written recording of one of the course's tests. Each group has the nodes n1, n2, and n3.
 * `elect(candidate, term, voter)` records a vote request, and the vote.
 */
class GroupRecording extends RecordedScript {
  private group: string | undefined;

  constructor(...groups: string[]) {
    super();
    const header = JSON.parse(this.lines[0] ?? '');
    const courseTestFields = { version: 3, nodes: [], test: 'TestJoin', firstServer: 0 };
    this.lines[0] = JSON.stringify({ ...header, ...courseTestFields });

    for (const group of groups) this.see({ type: 'group', group, nodes: ['n1', 'n2', 'n3'] });
  }

  /** The following events belong to this group, or to none. */
  switchTo(group: string | undefined) {
    this.group = group;
    return this;
  }

  override see(event: RecordedEvent) {
    return super.see({ ...(this.group && { group: this.group }), ...event });
  }

  /** Ends the run, judges it, and returns its excerpt. */
  finish(endFields = {}) {
    this.switchTo(undefined).see({ type: 'end', reason: 'done', ...endFields });
    return this.moment();
  }
}

test('two groups may have different leaders in one term, and each gets its own result', async (t) => {
  const run = new GroupRecording('the controller', 'gid 100');
  run.switchTo('the controller').elect('n1', 1, 'n2');
  run.switchTo('gid 100').elect('n3', 1, 'n2');
  run.beat('n3', 'n2', 1);

  const excerpt = await run.finish();

  const summary = JSON.stringify(excerpt.summary);
  t.doesNotMatch(summary, /Broken/);
  // "Only 4 of the 13 message rules could be checked (none about logs) in gid 100"
  t.match(summary, /could be checked[^"]* in gid 100"/, 'the heading is about the busier group');
  t.match(summary, /Your Raft might have a bug even if no broken rule is found.*can't see applyCh/);
  t.match(summary, /"the controller","no broken rule in 2 messages/);
});

// "n2 is killed." and "No partition, and no node is paused or down."
const killNotice = /is killed/;
const noPartitionNotice = /No partition/;

test('the page shows the first group that broke a rule, and no events of the others', async (t) => {
  const run = new GroupRecording('gid 100', 'gid 101');
  run.switchTo('gid 100').elect('n1', 1, 'n2');
  run.switchTo('gid 101').elect('n1', 1, 'n2');
  run.switchTo('gid 100').see({ type: 'stderr', node: 'n2', text: 'said by gid 100' });
  run.switchTo(undefined).see({ type: 'stderr', node: 'tester', text: 'said by the tester' });
  run.switchTo('gid 101').see({ type: 'stderr', node: 'n2', text: 'said by gid 101' });
  run.switchTo('gid 100').see({ type: 'kill', node: 'n2' });
  // In both groups, n2 votes a second time in term 1. It happens first in gid 101.
  run.switchTo('gid 101').elect('n3', 1, 'n2');
  run.switchTo('gid 100').elect('n3', 1, 'n2');

  const page = renderExcerptPage(await run.finish());

  t.match(page, /Broken in gid 101: /);
  t.match(page, /<dt>gid 100<\/dt><dd>A node voted twice/, 'the other group is listed');
  t.match(page, /said by gid 101/);
  t.match(page, /said by the tester/, 'output that belongs to no group is shown');
  t.doesNotMatch(page, /said by gid 100/);
  t.doesNotMatch(page, killNotice, 'the kill was in gid 100');
  t.doesNotMatch(page, noPartitionNotice, "the course's tests don't record their partitions");
});

// The next two tests make sure that the notices, which must be absent above, exist at all.

test('the page reports a kill in the group that it shows', async (t) => {
  const run = new GroupRecording('gid 100');
  run.switchTo('gid 100').see({ type: 'kill', node: 'n2' });

  const page = renderExcerptPage(await run.finish());

  t.match(page, killNotice);
});

test('the page of an ordinary run, which records its partitions, says that there is none', async (t) => {
  const page = renderExcerptPage(await losesEntry(3).moment());

  t.match(page, noPartitionNotice);
});

/** Only gid 100 sends messages, and the run ends with the stack trace of a node in gid 101. */
function finishWithStackOfIdleGroup(reason: string) {
  const run = new GroupRecording('gid 100', 'gid 101');
  run.switchTo('gid 100').elect('n1', 1, 'n2');
  const stacks = [{ node: 'n2', group: 'gid 101', says: 'here', frames: [] }];
  return run.finish({ reason, stacks });
}

test('after a panic, the group that panicked is shown', async (t) => {
  const excerpt = await finishWithStackOfIdleGroup('panic');

  // The name of the program ends with the group that is shown. The course counts servers from 0.
  t.match(excerpt.program, /gid 101$/);
  t.match(JSON.stringify(excerpt.summary), /n2, server 1 in gid 101/);
});

test("without a panic, as when a test hangs, a stack trace doesn't decide the group", async (t) => {
  const excerpt = await finishWithStackOfIdleGroup('done');

  t.match(excerpt.program, /gid 100$/);
});

test('a run in which no group has started gets a page that says so', async (t) => {
  const page = renderExcerptPage(await new GroupRecording().finish());

  t.match(page, noServerStarted);
  t.doesNotMatch(page, /NaN|Infinity|undefined/);
});

test('of twelve groups, the first six and the one that is shown are listed', async (t) => {
  const groups = Array.from({ length: 12 }, (_, gid) => `gid ${gid}`);
  const run = new GroupRecording(...groups);
  // In these groups, n2 votes twice in term 1.
  for (const group of ['gid 9', 'gid 10', 'gid 11']) {
    run.switchTo(group).elect('n1', 1, 'n2').elect('n3', 1, 'n2');
  }

  const excerpt = await run.finish();

  // The five others are gid 6, 7, 8, 10, and 11. The list ends like this:
  //   ["gid 5","no Raft messages were seen"],
  //   ["gid 9","A node voted twice in one term, at 0.019 s"],
  //   ["5 more","a rule is broken in 2"]
  t.match(
    JSON.stringify(excerpt.summary),
    /"gid 5",[^\]]*\],\["gid 9",[^\]]*\],\["5 more","a rule is broken in 2"/,
  );
});
