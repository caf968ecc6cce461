// Nodes that apply the same entry differently can lose an acknowledged write, although their logs agree. So each node says how it
// applies entries, and refuses a peer that says something else, or nothing.

import { isRecord } from '../../lib/node/canonical.ts';
import type { NodeId } from '../../lib/node/contract.ts';

/**
 * Raise this if any log or snapshot can lead to another store, other sessions, or another answer than in the latest release, or if
 * that release would misread a message. Otherwise leave it, so that the two releases can run in one cluster.
 */
export const applyVersion = 1;

/** What a node says about itself. Later releases must keep these fields, so that this one can tell what to do about them. */
export interface PeerVersion {
  readonly applyVersion: number;
  /** True with `--node` or `--exec`. Such a node has neither our limits nor registered sessions. */
  readonly isOwn: boolean;
}

export function parsePeerVersion(value: unknown): PeerVersion | undefined {
  if (!isRecord(value)) return undefined;
  const { applyVersion: number, isOwn } = value;
  const isVersion = typeof number === 'number' && typeof isOwn === 'boolean';
  return isVersion ? { applyVersion: number, isOwn } : undefined;
}

/** Why a node refuses a peer, and what to do. Undefined if they agree. */
export function describeVersionMismatch(
  id: NodeId,
  mine: PeerVersion,
  peer: NodeId,
  theirs: PeerVersion | undefined,
) {
  const refuses = `${id} refuses ${peer}`;
  if (!theirs) {
    return (
      `${refuses}, which doesn't say how it applies entries. Upgrade raft-notebook on ${peer}, and restart ${peer}. ` +
      `If it is up to date, check that both have the same cluster.json.`
    );
  }
  if (theirs.applyVersion !== mine.applyVersion) {
    const older = theirs.applyVersion < mine.applyVersion ? peer : id;
    return (
      `${refuses}, which applies entries by version ${theirs.applyVersion}, not ${mine.applyVersion}. ` +
      `Upgrade raft-notebook on ${older}, and restart ${older}.`
    );
  }
  if (theirs.isOwn === mine.isOwn) return undefined;
  return (
    `${refuses}: only ${mine.isOwn ? id : peer} runs with --node or --exec, so they may apply entries differently. ` +
    `Start all nodes with the same one.`
  );
}
