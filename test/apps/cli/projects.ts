// The folders in which users work, and the guides of the manual that lead them there.

import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './tiny-gradings.ts';

/** Takes the place of `npm install`. Returns the project. */
export function linkPackage(project: string): string {
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(packageRoot, join(project, 'node_modules/raft-notebook'), 'junction');
  return project;
}

/** Returns a new, installed course. The folder around it has nothing else. */
export function createCourse(): string {
  const root = createFolderWith({});
  runCliIn(root, ['init', 'my-course', '--course']);
  return linkPackage(join(root, 'my-course'));
}

/** Opens a page of the manual, whose sections are found by the start of their heading. */
export function openGuide(page: string) {
  const sections = readPackageFile(page).split('\n## ');
  const sectionOf = (heading) => sections.find((each) => each.startsWith(heading));

  function listCodeBlocks(heading: string, language: string) {
    const codeBlock = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs');
    return [...sectionOf(heading).matchAll(codeBlock)].map(([, text]) => text);
  }

  /** Saves a section's files, runs its commands, and returns the result of our last one. */
  function followSection(folder: string, heading: string, run = runCliIn) {
    const savedFile = /Save this as `(.*?)`:\n\n```ts\n(.*?)```/gs;
    for (const [, file, text] of sectionOf(heading).matchAll(savedFile)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }

    const script = listCodeBlocks(heading, 'sh').join('');
    // A split with a group alternates between the shell's lines and the arguments of our command.
    const parts = script.split(/^npx raft-notebook (.*)$/m);
    let result;
    for (const [position, part] of parts.entries()) {
      if (position % 2 === 1) result = run(folder, part.split(' '));
      else execFileSync('sh', ['-ec', part], { cwd: folder });
    }
    return result;
  }

  return { listSamples: (heading: string) => listCodeBlocks(heading, 'text'), followSection };
}
