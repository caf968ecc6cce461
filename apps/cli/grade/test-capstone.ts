// Finds the tests that `raft-notebook test capstone` runs: those that a student has written in
// their own project.
//
// Tests run without a sandbox, and a grader may use `test` inside a submission, which looks just
// like a project. So a project counts as the user's own only if the command was started from it.
// Then its code is running already, and its tests can do no further harm.

import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { capstoneTestFile } from '../../../lib/chapter/files.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../../lib/terminal/format-command.ts';
import { chooseMilestone } from '../common/current-milestone.ts';
import { findProjectFolder, resolveInProject } from '../common/project.ts';
import { capstoneName } from '../common/target.ts';

/** Whether the running command is the project itself, as in a checkout, or is installed in it. */
function hasStartedCommand(project: string): boolean {
  if (relative(project, packageRoot) === '') return true;

  // Node.js doesn't resolve the links in the script's path. So this accepts `npx` in a project that
  // links to a checkout, but a link in a submission proves nothing by merely being there.
  const [, script = ''] = process.argv;
  const installed = join(project, 'node_modules', sep);
  return [script, packageRoot].some((path) => path.startsWith(installed));
}

/** Returns the folder of the user's own capstone, or undefined outside their own project. */
export function findOwnCapstoneFolder(): string | undefined {
  const project = findProjectFolder();
  if (project === undefined || !hasStartedCommand(project)) return undefined;
  return join(project, capstoneName);
}

/** Whether the suite is in the folder of tests in the user's own project. */
export function isOwnTestFile(file: string): boolean {
  const project = findProjectFolder();
  if (project === undefined || !hasStartedCommand(project)) return false;
  return resolve(file).startsWith(join(project, dirname(capstoneTestFile), sep));
}

/** Throws UsageError if there are no such tests. `node` is only used to suggest a command. */
export function requireCapstoneTestFile(node: string | undefined): string {
  const project = findProjectFolder();
  if (project === undefined) {
    throw new UsageError(
      `\`test capstone\` runs the tests in your own project, but this folder is not in a project. Change to your project, or check the capstone with the grader's tests:\n  ${formatCommand('grade')} ${capstoneName} ${node === undefined ? 'FILE' : quoteForShell(node)}`,
    );
  }

  const file = resolveInProject(capstoneTestFile);
  if (!existsSync(file)) {
    throw new UsageError(
      `The file ${file} does not exist, so there are no tests to run. To create it with an example test, run:\n  ${formatCommand('init')} ${quoteForShell(resolveInProject('') || '.')}`,
    );
  }

  if (!hasStartedCommand(project)) {
    throw new UsageError(
      `The tests in ${file} were not run, because this copy of raft-notebook is not installed in their project, which may be somebody's submission. Tests run without a sandbox. If the project is yours, run \`npm install\` in it, and then:\n  npx raft-notebook test ${capstoneName}${node === undefined ? '' : ` ${quoteForShell(node)}`}`,
    );
  }
  return file;
}

/** If nothing says how far the student is, this is the last milestone, so no check is left out. */
export async function chooseTestedMilestone(named: string | undefined): Promise<Assignment> {
  const { milestone, source } = await chooseMilestone(named);
  return source === 'unchecked' ? (milestones.at(-1) ?? milestone) : milestone;
}
