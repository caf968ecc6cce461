// A recording with several Raft groups is judged group by group, and its moment shows the one that matters.

import test from 'tape';
import type { RecordedEvent } from '../../../../apps/stress/judge/recording.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { losesEntry, RecordedScript } from '../report/moments.ts';

class GroupTape extends RecordedScript {
  private group: string | undefined;

  constructor(...groups: string[]) {
    super();
    const later = { version: 3, nodes: [], test: 'TestJoin', firstServer: 0 };
    this.lines[0] = JSON.stringify({ ...JSON.parse(this.lines[0] ?? ''), ...later });
    for (const group of groups) this.see({ type: 'group', group, nodes: ['n1', 'n2', 'n3'] });
  }

  in(group: string | undefined) {
    this.group = group;
    return this;
  }

  override see(happening: RecordedEvent) {
    return super.see({ ...(this.group && { group: this.group }), ...happening });
  }

  ended(more = {}) {
    this.in(undefined).see({ type: 'end', reason: 'done', ...more });
    return this.moment();
  }
}

test('two groups may have different leaders in one term', async (t) => {
  const tape = new GroupTape('the controller', 'gid 100');
  tape.in('the controller').elect('n1', 1, 'n2');
  tape.in('gid 100').elect('n3', 1, 'n2');
  tape.beat('n3', 'n2', 1);
  const says = JSON.stringify((await tape.ended()).summary);
  t.doesNotMatch(says, /Broken/);
  t.match(says, /could be checked[^"]* in gid 100"/, 'an idle group has fewer rules');
  t.match(says, /Your Raft might have a bug even if no broken rule is found/);
  t.match(says, /"the controller","no broken rule in 2 messages/);
});

test('the moment shows the first group that broke a rule, and nothing of the others', async (t) => {
  const tape = new GroupTape('gid 100', 'gid 101');
  tape.in('gid 100').elect('n1', 1, 'n2');
  tape.in('gid 101').elect('n1', 1, 'n2');
  for (const group of ['gid 100', undefined, 'gid 101'])
    tape.in(group).see({ type: 'stderr', node: group ? 'n2' : 'tester', text: `said by ${group}` });
  tape.in('gid 100').see({ type: 'kill', node: 'n2' });
  tape.in('gid 101').elect('n3', 1, 'n2');
  tape.in('gid 100').elect('n3', 1, 'n2');
  const page = renderExcerptPage(await tape.ended());
  t.match(page, /Broken in gid 101: /);
  t.match(page, /<dt>gid 100<\/dt><dd>A node voted twice/, 'the other one is listed');
  t.match(page, /said by gid 101/);
  t.match(page, /said by undefined/, 'the clerks belong to no group');
  t.doesNotMatch(page, /said by gid 100/);
  const killed = /is killed/;
  t.doesNotMatch(page, killed);
  const alone = new GroupTape('gid 100').in('gid 100');
  alone.see({ type: 'kill', node: 'n2' });
  t.match(renderExcerptPage(await alone.ended()), killed, 'in the group that is shown');
  const unsplit = /No partition/;
  t.doesNotMatch(page, unsplit, "the tester's are not recorded");
  t.match(renderExcerptPage(await losesEntry(3).moment()), unsplit, 'our own are');
});

test('a panic shows its own group, but the stacks of a test that hangs choose none', async (t) => {
  const stacks = [{ node: 'n2', group: 'gid 101', says: 'here', frames: [] }];
  const shown = async (reason: string) => {
    const tape = new GroupTape('gid 100', 'gid 101');
    tape.in('gid 100').elect('n1', 1, 'n2');
    return tape.ended({ reason, stacks });
  };
  const panic = await shown('panic');
  t.match(panic.program, /gid 101$/);
  t.match(JSON.stringify(panic.summary), /n2, server 1 in gid 101/);
  t.match((await shown('done')).program, /gid 100$/);
});

test('a run in which no group has started has a page, too', async (t) => {
  const page = renderExcerptPage(await new GroupTape().ended());
  t.match(page, /The judge did not see any server start/);
  t.doesNotMatch(page, /NaN|Infinity|undefined/);
});

test('of many groups, the first few and the one that is shown are listed', async (t) => {
  const names = Array.from({ length: 12 }, (_, gid) => `gid ${gid}`);
  const tape = new GroupTape(...names);
  for (const name of names.slice(9)) {
    tape.in(name).elect('n1', 1, 'n2');
    tape.elect('n3', 1, 'n2');
  }
  const says = JSON.stringify((await tape.ended()).summary);
  t.match(says, /"gid 5",[^\]]*\],\["gid 9",[^\]]*\],\["5 more","a rule is broken in 2"/);
});
