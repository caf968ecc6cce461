// Says what the servers of 2026 share when they run in one process, which they don't under `go test`.

import { basename } from 'node:path';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import type { GoModule } from '../lab/imports.ts';
import { listImportedPackages } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import { readGoFiles, isHarnessFile } from '../lab/source.ts';

const shownVariables = 6;

/** Of the course's packages, these are not among the files that get hooks. */
const otherCoursePackages = /^(labgob|tester1|sockrpc|demux|kvtest1|models1)$/;

/** The package variables of the student's own files in these programs. */
export function findSharedVariables(
  programs: readonly GoFile[],
  module: GoModule,
  course: readonly GoFile[],
): string[] {
  const isOwn = (file: GoFile) =>
    !isHarnessFile(file) && !course.some(({ path }) => path === file.path);
  const folders = listImportedPackages(programs, module).filter(
    (each) => !otherCoursePackages.test(basename(each)),
  );
  return listPackageVariables(folders.flatMap(readGoFiles).filter(isOwn));
}

/** Each as `name (file.go:12)`. */
export const listPackageVariables = (files: readonly GoFile[]): string[] =>
  files.flatMap(({ path, text }) => {
    const code = text.replace(/\/\/.*|\/\*[^]*?\*\/|`[^`]*`|"(?:\\.|[^"\\\n])*"/g, (skipped) =>
      skipped.replace(/.+/g, ' '),
    );
    let depth = 0;
    let isInGroup = false;
    return code.split('\n').flatMap((line, at) => {
      const before = depth;
      depth += line.replace(/'.'/g, '').replace(/[^({]/g, '').length;
      depth -= line.replace(/'.'/g, '').replace(/[^)}]/g, '').length;
      if (before === 0) isInGroup = /^\s*var\s*\(/.test(line);
      const start = before === 0 ? /^\s*var\s+/ : before === 1 && isInGroup ? /^\s*/ : undefined;
      const names = start && new RegExp(`${start.source}(\\w+(?:\\s*,\\s*\\w+)*)`).exec(line)?.[1];
      return (names?.split(/\s*,\s*/) ?? [])
        .filter((name) => name !== '_')
        .map((name) => `${name} (${basename(path)}:${at + 1})`);
    });
  });

export function buildSharedVariablesSection(variables: readonly string[]): SummarySection {
  const rest = variables.length - shownVariables;
  const listed =
    variables.slice(0, shownVariables).join(', ') + (rest > 0 ? `, and ${rest} more` : '');
  return {
    heading: 'Unlike in go test, all servers run in one process',
    lines: [
      [
        'variables',
        `They share package variables, and a restart doesn't reset them. ${variables.length > 0 ? `Yours are ${listed}. If one holds the state of a server, a correct lab can fail here: move it into the struct, or confirm the failure with go test.` : 'Your servers have none.'}`,
      ],
      [
        'labgob',
        'A type that one of them registers is known to all, so a missing Register can go unnoticed.',
      ],
    ],
  };
}
