// Makes the files that the commands in commands.ts read: projects, submissions, and logs.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import {
  buildReferenceRuleSource,
  readMergedSolution,
} from '../../apps/generate/exercises/exercises.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import type { Checkout } from './checkout.ts';
import { measureProcess } from './process.ts';

/** The text of each file, by its path. */
type Files = Readonly<Record<string, string>>;

export function writeFiles(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** With a version as the package's source, `init` has nothing to pack. */
async function runInit(folder: string, { bin }: Checkout, ...flags: string[]): Promise<void> {
  await measureProcess([bin, 'init', folder, '--from', '1.0.0', ...flags], dirname(folder), 0);
}

export const createCourse = (folder: string, checkout: Checkout): Promise<void> =>
  runInit(folder, checkout, '--course');

/** Creates a student's project in which the first `solved` chapters are solved. */
export async function createProject(
  folder: string,
  checkout: Checkout,
  { solved }: { readonly solved: number },
): Promise<void> {
  await runInit(folder, checkout);
  for (const chapter of gradedChapters.slice(0, solved)) {
    writeFileSync(join(folder, exerciseFile(chapter)), buildReferenceRuleSource(chapter).text);
  }
}

/** Returns a chapter's exercise as a student would hand it in, with every rule correct. */
export const readSolution = (chapter: number): string =>
  readMergedSolution(parseChapterArgument(String(chapter)));

/** Students commonly import these modules, which slow down each start of a Python node. */
const pythonImports =
  'import logging\nfrom dataclasses import dataclass\nfrom typing import Optional\n';

/** Returns a correct Raft in Python or Go. */
export function readCapstone(extension: 'py' | 'go'): string {
  const source = readPackageFile(`test/cases/capstone/correct.${extension}`);
  return extension === 'py' ? pythonImports + source : source;
}

/** The added export makes each source unique, so that no cached result helps another student. */
export const buildClass = (folder: string, sources: readonly string[]): Files =>
  Object.fromEntries(
    sources.map((source, student) => [
      `${folder}/student${student}.ts`,
      `${source}\nexport const student = ${student};\n`,
    ]),
  );

/** Eight correct submissions, two with a wrong vote, an unsolved exercise, and a type error. */
export function buildClassOfTwelve(folder: string): Files {
  const solution = readSolution(3);
  return buildClass(folder, [
    ...Array<string>(8).fill(solution),
    solution.replace('me.votedFor === null', 'true'),
    solution.replace('me.votedFor = me.id', 'me.votedFor = null'),
    readPackageFile('chapters/03-voting/exercise.ts'),
    `${solution}\nexport const typeError: number = 'one';\n`,
  ]);
}

/** Returns the log of an etcd server whose two peers take turns as the leader, once a minute. */
export function buildEtcdLog(elections: number): string {
  const member = '50140017f91829a0';
  const lines: string[] = [];

  for (let term = 2; term < 2 + elections; term++) {
    const [oldLeader, leader] =
      term % 2 === 0
        ? ['74c63977ec220921', '7e48a42b70522a4']
        : ['7e48a42b70522a4', '74c63977ec220921'];
    const ts = new Date(Date.UTC(2026, 0, 1, 0, term)).toISOString();
    const messages = [
      `raft.node: ${member} lost leader ${oldLeader} at term ${term - 1}`,
      `${member} [term: ${term - 1}] received a MsgVote message with higher term from ${leader} [term: ${term}]`,
      `${member} became follower at term ${term}`,
      `raft.node: ${member} elected leader ${leader} at term ${term}`,
    ];
    lines.push(...messages.map((msg) => JSON.stringify({ level: 'info', ts, msg })));
  }
  return `${lines.join('\n')}\n`;
}
