// Writes the walkthrough of a run of etcd's Raft library, in which a bug that we planted violates
// State Machine Safety. A walkthrough is a page that tells a run in words and pictures. The run
// needs Go, so tools/record-etcd.ts has recorded it as a trace, which this file only reads.

import { basename, join } from 'node:path';
import { stateMachineSafety } from '../../../lib/checks/properties/log.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { findPropertyHarm } from '../../../lib/chapter/rubric.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { stakeLines, buildWalkthrough } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { citationsUrlFrom, generatedNote } from './links.ts';
import type { PageFiles } from './run-page.ts';
import { renderTerminalCommand, stepThroughHeading, assembleWalkthroughFiles } from './run-page.ts';

/** The path of the trace and of the page, without an extension. */
const runPath = 'traces/etcd/uncapped-heartbeat';
export const etcdTraceFile = `${runPath}.trace.jsonl`;

export function generateEtcdWalkthroughFiles(chapters: readonly Chapter[]): PageFiles {
  const trace = readTrace(join(packageRoot, etcdTraceFile));
  const { title, scenario, violation } = trace.header;
  const chapter = chapters.find(({ name }) => name === trace.header.chapter);
  if (!chapter || !violation) {
    throw new Error(`the trace ${etcdTraceFile} must name a known chapter and contain a violation`);
  }

  const walkthrough = buildWalkthrough(trace, {
    node: chapter.node,
    name: scenario,
    citationsUrl: citationsUrlFrom(runPath),
    broken: { violation, says: stateMachineSafety.says, isGuarantee: true },
  });

  const lines = joinLineBlocks(
    [generatedNote],
    [`# ${title}`],
    ["*[Read etcd's Raft](../../docs/etcd.md) · [The adapter](../../starters/etcd/README.md)*"],
    stakeLines(findPropertyHarm(chapter.rubric, violation.property)),
    [
      'A leader’s heartbeat tells a follower how much of the log is committed. In the paper, the follower first checks that its log matches the leader’s. ' +
        'etcd’s heartbeat has no such check. Instead, the leader caps the commit index at its matchIndex for that follower: the last index up to which it knows that their logs match.',
    ],
    [
      'The nodes in this run are the Raft library of etcd 3.4.23, unmodified. **The bug is ours, not etcd’s:** our adapter undoes the cap in each heartbeat that it sends.',
    ],
    walkthrough.story,
    ['## What went wrong'],
    [
      'A commit index says how far the *leader’s* log is committed. It holds for a follower’s log only as far as the two are known to match, so one of the two nodes has to check.',
    ],
    walkthrough.violation,
    [
      'Without our bug, the same steps are harmless. `sendHeartbeat` in etcd’s `raft.go` sends the smaller of `Match` and the commit index, which is 0 here. A becomes B’s follower, and commits nothing yet.',
    ],
    renderTerminalCommand(`npx raft-notebook run ${basename(runPath)}`, [
      ...stepThroughHeading,
      '',
      'This needs no Go:',
    ]),
  );
  return assembleWalkthroughFiles(`${runPath}.md`, lines, walkthrough);
}
