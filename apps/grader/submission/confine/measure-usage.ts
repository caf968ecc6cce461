// Measures what sandboxed programs use, mostly through Linux's /proc. A process may end, and a file
// may vanish, at any moment. What can't be read counts as nothing.

import { lstatSync, readdirSync, readFileSync, statfsSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface RunningProcess {
  readonly pid: number;
  readonly parent: number;
  readonly threads: number;
}

export interface RunningSandbox {
  /** The value of the variable by which it was found. */
  readonly label: string;
  /** Bubblewrap comes first, and each process comes after its parent. */
  readonly processes: readonly RunningProcess[];
}

function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const readProcessFile = (pid: number | string, name: string) =>
  unlessGone(() => readFileSync(`/proc/${pid}/${name}`, 'utf8')) ?? '';

export const sum = (numbers: readonly number[]): number =>
  numbers.reduce((total, each) => total + each, 0);

/**
 * Finds this process's sandboxes that were started with `--setenv variable`. Nothing in a sandbox
 * can leave its tree of processes, because an orphan is adopted by the sandbox's first process.
 */
export function listSandboxes(variable: string): RunningSandbox[] {
  const childrenByParent = mapParentsToChildren();
  const childrenOf = (pid: number) => childrenByParent.get(pid) ?? [];

  const sandboxes: RunningSandbox[] = [];
  const candidates = [...childrenOf(process.pid)];
  for (const candidate of candidates) {
    const words = readProcessFile(candidate.pid, 'cmdline').split('\0');
    const label = words.find((_, index) => words[index - 1] === variable);
    if (label === undefined) {
      candidates.push(...childrenOf(candidate.pid));
      continue;
    }

    const processes = [candidate];
    for (const { pid } of processes) processes.push(...childrenOf(pid));
    sandboxes.push({ label, processes });
  }
  return sandboxes;
}

function mapParentsToChildren(): Map<number, RunningProcess[]> {
  const childrenByParent = new Map<number, RunningProcess[]>();
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    // In "12 (my name) S 7 …", the name may have any character. The parent's ID is the 2nd field
    // after it, and the number of threads is the 18th.
    const stat = readProcessFile(pid, 'stat');
    if (stat === '') continue;
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const parent = Number(fields[1]);

    const child = { pid: Number(pid), parent, threads: Number(fields[17]) };
    childrenByParent.getOrInsert(parent, []).push(child);
  }
  return childrenByParent;
}

/** Counts the bytes in use, but not addresses that are merely reserved, or the code of tools. */
export function measureMemory({ processes }: RunningSandbox): number {
  const kibibytes = processes.flatMap(({ pid }) => {
    // A line such as "RssAnon:\t    5120 kB".
    const lines = readProcessFile(pid, 'status').matchAll(
      /^(?:RssAnon|RssShmem|VmSwap):\s+(\d+)/gm,
    );
    return [...lines].map(([, amount]) => Number(amount));
  });

  const youngest = processes.at(-1)?.pid;
  const folderBytes = ['/tmp', '/dev/shm'].map(
    (folder) =>
      unlessGone(() => measureMemoryFolder(`/proc/${youngest}/root${folder}`, folder)) ?? 0,
  );
  return 1024 * sum(kibibytes) + sum(folderBytes);
}

/** What `statfs` reports as the type of a file system in memory. */
const tmpfsType = 0x01021994;

/** A sandbox's /tmp and /dev/shm are in memory, and an older bubblewrap can't limit their size. */
function measureMemoryFolder(path: string, pathOutside: string): number {
  // While a sandbox is being set up, it still sees this computer's folder.
  if (statSync(path).dev === unlessGone(() => statSync(pathOutside).dev)) return 0;

  const { type, blocks, bfree, bsize } = statfsSync(path);
  return type === tmpfsType ? (blocks - bfree) * bsize : 0;
}

const bytesPerBlock = 512;

/** Counts the bytes of open files that no folder lists, such as a node's standard error. */
export function measureNamelessFiles(processes: readonly RunningProcess[]): number {
  const bytesByFile = new Map<string, number>();
  for (const { pid } of processes) {
    for (const descriptor of unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
      const stats = unlessGone(() => statSync(`/proc/${pid}/fd/${descriptor}`));
      if (!stats?.isFile() || stats.nlink > 0) continue;
      bytesByFile.set(`${stats.dev}/${stats.ino}`, stats.blocks * bytesPerBlock);
    }
  }
  return sum([...bytesByFile.values()]);
}

/** Even an empty file counts as this much, because a disk can also run out of files. */
const minBytesPerFile = 4096;

/** Counts the bytes that the folders take on disk, but stops soon after `enoughBytes`. */
export function measureFolders(folders: readonly string[], enoughBytes: number): number {
  const queue = [...folders];
  const countedInodes = new Set<number>();
  let bytes = 0;
  for (const folder of queue) {
    for (const name of unlessGone(() => readdirSync(folder)) ?? []) {
      const path = join(folder, name);
      const stats = unlessGone(() => lstatSync(path));
      if (!stats) continue;
      if (stats.isDirectory()) queue.push(path);

      // A build may give one large file several names.
      const ownBytes = countedInodes.has(stats.ino) ? 0 : stats.blocks * bytesPerBlock;
      if (stats.nlink > 1) countedInodes.add(stats.ino);
      bytes += Math.max(ownBytes, minBytesPerFile);
      if (bytes > enoughBytes) return bytes;
    }
  }
  return bytes;
}

/** Returns Infinity if the file system doesn't tell. */
export function readFreeBytes(folder: string): number {
  const stats = unlessGone(() => statfsSync(folder));
  return stats && stats.blocks > 0 ? stats.bavail * stats.bsize : Infinity;
}
