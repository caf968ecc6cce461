// Writes what a node was asked in each step of a failing run, and words the command that takes one of these steps in a debugger.

import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import type { NodeEvent, NodeId, NodeState, RaftNode, Saved } from '../../../lib/node/contract.ts';
import type { TestResult } from '../../../lib/grader/report/report.ts';
import { resolveRuntimeFile, readPackageFile } from '../../../lib/root.ts';
import type { JsonNode } from '../../../lib/grader/sandbox/json-node.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { chooseFilesToBuild, offlineGoEnv } from '../submission/go-files.ts';
import { pythonCommandNames } from '../submission/toolchains.ts';
import type { RunOutputOptions } from './write-run.ts';

/** What debug.cjs remembers of the grading. */
export interface DebugStepOptions {
  /** Where the grader has put the file, which decides what its imports mean. */
  readonly place: string | undefined;
  readonly asksFirst: boolean | undefined;
}

/** A node that notes its requests. A trace can't tell them: it lacks the fields that a node deletes, and the form of its log. */
export class RequestRecorder implements RaftNode {
  /** A step in which no node runs, such as a crash, has none. */
  readonly byStep = new Map<number, string>();
  private readonly node: JsonNode;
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

  readonly onStep = (step: number): void => {
    if (this.latest !== undefined) this.byStep.set(step, this.latest);
    this.latest = undefined;
  };
}

interface Debugger {
  /** The file that makes it stop in the student's function. */
  readonly name: string;
  readonly text: (graded: DebugStepOptions) => string;
  readonly command: (starter: string, program: string, request: string) => string;
}

const pdb: Debugger = {
  name: 'debug.py',
  text: () => readPackageFile('lib/grader/sandbox/debug-step.py'),
  command: (...paths) => [pythonCommandNames()[0], ...paths].join(' '),
};

const delve: Debugger = {
  name: 'debug.dlv',
  text: () => 'break main.initialize\nbreak main.step\ncontinue\n',
  command: (starter, program, request) =>
    `dlv debug ${program} --init ${starter} -r stdin:${request}`,
};

const inspector: Debugger = {
  name: 'debug.cjs',
  text: (graded) =>
    `require(${JSON.stringify(resolveRuntimeFile('apps/grader/debug-step.ts'))}).debugStep(${JSON.stringify(graded)});\n`,
  command: (...paths) => ['node', ...paths].join(' '),
};

const debuggers: Readonly<Record<string, Debugger>> = { '.py': pdb, '.go': delve };

/** A path that begins with a dash would be taken for a flag. */
const asWord = (path: string) => quoteForShell(relative('', path).replace(/^-/, './-'));

/** Writes `03-voting/steps/7.json` and so on. Each command is for the last step up to a wanted one in which a node runs. */
export function writeDebugSteps(
  requests: ReadonlyMap<number, string>,
  { folder, program, asksFirst }: RunOutputOptions,
  subfolder: string,
  wanted: readonly number[],
  place?: DebugStepOptions['place'],
): Pick<TestResult, 'debug'> {
  const [step, other] = wanted.map((last) => [...requests.keys()].findLast((each) => each <= last));
  if (program === undefined || step === undefined) return {};
  const steps = join(folder, subfolder, 'steps');
  const fileOf = (number: number) => join(steps, `${number}.json`);
  const { name, text, command } = debuggers[extname(program).toLowerCase()] ?? inspector;
  mkdirSync(steps, { recursive: true });
  // An earlier run may have had more steps. Other files may be the user's.
  for (const file of readdirSync(steps)) if (/^\d+\.json$/.test(file)) rmSync(join(steps, file));
  for (const [number, request] of requests) writeFileSync(fileOf(number), `${request}\n`);
  writeFileSync(join(steps, name), text({ place, asksFirst }));
  const sources = chooseFilesToBuild(program, offlineGoEnv).map(asWord).join(' ');
  const debugging = (number: number) => ({
    step: number,
    command: command(asWord(join(steps, name)), sources, asWord(fileOf(number))),
  });
  return { debug: { ...debugging(step), ...(other !== undefined && { other: debugging(other) }) } };
}
