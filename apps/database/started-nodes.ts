// A node whose folder and receipt have both been deleted looks like one that has never run. If it
// started, it would vote with an empty log, and could help elect a leader that lacks acknowledged
// writes. So started.txt, in the cluster's folder `data`, lists the nodes that have run there.

import { appendFileSync, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../lib/files/decode.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ClusterFile } from './cluster-file.ts';
import { readBytesOrEmpty, replaceFileDurably } from './files.ts';
import { pathsOf } from './folder.ts';
import { describeNodeReplacement } from './lost-entries.ts';

const listPathOf = (data: string) => join(data, 'started.txt');

function readStartedNodes(data: string): NodeId[] {
  const path = listPathOf(data);
  const lines = decodeText(readBytesOrEmpty(path), path).split('\n');
  return lines.map((line) => line.trim()).filter((line) => line !== '');
}

/** Replaces the list. No node may be running in the folder. */
export function writeStartedNodes(data: string, nodes: readonly NodeId[]): void {
  replaceFileDurably(listPathOf(data), Buffer.from(nodes.map((id) => `${id}\n`).join('')));
}

/** Lists the nodes that have run in the folder, also if an earlier release ran them. */
export function listStartedNodes(data: string, { voters, nodes }: ClusterFile): NodeId[] {
  const withFiles = Object.keys(nodes).filter((id) => hasFiles(data, id));

  // Releases before 0.15.0 kept no list, but `cluster` started all founders together.
  const predatesList = !existsSync(listPathOf(data)) && withFiles.length > 0;
  const listed = predatesList ? voters : readStartedNodes(data);
  return [...new Set([...listed, ...withFiles])];
}

/** Call this once the node has its files, so that a failed first start can be repeated. */
export function addStartedNode(data: string, node: NodeId): void {
  if (readStartedNodes(data).includes(node)) return;
  // Several nodes start at once, so each appends its own line.
  appendFileSync(listPathOf(data), `${node}\n`, { flush: true });
}

/** Says why the node must not start. Undefined if it has files, or has never run. */
export function describeDeletedNode(data: string, node: NodeId): string | undefined {
  if (hasFiles(data, node) || !readStartedNodes(data).includes(node)) return undefined;

  const { disk, receipt } = pathsOf(data, node);
  return (
    `Node ${node} has run before, but its files ${disk} and ${receipt} are gone. ` +
    `It was not started, because a node that has forgotten its votes and entries can make the cluster lose acknowledged writes. ` +
    `If you have up-to-date copies of the files, restore them. Otherwise, ${describeNodeReplacement(node)}. ` +
    'To create a new cluster instead, use `--data` to choose a different folder.'
  );
}

/** With either of these files, the node itself checks whether it has lost anything. */
function hasFiles(data: string, node: NodeId): boolean {
  const { disk, receipt } = pathsOf(data, node);
  return [disk, receipt].some((path) => existsSync(path) && statSync(path).size > 0);
}
