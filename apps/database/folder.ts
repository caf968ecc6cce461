// Opens a node's folder, unless it belongs to another node or cluster, or has lost writes. A node
// that forgets a vote or an entry can make the cluster lose acknowledged writes (thesis §3.8).
// To notice a deleted or outdated disk file, the node keeps a *receipt*: a small file with the
// number of the last line that was synced. `data` is the folder that holds all nodes' folders.

import { createHash } from 'node:crypto';
import { existsSync, openSync, readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../lib/files/decode.ts';
import type { NodeId, Saved } from '../../lib/node/contract.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { ClusterFile } from './cluster-file.ts';
import type { DiskContents, DiskOwner } from './disk-format.ts';
import {
  DiskDamaged,
  expectKnownFormatVersion,
  migrateHeaderlessDisk,
  parseDiskFile,
  diskFormatVersion,
} from './disk-format.ts';
import { DiskFile } from './disk.ts';
import { readBytesOrEmpty, makeFolderDurably, replaceFileDurably, writeAllBytes } from './files.ts';
import type { Unlock } from '../../lib/files/lock.ts';
import { tryLock } from '../../lib/files/lock.ts';
import { describeNodeReplacement } from './lost-entries.ts';
import { readFirstReceiver } from './read-records.ts';

/**
 * Identifies the cluster by its secret, since addresses and members can change. The disk gets only
 * a hash, which does not give the secret away.
 */
export const computeDiskOwner = (node: NodeId, { secret }: ClusterFile): DiskOwner => ({
  node,
  cluster: createHash('sha256').update(secret).digest('hex').slice(0, 16),
});

export const pathsOf = (data: string, node: NodeId) => ({
  folder: join(data, node),
  disk: join(data, node, 'disk.log'),
  /** The receipt is outside the folder, so it survives if the folder is deleted or replaced. */
  receipt: join(data, `${node}.receipt`),
  /** An operator who changes the secret lists the hashes of the earlier secrets here. */
  formerClusters: join(data, 'former-clusters.txt'),
});

/** Keeps other processes out of a node's folder. Throws UsageError if one is there already. */
export async function lockNodeFolder(data: string, node: NodeId): Promise<Unlock> {
  const { folder } = pathsOf(data, node);
  const isNew = !existsSync(folder);
  if (isNew) makeFolderDurably(folder);

  const unlock = await tryLock(folder);
  if (!unlock) {
    throw new UsageError(
      `The folder ${folder} is in use by a node that is running or paused. Nothing was changed. Keep using that node, or stop it and try again.`,
    );
  }

  return () => {
    // An empty folder would be in the way of the right one, if someone puts that back.
    if (isNew && readdirSync(folder).length === 0) rmdirSync(folder);
    unlock();
  };
}

/**
 * Opens the node's disk. Throws UsageError, and changes nothing, if the node must not start with
 * this folder. `migrate` converts the state on a disk from the first release, which has no header.
 * `losesUnsynced` simulates a faulty disk.
 */
export function openNodeFolder(
  data: string,
  owner: DiskOwner,
  losesUnsynced = false,
  migrate?: (saved: Saved) => Saved,
): DiskFile {
  const { node } = owner;
  const { disk, receipt } = pathsOf(data, node);
  try {
    const stored = readVerifiedDisk(data, owner);
    const contents = migrate ? migrateHeaderlessDisk(stored, migrate) : stored;
    const onSafe = createReceiptWriter(receipt, owner);
    return new DiskFile(disk, owner, { contents, losesUnsynced, onSafe });
  } catch (error) {
    if (!(error instanceof DiskDamaged)) throw error;
    throw new UsageError(
      `${error.message} Nothing was changed. If you have an up-to-date, undamaged copy of the file, restore it. Otherwise, ${describeNodeReplacement(node)}.`,
    );
  }
}

/** Reads the disk. Throws if it has another owner, or ends before the line in the receipt. */
function readVerifiedDisk(data: string, owner: DiskOwner): DiskContents {
  const { node } = owner;
  const { disk, receipt } = pathsOf(data, node);
  const bytes = readBytesOrEmpty(disk);
  const contents = parseDiskFile(bytes, disk);
  const { header, last } = contents;
  if (header) expectSameCluster(data, owner, header.cluster);
  expectSameNode(data, node, header?.node);

  const lastSafeLine = readReceipt(receipt);
  if (lastSafeLine === undefined) return contents;

  if (bytes.length === 0) {
    throw new DiskDamaged(`The file ${disk} is missing or empty, but node ${node} has run before.`);
  }
  if (!header) {
    throw new DiskDamaged(
      `The file ${disk} has no header, so it is not the file that node ${node} last wrote.`,
    );
  }
  if (last < lastSafeLine) {
    throw new DiskDamaged(
      `The file ${disk} ends at write number ${last}, but node ${node} had reached write number ${lastSafeLine}, so the file was truncated or is an old copy.`,
    );
  }
  return contents;
}

function expectSameCluster(data: string, owner: DiskOwner, clusterOnDisk: string): void {
  if (clusterOnDisk === owner.cluster) return;

  const { folder, formerClusters } = pathsOf(data, owner.node);
  const formerHashes = decodeText(readBytesOrEmpty(formerClusters), formerClusters).split(/\s+/);
  if (formerHashes.includes(clusterOnDisk)) return;

  throw new UsageError(
    `The folder ${folder} belongs to another cluster: it was written with a different secret from the one in cluster.json. Nothing was ` +
      `changed. Restore the correct folder or the correct cluster.json.\nIf this is the same cluster and you only changed its secret, ` +
      `add this line to the file ${formerClusters} instead:\n  ${clusterOnDisk}`,
  );
}

function expectSameNode(data: string, node: NodeId, nodeInHeader: NodeId | undefined): void {
  const { folder } = pathsOf(data, node);
  // Without a header, only the messages that the node has received tell whose folder it is.
  const writer = nodeInHeader ?? readFirstReceiver(join(folder, 'record.jsonl'));
  if (writer === undefined || writer === node) return;

  throw new UsageError(
    `The folder ${folder} belongs to node ${writer}, not to node ${node}. Nothing was changed. Move the folder back to ${join(data, writer)}, and ` +
      `put node ${node}'s own folder in its place.`,
  );
}

/** The last line that is known to have been safe; undefined if there is no receipt. */
function readReceipt(path: string): number | undefined {
  const text = readBytesOrEmpty(path).toString();
  if (text === '') return undefined;

  // A receipt looks like {"version":3,"node":"A","cluster":"…","line":17}. The line is optional in
  // the pattern, so that a later version is recognized even if its other fields differ.
  const [, version, line] = /^\{"version":(\d+)(?:.*"line":(\d+)\})?/.exec(text) ?? [];
  if (version !== undefined) expectKnownFormatVersion(Number(version), path);
  if (line !== undefined) return Number(line);
  throw new UsageError(
    `The file ${path} is damaged, so the node cannot check that its saved data is complete. Nothing was changed. If you are sure that nobody has modified the node's folder, delete the damaged file.`,
  );
}

/**
 * Returns a function that writes a line number to the receipt. Only its first call syncs. So after
 * a power failure, the receipt may name an earlier line than the disk has, but never a later one.
 */
function createReceiptWriter(path: string, owner: DiskOwner): (line: number) => void {
  let file: number | undefined;
  return (line) => {
    // Padding to the 16 digits of the largest safe integer keeps the file's size constant, so a
    // crash leaves either the old receipt or the new one.
    const padding = ' '.repeat(16 - String(line).length);
    const json = JSON.stringify({ version: diskFormatVersion, ...owner, line });
    const bytes = Buffer.from(`${json}${padding}\n`);
    if (file === undefined) {
      replaceFileDurably(path, bytes);
      file = openSync(path, 'r+');
    } else {
      writeAllBytes(file, bytes, 0);
    }
  };
}
