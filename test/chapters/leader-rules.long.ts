// Our leaders do what the book says of replies. Each test changes one thing in the recorded steps in which a leader gets one.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { ownRuns } from '../support.ts';

const repliesToLeaders = (chapter) =>
  ownRuns(chapter).flatMap((trace) => {
    const states = computeStatesByStep(trace);
    return trace.steps.flatMap(({ step, node, event }) => {
      const leader = states[step - 1][node];
      const isReply = ['AppendEntriesReply', 'InstallSnapshotReply'].includes(event?.type);
      return isReply && leader.role === 'leader' && event.term === leader.currentTerm
        ? [{ leader, reply: event }]
        : [];
    });
  });

/** The rules that listen to just this type of reply, and do something. */
function actingOn(node, state, reply): string[] {
  const fired = node
    .explain(state, reply)
    .filter((each) => each.fired && each.rule.on === reply.type);
  return fired.map(({ rule }) => rule.name);
}

const withLogs = chapters.filter(({ name, beside }) => name >= '04' && !beside);

test('a leader ignores a reply from an older term', (t) => {
  for (const chapter of withLogs) {
    const heeding = repliesToLeaders(chapter).flatMap(({ leader, reply }) =>
      actingOn(chapter.node, leader, { ...reply, term: reply.term - 1 }),
    );
    // That rule's only action is to ignore the reply.
    const others = heeding.filter((rule) => rule !== 'skip-old-acknowledgment');
    t.deepEqual([...new Set(others)], [], chapter.name);
  }
  t.end();
});

// Before chapter 6, a leader keeps its role for its whole term, so a reply from the current term implies that role.
test('a former leader ignores a reply, even if it still has its nextIndex and matchIndex', (t) => {
  for (const chapter of withLogs.filter(({ name }) => name >= '06')) {
    const replies = repliesToLeaders(chapter);
    const heeding = replies.flatMap(({ leader, reply }) =>
      actingOn(chapter.node, { ...leader, role: 'follower' }, reply),
    );
    t.ok(replies.some(({ leader, reply }) => actingOn(chapter.node, leader, reply).length > 0));
    t.deepEqual([...new Set(heeding)], [], chapter.name);
  }
  t.end();
});
