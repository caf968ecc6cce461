// The plain node of Figure 2 with parts cut out, as a student has it after each milestone.

import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { readPackageFile } from '../../../lib/root.ts';

type Cut = readonly [part: RegExp, instead: string];

/** What goes, from the last milestone to the second. */
const cuts: readonly (readonly Cut[])[] = [
  [[/^ *out\.push\(\{ type: 'persist'.*\n/gm, '']],
  [[/ && termAt\(node, n\) === node\.currentTerm/, '']],
  [
    [/ else if \(node\.nextIndex\[from\][^]*?\n {2}\}/, ''],
    [
      /const success = (.*);/,
      'const success = $1 && entries.every((entry, i) => (termAt(node, prevLogIndex + 1 + i) ?? entry.term) === entry.term);',
    ],
  ],
  [
    [/^ *(onClientRequest|onAppendEntriesReply)\(node, out, event.*/gm, ''],
    [/case 'AppendEntriesReply':/, '$& followNewerTerm(node, out, event.term);'],
    [/^ *(if \(node\.role === 'leader'\) advanceCommitIndex|applyCommitted)\(node.*/gm, ''],
    [/^ {4}(log: saved|commitIndex: 0|lastApplied: 0|nextIndex: \{|matchIndex: \{).*/gm, ''],
    [/^ {2}node\.(next|match)Index = Object.*/gm, ''],
    [/const last = .*/, 'const last = {};'],
    [/const isUpToDate =[^;]*;/, 'const isUpToDate = true;'],
    [/const prevLogIndex = \(node[^]*?\}\);/, "send(node, out, peer, { type: 'AppendEntries' });"],
    [
      /const success = [^]*?entryCount \}\);/,
      "send(node, out, from, { type: 'AppendEntriesReply', success: term === node.currentTerm });",
    ],
  ],
];

function without(text: string, [part, instead]: Cut): string {
  if (text.search(part) < 0) throw new Error(`figure-2.ts no longer has ${part}`);
  return text.replace(part, instead);
}

/** The text of a node that has only what this many milestones need, from 1 to 5. */
export const nodeAfter = (count: number): string =>
  cuts
    .slice(0, 5 - count)
    .flat()
    .reduce(without, readPackageFile('test/plain/figure-2.ts'));

/** A leader that steps down starts no election timer. That is safe. */
export const forgettingTimer = (text: string): string =>
  without(text, [/\n *\{ type: 'restartTimer', timer: 'election' \},/, '']);

/** Entries that are deleted stay on the disk. */
export const corruptingDisk = (text: string): string => without(text, [/upTo: index, /, '']);

export function loaded(text: string): RaftNode {
  const module = { exports: {} as { default: RaftNode } };
  compileFunction(transformSync(text, { loader: 'ts', format: 'cjs' }).code, ['module'])(module);
  return module.exports.default;
}

/** A partial node keeps the types of the whole one, and `watch` would show that type error first. */
export const withoutTypeCheck = (text: string): string => `// @ts-nocheck\n${text}`;
