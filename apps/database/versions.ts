// Nodes that apply the same entry differently can lose an acknowledged write, although their logs
// agree. So each node announces the version by which it applies entries, and refuses a peer that
// announces another version, or none.

import { isRecord } from '../../lib/node/canonical.ts';
import type { NodeId } from '../../lib/node/contract.ts';

/**
 * Raise this if any log or snapshot can lead to another store, other sessions, or another answer
 * than in the latest release, or if that release would misread a message. Otherwise leave it, so
 * that the two releases can run in one cluster.
 */
export const applyVersion = 1;

/**
 * The same for a user's node, which never talks to a built-in one. In version 1, the adapter knows
 * only labels that are reads (see adapter-sessions.ts), so it would execute a retry again.
 */
export const customApplyVersion = 2;

/** What a node announces. Later releases must keep these fields, so this one can read them. */
export interface PeerVersion {
  readonly applyVersion: number;
  /** True for a user's node (`--node` or `--exec`), which lacks limits and registered sessions. */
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
  local: PeerVersion,
  peer: NodeId,
  remote: PeerVersion | undefined,
) {
  const refuses = `Node ${id} refuses messages from node ${peer}`;
  if (!remote) {
    return (
      `${refuses}, because ${peer} did not report how it applies log entries. Upgrade raft-notebook on ${peer}, and restart ${peer}. ` +
      `If ${peer} is already up to date, check that both nodes have the same cluster.json.`
    );
  }

  if (remote.isOwn !== local.isOwn) {
    return (
      `${refuses}: only ${local.isOwn ? id : peer} runs with \`--node\` or \`--exec\`, so the two nodes might apply log entries differently. ` +
      `Start all nodes with the same implementation.`
    );
  }

  if (remote.applyVersion === local.applyVersion) return undefined;
  const older = remote.applyVersion < local.applyVersion ? peer : id;
  return (
    `${refuses}, because the two nodes apply log entries differently: ${peer} uses version ${remote.applyVersion}, and ${id} uses version ${local.applyVersion}. ` +
    `Upgrade raft-notebook on ${older}, and restart ${older}.`
  );
}
