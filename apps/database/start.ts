// Starts a node of a cluster in this process: its disk, its connections, and its HTTP.

import { createServer } from 'node:http';
import type { Server } from 'node:net';
import { join } from 'node:path';
import type { MembershipState } from '../../chapters/11-membership/state.ts';
import type { NodeId, NodeState, RaftNode } from '../../lib/node/contract.ts';
import { diskOf } from '../../lib/node/disk.ts';
import type { NetworkAddress, ClusterFile } from './cluster-file.ts';
import { toSingleWrite } from './disk-format.ts';
import type { DiskFile } from './disk.ts';
import { lockNodeFolder, openNodeFolder, computeDiskOwner } from './folder.ts';
import { Host } from './host.ts';
import { HttpApi } from './http.ts';
import { limitedDatabase } from './limits.ts';
import { LostEntryDetector } from './lost-entries.ts';
import { PeerConnections } from './peers.ts';
import { NodeRecorder } from './record.ts';
import { withSessionsKept } from '../../compat/unlimited-sessions.ts';
import { applyVersion } from './versions.ts';

export interface DatabaseNodeSettings {
  readonly cluster: ClusterFile;
  /** The folder of the cluster. Each node has a folder of its own in it. */
  readonly data: string;
  /** The fields in which the node does not start like any other, the first time. */
  readonly start?: Partial<NodeState>;
  /** Called after the node has changed its role. */
  readonly changed: (state: NodeState) => void;
  /** Called with what an operator has to know. */
  readonly warn: (text: string) => void;
  /** Makes the disk break its promise. */
  readonly losesUnsynced?: boolean;
}

/** Throws UsageError if the node must not start with its folder. */
export async function startDatabaseNode(
  node: RaftNode,
  id: NodeId,
  settings: DatabaseNodeSettings,
): Promise<void> {
  const { cluster, data, start, changed, warn, losesUnsynced } = settings;
  const addresses = cluster.nodes[id];
  if (!addresses) throw new Error(`There is no node ${id} in the file of the cluster`);
  const life = Date.now();
  const isOwn = node !== limitedDatabase;
  const peers = new PeerConnections(id, cluster, life, { applyVersion, isOwn }, warn);
  let host: Host | undefined;
  // In someone else's node, we don't know what the state and the rejections mean.
  const lost = isOwn
    ? undefined
    : new LostEntryDetector(() => host?.state as MembershipState, warn);
  const server = peers.listen((message, sent) => {
    if (host && (!lost || lost.admits(message))) host.handle(message, sent);
  });
  const unlock = await lockNodeFolder(data, id);
  const owner = computeDiskOwner(id, cluster);
  let disk: DiskFile;
  try {
    await listen(server, addresses.peers);
    disk = openNodeFolder(data, owner, losesUnsynced, isOwn ? undefined : withSessionsKept);
  } catch (error) {
    server.close();
    unlock();
    throw error;
  }
  const recorder = new NodeRecorder(join(data, id, 'record.jsonl'));
  const others = cluster.voters.filter((other) => other !== id);
  const state = disk.saved
    ? node.init(id, others, disk.saved)
    : { ...node.init(id, others), ...start };
  const { lastLineNumber: line, isNew } = disk;
  recorder.start(state, { life, ...owner, line, isNew, isOwn });
  if (!disk.saved) disk.write([toSingleWrite(diskOf(state).synced)]);
  host = new Host(node, state, {
    disk,
    recorder,
    changed,
    compacted: (before, after) =>
      front.usedSequenceNumbers.rememberCompactedCommands(before, after),
    send: (message) => peers.send(message),
    answer: (answer, cause) => front.answer(answer, cause),
  });
  const front = new HttpApi(id, cluster, host, peers, disk, !isOwn);
  if (lost) front.warnings = () => lost.warnings();
  await listen(createServer(front.listener), addresses.clients);
}

const listen = (server: Server, { host, port }: NetworkAddress): Promise<void> =>
  new Promise((resolve, reject) => {
    server.on('error', reject).listen(port, host, resolve);
  });
