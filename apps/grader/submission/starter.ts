// A program may time out because it is slow, or because this computer is. To tell which, the
// grader runs our starter, the nearly blank node from which the capstone begins. This file prepares
// the starter to run in the same way as the program that has timed out.

import { join } from 'node:path';
import { chapter as roles } from '../../../chapters/01-roles/teaching/chapter.ts';
import { packageRoot, resolveRuntimeFile } from '../../../lib/files/root.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { readCapstoneStarters } from '../intake/choose-program.ts';
import { buildSubmittedFromText } from '../intake/imports.ts';
import type { IntakeFile } from '../intake/items.ts';
import type { Sandbox } from './bubblewrap.ts';
import { confineCommands, confineProgram } from './process-limits.ts';
import type { ProgramCommands } from './programs.ts';
import type { FoundProgram } from './types.ts';
import { findFirstWord } from './toolchains.ts';

/** Later chapters need fields that the starter lacks, and would end its grading before any step. */
export const starterChapter = roles;

interface OpenedStarter {
  readonly program: SubmittedProgram | ExternalProgram;
  readonly close?: () => Promise<void>;
}

export async function openStarterLike({
  submitted,
  sandboxing,
}: FoundProgram): Promise<OpenedStarter> {
  if (submitted.kind === 'script') {
    const text = readStarter('raft.ts');
    return { program: buildSubmittedFromText(starterChapter, text) };
  }

  // Only a program that the grader itself has found has a `file`.
  if (submitted.file === undefined) {
    return sandboxing?.commands
      ? openSandboxedStarter(sandboxing.commands, sandboxing.sandbox)
      : openPlainStarter(submitted, submitted.folder);
  }

  // Of the two languages that can be confined, only Go is built.
  const name = submitted.build === undefined ? 'raft.py' : 'raft.go';
  const content = Buffer.from(readStarter(name));
  const file: IntakeFile = { kind: 'file', name, bytes: content.length, read: async () => content };
  const { program, close } = await confineProgram(
    { file, enclosingFolders: [], path: [name] },
    name,
    sandboxing?.sandbox,
  );
  const { maxBuildSeconds } = submitted;
  return {
    program: { ...program, ...(maxBuildSeconds !== undefined && { maxBuildSeconds }) },
    close,
  };
}

function readStarter(name: string): string {
  const text = new Map(readCapstoneStarters()).get(name);
  if (text === undefined) throw new Error(`there is no starter ${name}`);
  return text;
}

/**
 * Returns the counterpart of a command from `--exec`. If that begins with Python, the same
 * interpreter runs our starter. Any other command can't be made to run our code, so Node.js does.
 */
function buildStarterCommand(commands: ProgramCommands): string {
  const python = findPythonIn(commands);
  const [tool, file] =
    python === undefined
      ? [process.execPath, resolveRuntimeFile('apps/grader/submission/starter-process.ts')]
      : [python, join(packageRoot, 'starters/capstone/raft.py')];
  return `${quoteForShell(tool)} ${quoteForShell(file)}`;
}

const openPlainStarter = (commands: ProgramCommands, folder: string): OpenedStarter => ({
  program: { kind: 'program', command: buildStarterCommand(commands), folder },
});

const findPythonIn = ({ command, build, version }: ProgramCommands) =>
  version?.startsWith('Python 3') ? findFirstWord(build ?? command) : undefined;

/** The starter for Node.js needs our modules, which the sandbox hides, so it runs outside. */
async function openSandboxedStarter(
  commands: ProgramCommands,
  sandbox: Sandbox,
): Promise<OpenedStarter> {
  const folder = join(packageRoot, 'starters/capstone');
  const python = findPythonIn(commands);
  if (python === undefined) return openPlainStarter(commands, folder);

  const { version } = commands;
  return confineCommands(folder, { command: `${quoteForShell(python)} raft.py`, version }, sandbox);
}
