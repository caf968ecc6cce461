// Finds the Raft for MIT 6.5840 in a student's folder. If there are several copies, it prefers the
// most complete one. The folder may also hold a service: a later lab, such as kvraft, that builds
// on Raft. Then the Raft is the one that the service imports.

import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { decodeText } from '../../../lib/files/decode.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { GoModule } from './imports.ts';
import { listImportedPackages } from './imports.ts';
import type { GoFile } from './source.ts';
import { readClusterTests, readGoFiles, hasRaft, isFolder, isHarnessFile } from './source.ts';

export interface Lab extends GoModule {
  /** The folder of the package with `Make`. */
  readonly raft: string;
  /** Only if a lab that builds on Raft was named, such as kvraft: the folder with its tests. */
  readonly service?: string;
  /** The folders of the Rafts that were not chosen, the most complete first. */
  readonly others: readonly string[];
}

/** A repository with a copy for each lab has paths such as labs/Lab2/Lab2A/6.5840/src/raft. */
const maxDepth = 7;

/**
 * Code that the skeleton lacks, for each part of the lab: elections, the log, persistence, and
 * snapshots.
 */
const signsOfParts = [
  /AppendEntr|Heartbeat/i,
  /\bCommandValid\s*[:=]/,
  /\.Save\w*\(/,
  /\bSnapshotValid\s*[:=]|InstallSnapshot"/,
];

/**
 * Tries, in this order, whether the folder is a service, has a Raft in or below it, or is a part of
 * a service. Throws UsageError.
 */
export function findLab(folder: string): Lab {
  if (!isFolder(folder)) throw new UsageError(`The folder ${folder} does not exist.`);
  const top = realpathSync(folder);
  const service = findService(top);
  if (service) return service;
  const [raft, ...others] = sortBestFirst(listRaftFolders(top, maxDepth), top);
  if (raft === undefined) {
    // Since 2025, shardctrler and shardgrp are parts of shardkv1, which has their tests.
    const enclosingService = findService(dirname(top));
    if (enclosingService) return enclosingService;
    throw new UsageError(
      `No 6.5840 Raft was found in ${folder}: no Go file there defines \`func Make(peers []*labrpc.ClientEnd, …)\`. Pass the folder that contains src/raft or src/raft1. To test a later lab, pass the folder with that lab's tests, such as src/kvraft.`,
    );
  }
  return { raft, others, ...findModule(raft) };
}

/** Recognizes a service by its tests that start a cluster, and by a Raft in another folder. */
function findService(service: string): Lab | undefined {
  try {
    const sources = readGoFiles(service);
    const tests = readClusterTests(service);
    if (tests.length === 0 || sources.some(hasRaft)) return undefined;
    const module = findModule(service);
    const raft = listImportedPackages([...sources, ...tests], module).find((each) =>
      readGoFiles(each).some(hasRaft),
    );
    return raft === undefined ? undefined : { raft, service, others: [], ...module };
  } catch {
    // A folder that we may not read is not the lab.
    return undefined;
  }
}

function findModule(folder: string): GoModule {
  const goMod = findGoMod(folder);
  return { goMod, module: /^module\s+"?([^\s"]+)/m.exec(goMod?.text ?? '')?.[1] };
}

/** Says which Raft is tested, and how to test another. */
export function describeChosenLab({ raft, service, others }: Lab): string {
  if (service !== undefined) return `Testing the service in ${service}\non the Raft in ${raft}`;
  if (others.length === 0) return `Testing the Raft in ${raft}`;
  return [
    `Testing the Raft in ${raft}`,
    'To test a different Raft, pass its folder as the argument:',
    ...others.map((other) => `  ${other}`),
  ].join('\n');
}

function listRaftFolders(folder: string, depth: number): string[] {
  try {
    const isRaft = readGoFiles(folder).some(hasRaft);
    const below = readdirSync(folder, { withFileTypes: true })
      .filter(
        (each) => depth > 0 && each.isDirectory() && !/^(\.|node_modules$|vendor$)/.test(each.name),
      )
      .flatMap((each) => listRaftFolders(join(folder, each.name), depth - 1));
    return isRaft ? [folder, ...below] : below;
  } catch {
    // A folder that we may not read is not the lab.
    return [];
  }
}

function sortBestFirst(rafts: readonly string[], top: string): string[] {
  const ranked = rafts.map((raft) => {
    const code = readGoFiles(raft)
      .filter((file) => !isHarnessFile(file))
      // The skeleton's comments have examples of what is to be written.
      .map(({ text }) => text.replace(/\/\/.*|\/\*[^]*?\*\//g, '').replace(/\s+/g, ' '))
      .join('');
    return {
      raft,
      isGivenFolder: Number(raft === top),
      parts: signsOfParts.filter((sign) => sign.test(code)).length,
      // The later labs import raft or raft1, and not a raft_old beside it.
      hasStandardName: Number(/^raft1?$/.test(basename(raft))),
      // The last lab in the path: `2d` for Lab2/Lab2D/raft. The copy in a later lab has the later
      // fixes, even if it is shorter.
      // A path without a lab gives '', which ranks last.
      labNumber:
        relative(top, raft)
          .toLowerCase()
          .match(/(?<=lab[-_ ]?)\d[a-d]?/g)
          ?.at(-1) ?? '',
      length: code.length,
    };
  });

  return ranked
    .sort(
      (a, b) =>
        b.isGivenFolder - a.isGivenFolder ||
        b.parts - a.parts ||
        b.hasStandardName - a.hasStandardName ||
        b.labNumber.localeCompare(a.labNumber, 'en') ||
        b.length - a.length,
    )
    .map(({ raft }) => raft);
}

function findGoMod(folder: string): GoFile | undefined {
  const path = join(folder, 'go.mod');
  if (existsSync(path)) return { path, text: decodeText(readFileSync(path), path) };
  return dirname(folder) === folder ? undefined : findGoMod(dirname(folder));
}
