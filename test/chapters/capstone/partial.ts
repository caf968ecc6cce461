// The capstone is Raft from a blank file, written in five stages (milestones): Elect, Replicate,
// Repair, Commit safely, and Restart. This file makes the node that a student has after each one,
// by cutting the later parts out of the text of test/plain/figure-2.ts.

import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { readPackageFile } from '../../../lib/files/root.ts';

type Cut = readonly [part: RegExp, instead: string];

/** The cuts that undo each milestone, from the last to the second. */
const cuts: readonly (readonly Cut[])[] = [
  // Restart: without its `persist` effects, the node writes nothing to disk.
  [[/^ *out\.push\(\{ type: 'persist'.*\n/gm, '']],
  // Commit safely: the leader now commits an entry of any term once a majority has it.
  [[/ && termAt\(node, n\) === node\.currentTerm/, '']],
  // Repair
  [
    // The leader no longer lowers nextIndex and tries again after a rejection.
    [/ else if \(node\.nextIndex\[from\][^]*?\n {2}\}/, ''],
    // A follower rejects entries that conflict with its own, instead of overwriting them.
    [
      /const success = (.*);/,
      'const success = $1 && entries.every((entry, i) => (termAt(node, prevLogIndex + 1 + i) ?? entry.term) === entry.term);',
    ],
  ],
  // Replicate
  [
    // Clients are ignored, and a reply to AppendEntries matters only for its term.
    [/^ *(onClientRequest|onAppendEntriesReply)\(node, out, event.*/gm, ''],
    [/case 'AppendEntriesReply':/, '$& followNewerTerm(node, out, event.term);'],
    // Nothing is committed or applied.
    [/^ *(if \(node\.role === 'leader'\) advanceCommitIndex|applyCommitted)\(node.*/gm, ''],
    // The state has no log and no indexes into one, at the start or after an election.
    [/^ {4}(log: saved|commitIndex: 0|lastApplied: 0|nextIndex: \{|matchIndex: \{).*/gm, ''],
    [/^ {2}node\.(next|match)Index = Object.*/gm, ''],
    // A candidate does not describe its log, and a voter does not compare logs.
    [/const last = .*/, 'const last = {};'],
    [/const isUpToDate =[^;]*;/, 'const isUpToDate = true;'],
    // AppendEntries is a bare heartbeat, and succeeds whenever its term is current.
    [/const prevLogIndex = \(node[^]*?\}\);/, "send(node, out, peer, { type: 'AppendEntries' });"],
    [
      /const success = [^]*?entryCount \}\);/,
      "send(node, out, from, { type: 'AppendEntriesReply', success: term === node.currentTerm });",
    ],
  ],
];

function applyCut(text: string, [part, instead]: Cut): string {
  if (text.search(part) < 0) throw new Error(`figure-2.ts no longer has ${part}`);
  return text.replace(part, instead);
}

/** The text of a node that has only what this many milestones need, from 1 to 5. */
export const nodeAfter = (count: number): string =>
  cuts
    .slice(0, 5 - count)
    .flat()
    .reduce(applyCut, readPackageFile('test/plain/figure-2.ts'));

/** Adds a harmless bug to a node's text: a leader that steps down starts no election timer. */
export const forgettingTimer = (text: string): string =>
  applyCut(text, [/\n *\{ type: 'restartTimer', timer: 'election' \},/, '']);

/** Adds an unsafe bug to a node's text: without `upTo`, deleted entries stay on the disk. */
export const corruptingDisk = (text: string): string => applyCut(text, [/upTo: index, /, '']);

/** Adds an unsafe bug to a node's elections: a vote that arrives twice is counted twice. */
export const countingVotesTwice = (text: string): string =>
  applyCut(text, [/if \(!node\.voters\.includes\(reply\.from\)\) /, '']);

/** Compiles and runs a node's text, outside the sandbox, and returns the node. */
export function loaded(text: string): RaftNode {
  const module = { exports: {} as { default: RaftNode } };
  compileFunction(transformSync(text, { loader: 'ts', format: 'cjs' }).code, ['module'])(module);
  return module.exports.default;
}

/**
 * Turns off type checking in a node's text. A partial node keeps the types of the whole one, and
 * `watch` would show the resulting type error first.
 */
export const withoutTypeCheck = (text: string): string => `// @ts-nocheck\n${text}`;
