// Lets a student repeat a step of a failing run in a debugger. For each step, it writes the
// request, which is the input of the node's `init` or `step`, to a JSON file. It also writes a
// starter file for the language's debugger, and returns the command that starts it.

import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import type { NodeEvent, NodeId, NodeState, RaftNode, Saved } from '../../../lib/node/contract.ts';
import type { TestResult } from '../../../lib/grader/report/report.ts';
import { resolveRuntimeFile, readPackageFile } from '../../../lib/files/root.ts';
import type { JsonNode } from '../../../lib/student-code/json-node.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import {
  chooseFilesToBuild,
  listGoBuildsToTry,
  listGoCompanionPaths,
  offlineGoEnv,
} from '../submission/go-files.ts';
import { pythonCommandNames } from '../submission/toolchains.ts';
import type { RunOutputOptions } from './write-run.ts';

/** What debug.cjs remembers of the grading. */
export interface DebugStepOptions {
  /** The module path at which the grader has put the file, which decides what its imports mean. */
  readonly place: string | undefined;
  /** The folder of the own chapter that the user has named for the grading, if any. */
  readonly chapterFolder?: string | undefined;
  /** Whether to ask before running the file outside the sandbox. */
  readonly asksFirst: boolean | undefined;
}

/**
 * Wraps a node, and records its requests. They can't be rebuilt from a trace, which lacks the
 * fields that a node deletes, and the form of its log.
 */
export class RequestRecorder implements RaftNode {
  /** The requests by step number. A step in which no node runs, such as a crash, has none. */
  readonly byStep = new Map<number, string>();
  private readonly node: JsonNode;
  /** The request of the current step. It waits here, because only `onStep` learns the number. */
  private latest: string | undefined;

  constructor(node: JsonNode) {
    this.node = node;
  }

  init(id: NodeId, peers: readonly NodeId[], saved?: Saved) {
    this.latest = JSON.stringify({ init: { id, peers, saved } });
    return this.node.init(id, peers, saved);
  }

  step(state: NodeState, event: NodeEvent) {
    this.latest = this.node.formatStepRequest(state, event);
    return this.node.step(state, event);
  }

  /** Call this after each step of the run, to file the step's request under its number. */
  readonly onStep = (step: number): void => {
    if (this.latest !== undefined) this.byStep.set(step, this.latest);
    this.latest = undefined;
  };
}

interface Debugger {
  /** The name of the starter file, which makes the debugger stop in the student's function. */
  readonly name: string;
  readonly text: (options: DebugStepOptions) => string;
  readonly command: (starter: string, program: string, request: string) => string;
}

const pdb: Debugger = {
  name: 'debug.py',
  text: () => readPackageFile('lib/grader/child-process/debug-step.py'),
  command: (...paths) => [pythonCommandNames()[0], ...paths].join(' '),
};

const delve: Debugger = {
  name: 'debug.dlv',
  text: () => 'break main.initialize\nbreak main.step\ncontinue\n',
  command: (starter, program, request) =>
    `dlv debug ${program} --init ${starter} -r stdin:${request}`,
};

/** Returns a script that makes this call to a function of debug-step.ts. */
const formatScript = (call: string) =>
  `require(${JSON.stringify(resolveRuntimeFile('apps/grader/debug-step.ts'))}).${call};\n`;

const inspector: Debugger = {
  name: 'debug.cjs',
  text: (options) => formatScript(`debugStep(${JSON.stringify(options)})`),
  command: (...paths) => ['node', ...paths].join(' '),
};

const debuggers: Readonly<Record<string, Debugger>> = { '.py': pdb, '.go': delve };

/** A path that begins with a dash would be taken for a flag. */
const formatPathArgument = (path: string) => quoteForShell(relative('', path).replace(/^-/, './-'));

/**
 * Only a build tells for sure which Go files belong to a program. Somebody else's program must not
 * be built outside the sandbox, so for it, we take the set that the grader tries last.
 */
function listSources(program: string, asksFirst: boolean | undefined): string[] {
  if (!asksFirst) return chooseFilesToBuild(program, offlineGoEnv);
  return listGoBuildsToTry(program, listGoCompanionPaths(program)).at(-1) ?? [program];
}

/**
 * Writes `03-voting/steps/7.json` and so on. Returns a command for each of the first two
 * `suspects`, the steps that may be at fault. If no node ran in such a step, the command is for the
 * last step before it in which one did.
 */
export function writeDebugSteps(
  requests: ReadonlyMap<number, string>,
  { folder, program, asksFirst }: RunOutputOptions,
  subfolder: string,
  suspects: readonly number[],
  graded: Omit<DebugStepOptions, 'asksFirst'> = { place: undefined },
): Pick<TestResult, 'debug'> {
  const [step, other] = suspects.map((suspect) =>
    [...requests.keys()].findLast((each) => each <= suspect),
  );
  // `program`, the student's file, is given only if it can be debugged on this computer.
  if (program === undefined || step === undefined) return {};

  const stepsFolder = join(folder, subfolder, 'steps');
  const fileOf = (number: number) => join(stepsFolder, `${number}.json`);
  const { name, text, command } = debuggers[extname(program).toLowerCase()] ?? inspector;

  mkdirSync(stepsFolder, { recursive: true });
  // An earlier run may have had more steps. Other files may be the user's.
  for (const file of readdirSync(stepsFolder)) {
    if (/^\d+\.json$/.test(file)) rmSync(join(stepsFolder, file));
  }
  for (const [number, request] of requests) writeFileSync(fileOf(number), `${request}\n`);
  writeFileSync(join(stepsFolder, name), text({ ...graded, asksFirst }));

  // Our script for TypeScript asks by itself. Another debugger starts only after a yes to ask.cjs.
  let question = '';
  if (asksFirst && name !== inspector.name) {
    const script = join(stepsFolder, 'ask.cjs');
    writeFileSync(script, formatScript('confirmTrust()'));
    question = `node ${formatPathArgument(script)} ${formatPathArgument(program)} && `;
  }

  const sources = listSources(program, asksFirst).map(formatPathArgument).join(' ');
  const buildCommand = (number: number) => ({
    step: number,
    command:
      question +
      command(
        formatPathArgument(join(stepsFolder, name)),
        sources,
        formatPathArgument(fileOf(number)),
      ),
  });
  return {
    debug: { ...buildCommand(step), ...(other !== undefined && { other: buildCommand(other) }) },
  };
}
