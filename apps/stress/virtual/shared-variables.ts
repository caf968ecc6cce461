// The 2026 tests of MIT 6.5840 start a process for each server, but in virtual time, all servers
// run in one process, and share their package variables. That can make a correct lab fail, so this
// file finds those variables in the student's Go code, and writes a warning about them.

import { basename } from 'node:path';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import type { GoModule } from '../lab/imports.ts';
import { listImportedPackages } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import { readGoFiles, isHarnessFile } from '../lab/source.ts';

const shownVariables = 6;

/** Packages of the course whose files may be missing from the `course` list below. */
const otherCoursePackages = /^(labgob|tester1|sockrpc|demux|kvtest1|models1)$/;

/**
 * Lists the package variables of the student's own files in the packages that these server programs
 * import. `course` has the files that the course supplies.
 */
export function findSharedVariables(
  programs: readonly GoFile[],
  module: GoModule,
  course: readonly GoFile[],
): string[] {
  const isStudentFile = (file: GoFile) =>
    !isHarnessFile(file) && !course.some(({ path }) => path === file.path);
  const folders = listImportedPackages(programs, module).filter(
    (each) => !otherCoursePackages.test(basename(each)),
  );
  return listPackageVariables(folders.flatMap(readGoFiles).filter(isStudentFile));
}

/** Lists the top-level variables of Go files, each as `name (file.go:12)`. */
export const listPackageVariables = (files: readonly GoFile[]): string[] =>
  files.flatMap(listVariablesOfFile);

function listVariablesOfFile({ path, text }: GoFile): string[] {
  // Blank out comments and strings, but keep their line breaks.
  const code = text.replace(/\/\/.*|\/\*[^]*?\*\/|`[^`]*`|"(?:\\.|[^"\\\n])*"/g, (skipped) =>
    skipped.replace(/.+/g, ' '),
  );

  const variables: string[] = [];
  let depth = 0;
  let isInVarGroup = false;
  for (const [position, line] of code.split('\n').entries()) {
    // The names are `a, b` in `var a, b int`, or in the line `a, b int` within `var ( … )`.
    let names: string | undefined;
    if (depth === 0) {
      isInVarGroup = /^\s*var\s*\(/.test(line);
      names = /^\s*var\s+(\w+(?:\s*,\s*\w+)*)/.exec(line)?.[1];
    } else if (depth === 1 && isInVarGroup) {
      names = /^\s*(\w+(?:\s*,\s*\w+)*)/.exec(line)?.[1];
    }

    for (const name of names?.split(/\s*,\s*/) ?? []) {
      if (name !== '_') variables.push(`${name} (${basename(path)}:${position + 1})`);
    }
    depth += countUnclosedBrackets(line);
  }
  return variables;
}

/** The count is negative if the line closes more than it opens. A rune such as '{' is ignored. */
function countUnclosedBrackets(line: string): number {
  const code = line.replace(/'.'/g, '');
  return code.replace(/[^({]/g, '').length - code.replace(/[^)}]/g, '').length;
}

export function buildSharedVariablesSection(variables: readonly string[]): SummarySection {
  const rest = variables.length - shownVariables;
  const listed =
    variables.slice(0, shownVariables).join(', ') + (rest > 0 ? `, and ${rest} more` : '');
  const advice =
    variables.length > 0
      ? `Your code declares these package-level variables: ${listed}. If any of them holds a server's state, even a correct lab can fail here. Move that state into the server's struct, or confirm the failure with \`go test\`.`
      : "Your servers' code declares no such variables.";

  return {
    heading: 'Unlike in `go test`, all servers run in one process',
    lines: [
      [
        'variables',
        `The servers share any package-level variables, and a restart doesn't reset those variables. ${advice}`,
      ],
      [
        'labgob',
        'When one server registers a type, it is registered for all servers, so a missing call to labgob.Register can go unnoticed.',
      ],
    ],
  };
}
