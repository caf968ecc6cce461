// Opens the folder of a node, unless it belongs to someone else or has lost something. A node that has forgotten a vote or an
// entry can make the whole cluster lose what it has acknowledged (thesis §3.8).

import { createHash } from 'node:crypto';
import { existsSync, openSync, readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId, Saved } from '../../lib/node/contract.ts';
import { decodeSavedText } from '../../lib/saved-text.ts';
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
import type { Unlock } from './lock.ts';
import { tryLock } from './lock.ts';
import { describeNodeReplacement } from './lost-entries.ts';
import { readFirstReceiver } from './read-records.ts';

/** Addresses and members change, but the secret is what makes nodes one cluster. Its hash does not give it away. */
export const computeDiskOwner = (node: NodeId, { secret }: ClusterFile): DiskOwner => ({
  node,
  cluster: createHash('sha256').update(secret).digest('hex').slice(0, 16),
});

const pathsOf = (data: string, node: NodeId) => ({
  folder: join(data, node),
  disk: join(data, node, 'disk.log'),
  /** It is outside of the folder, so that it is still there after the folder was deleted or replaced. */
  receipt: join(data, `${node}.receipt`),
  former: join(data, 'former-clusters.txt'),
});

/** Keeps other processes out of a node's folder. Throws UsageError if one is there already. */
export async function lockNodeFolder(data: string, node: NodeId): Promise<Unlock> {
  const { folder } = pathsOf(data, node);
  const isNew = !existsSync(folder);
  if (isNew) makeFolderDurably(folder);
  const unlock = await tryLock(folder);
  if (!unlock) {
    throw new UsageError(
      `${folder} is in use by a node that is already running, or paused. Nothing was changed. Use that node, or stop it first.`,
    );
  }
  return () => {
    // An empty folder would be in the way of the right one, if someone puts that back.
    if (isNew && readdirSync(folder).length === 0) rmdirSync(folder);
    unlock();
  };
}

/** Throws UsageError, and changes nothing, if the node must not start with this folder. `migrate` changes what a disk without a header holds. */
export function openNodeFolder(
  data: string,
  owner: DiskOwner,
  losesUnsynced = false,
  migrate?: (saved: Saved) => Saved,
): DiskFile {
  const { node } = owner;
  const { disk, receipt } = pathsOf(data, node);
  try {
    const read = checked(data, owner);
    const contents = migrate ? migrateHeaderlessDisk(read, migrate) : read;
    return new DiskFile(disk, owner, { contents, losesUnsynced, onSafe: receipts(receipt, owner) });
  } catch (error) {
    if (!(error instanceof DiskDamaged)) throw error;
    throw new UsageError(
      `${error.message} Nothing was changed. If you have the right file, put it back. Otherwise, ${describeNodeReplacement(node)}.`,
    );
  }
}

function checked(data: string, { node, cluster }: DiskOwner): DiskContents {
  const { folder, disk, receipt, former } = pathsOf(data, node);
  const bytes = readBytesOrEmpty(disk);
  const contents = parseDiskFile(bytes, disk);
  const { header, last } = contents;
  if (header && header.cluster !== cluster) {
    if (!decodeSavedText(readBytesOrEmpty(former)).split(/\s+/).includes(header.cluster)) {
      throw new UsageError(
        `${folder} belongs to another cluster: it was written with another secret than the one in cluster.json. Nothing was ` +
          `changed. Put back the right folder or the right cluster.json. If you have only changed the secret, add the line ` +
          `${header.cluster} to ${former}.`,
      );
    }
  }
  // Without a header, only the messages that the node has received tell whose folder it is.
  const writer = header?.node ?? readFirstReceiver(join(folder, 'record.jsonl'));
  if (writer !== undefined && writer !== node) {
    throw new UsageError(
      `${folder} belongs to node ${writer}, not to ${node}. Nothing was changed. Move it back to ${join(data, writer)}, and ` +
        `put the folder of ${node} in its place.`,
    );
  }
  const safe = readReceipt(receipt);
  if (safe === undefined) return contents;
  if (bytes.length === 0) {
    throw new DiskDamaged(`${disk} is missing or empty, but ${node} has run before.`);
  }
  if (!header) {
    throw new DiskDamaged(`${disk} has no header, so it is not the file that ${node} wrote last.`);
  }
  if (last < safe) {
    throw new DiskDamaged(
      `${disk} ends at write ${last}, but ${node} has made ${safe}, so it was cut short or is an old copy.`,
    );
  }
  return contents;
}

/** The last line that is known to have been safe; undefined if there is no receipt. */
function readReceipt(path: string): number | undefined {
  const text = readBytesOrEmpty(path).toString();
  if (text === '') return undefined;
  const [, found, line] = /^\{"version":(\d+)(?:.*"line":(\d+)\})?/.exec(text) ?? [];
  if (found !== undefined) expectKnownFormatVersion(Number(found), path);
  if (line !== undefined) return Number(line);
  throw new UsageError(
    `${path} is damaged. Nothing was changed. If you are sure that nobody has touched the node's folder, delete this file.`,
  );
}

/**
 * Notes each line that is safe. Only the first note waits for the disk. After a power failure, the receipt may name an earlier line,
 * but never a later one.
 */
function receipts(path: string, owner: DiskOwner): (line: number) => void {
  let file: number | undefined;
  return (line) => {
    // Its size never changes, so it is either the old or the new one.
    const room = ' '.repeat(16 - String(line).length);
    const bytes = Buffer.from(
      `${JSON.stringify({ version: diskFormatVersion, ...owner, line })}${room}\n`,
    );
    if (file !== undefined) return writeAllBytes(file, bytes, 0);
    replaceFileDurably(path, bytes);
    file = openSync(path, 'r+');
  };
}
