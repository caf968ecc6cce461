// Only the leader of a reply's term may act on that reply. These tests take each step of the
// recorded runs in which a leader gets a reply, change one thing in the reply or the leader, and
// check that no rule for such replies fires anymore.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { ownRuns } from '../support.ts';

/** The replies of its own term that a leader gets in the chapter's runs, with its state before. */
function collectRepliesToLeaders(chapter) {
  return ownRuns(chapter).flatMap((trace) => {
    const states = computeStatesByStep(trace);
    return trace.steps.flatMap(({ step, node, event }) => {
      const receiver = states[step - 1][node];
      const isReply = ['AppendEntriesReply', 'InstallSnapshotReply'].includes(event?.type);
      const isForLeader =
        isReply && receiver.role === 'leader' && event.term === receiver.currentTerm;
      return isForLeader ? [{ leader: receiver, reply: event }] : [];
    });
  });
}

/** The rules for just this type of reply that fire if a node in this state gets it. */
function listFiringRules(node, state, reply): string[] {
  return node
    .explain(state, reply)
    .filter(({ fired, rule }) => fired && rule.on === reply.type)
    .map(({ rule }) => rule.name);
}

/** Logs begin in chapter 4. A chapter that is `beside` the others teaches another protocol. */
const chaptersWithLogs = chapters.filter(({ name, beside }) => name >= '04' && !beside);

test('a leader ignores a reply from an older term', (t) => {
  for (const chapter of chaptersWithLogs) {
    const firing = collectRepliesToLeaders(chapter).flatMap(({ leader, reply }) =>
      listFiringRules(chapter.node, leader, { ...reply, term: reply.term - 1 }),
    );

    // skip-old-acknowledgment may fire, because its only action is to ignore the reply.
    const acting = firing.filter((rule) => rule !== 'skip-old-acknowledgment');
    t.deepEqual([...new Set(acting)], [], chapter.name);
  }
  t.end();
});

test('a former leader ignores a reply, even if it still has its nextIndex and matchIndex', (t) => {
  // Before chapter 6, a leader keeps its role for its whole term, so this case can't arise.
  for (const chapter of chaptersWithLogs.filter(({ name }) => name >= '06')) {
    const replies = collectRepliesToLeaders(chapter);

    const firingAsLeader = replies.flatMap(({ leader, reply }) =>
      listFiringRules(chapter.node, leader, reply),
    );
    const firingAsFollower = replies.flatMap(({ leader, reply }) =>
      listFiringRules(chapter.node, { ...leader, role: 'follower' }, reply),
    );

    t.ok(firingAsLeader.length > 0, `${chapter.name}: a leader does act on these replies`);
    t.deepEqual([...new Set(firingAsFollower)], [], chapter.name);
  }
  t.end();
});
